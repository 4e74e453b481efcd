import type { LinkFault } from './network-change.ts';

export type Cut = Exclude<LinkFault, { type: 'slow' }>;

/** The links that a fault cuts, one way each. */
export function cutLinks(fault: Cut, count: number): [number, number][] {
  const isCut = (from: number, to: number): boolean => {
    switch (fault.type) {
      case 'partition': {
        const groupOf = (node: number) => {
          const at = fault.groups.findIndex((group) => group.includes(node));
          return at < 0 ? fault.groups.length - 1 : at;
        };
        return groupOf(from) !== groupOf(to);
      }
      case 'cut':
        return from === fault.from && to === fault.to;
      case 'isolate':
        return (
          (from === fault.node && fault.direction !== 'in') ||
          (to === fault.node && fault.direction !== 'out')
        );
      case 'bridge': {
        const half = (node: number) => ((node - fault.node + count) % count) * 2 <= count;
        return from !== fault.node && to !== fault.node && half(from) !== half(to);
      }
      case 'ring': {
        const apart = (from - to + count) % count;
        return apart !== 1 && apart !== count - 1;
      }
    }
  };
  const links: [number, number][] = [];
  for (let from = 0; from < count; from++) {
    for (let to = 0; to < count; to++) if (from !== to && isCut(from, to)) links.push([from, to]);
  }
  return links;
}

/** The network knows nodes by their positions, and a trace by their ids. This converts a fault from one to the other. */
export function mapNodes<T extends LinkFault>(fault: T, convert: (node: number) => number): T {
  if ('groups' in fault) return { ...fault, groups: fault.groups.map((group) => group.map(convert)) };
  if ('from' in fault) return { ...fault, from: convert(fault.from), to: convert(fault.to) };
  return 'node' in fault ? { ...fault, node: convert(fault.node) } : fault;
}
