/** Puts one step into the sentences of a key. Each text continues "node 3" or "it". */
import { groupsOf, nameOf, type TraceStep } from 'harness/trace';
import { formatIds } from '../picture/node-ids.ts';
import type { Format } from '../picture/run.ts';

interface Action {
  readonly verb: 'send' | 'emit' | 'set' | 'cancel';
  readonly object: string;
}

export function formatEvent({ node, event }: TraceStep, format: Format): string {
  switch (event.type) {
    case 'deliver':
      return `gets ${format(event.message)} from ${event.from === node ? 'itself' : `node ${event.from}`}`;
    case 'request':
      return `gets ${event.isLateCopy ? 'a late copy of ' : ''}${format(event.request)} from client ${event.client}`;
    case 'timer':
      return `handles its timer \`${event.name}\``;
    case 'start':
      return event.again ? 'restarts' : 'starts';
    default:
      return `handles ${nameOf(event)}`;
  }
}

/** Whether the node of a step has restarted in an earlier one of `steps`. */
export function hasRestarted(
  { node, step }: Pick<TraceStep, 'node' | 'step'>,
  steps: readonly TraceStep[],
): boolean {
  return steps.some(
    (one) => one.node === node && one.step < step && one.event.type === 'start' && one.event.again,
  );
}

/**
 * For each version of a step: all that only it does. Timers count only if both send and emit the same. Undefined if they
 * read alike.
 */
export function compareSteps(
  first: TraceStep,
  second: TraceStep,
  nodes: readonly number[],
  format: Format,
): readonly [string, string] | undefined {
  return (
    compare(outputsOf(first, nodes, format), outputsOf(second, nodes, format)) ??
    compare(timersOf(first), timersOf(second))
  );
}

export function hasSameOutputs(first: TraceStep, second: TraceStep, format: Format): boolean {
  return compare(outputsOf(first, [], format), outputsOf(second, [], format)) === undefined;
}

function compare(first: readonly Action[], second: readonly Action[]): readonly [string, string] | undefined {
  const [a, b] = [without(first, second), without(second, first)];
  if (a.length > 0) return [formatActions(a), b.length > 0 ? formatActions(b) : 'doesn’t'];
  if (b.length === 0) return undefined;
  return [`doesn’t ${b.map(({ verb, object }) => `${verb} ${object}`).join(', or ')}`, 'does'];
}

function without(actions: readonly Action[], others: readonly Action[]): readonly Action[] {
  return actions.filter(
    ({ verb, object }) => !others.some((one) => one.verb === verb && one.object === object),
  );
}

function formatActions(actions: readonly Action[]): string {
  return actions.map(({ verb, object }) => `${verb}s ${object}`).join(', and ');
}

export function outputsOf(
  { effects }: TraceStep,
  nodes: readonly number[],
  format: Format,
  formatIndication: Format = (indication) => `“${format(indication)}”`,
): readonly Action[] {
  const emits = effects.filter((one) => one.type === 'emit');
  const sends = effects.filter((one) => one.type === 'send');
  return [
    ...emits.map(({ indication }): Action => ({ verb: 'emit', object: formatIndication(indication) })),
    ...groupsOf(sends, ({ message }) => format(message)).map((copies): Action => {
      const receivers = copies.map(({ to }) => to);
      return { verb: 'send', object: `${format(copies[0].message)} to ${formatIds(receivers, nodes)}` };
    }),
  ];
}

function timersOf({ effects }: TraceStep): readonly Action[] {
  return effects.flatMap((one): Action[] => {
    if (one.type === 'setTimer') return [{ verb: 'set', object: `timer \`${one.name}\` to ${one.ms} ms` }];
    return 'name' in one ? [{ verb: 'cancel', object: `timer \`${one.name}\`` }] : [];
  });
}
