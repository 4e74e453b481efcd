import { isLost, type Trace } from 'harness/trace';
import type { Send } from '../../picture/run.ts';

interface Fates {
  /** The steps whose message had already arrived, or was duplicated by the network. */
  readonly duplicates: ReadonlySet<number>;
  /** The lost messages of a step, except those whose loss is a step of its own. */
  readonly lostIn: (step: number) => readonly Send[];
}

/** Matches each arrival or loss of a run with the message that was sent. */
export function fatesOf({ steps }: Trace): Fates {
  const sentBy = new Map<number, (Send & { readonly from: number; last?: 'deliver' | 'lose' })[]>();
  const duplicates = new Set<number>();
  for (const { step, node, event, effects } of steps) {
    if (node === undefined) continue;
    if (event.type === 'deliver' || event.type === 'lose') {
      const candidates = event.type === 'lose' ? [...sentBy.values()].flat() : sentBy.get(event.send ?? -1);
      const same = (candidates ?? [])
        .filter(({ from, to, last }) => to === node && from === event.from && last !== 'lose')
        .filter(({ message }) => JSON.stringify(message) === JSON.stringify(event.message));
      // Prefer a message that has not arrived yet; otherwise this is a duplicate.
      const sent = same.find(({ last }) => last === undefined) ?? same[0];
      if (sent?.last === 'deliver' || sent?.fate === 'duplicated') duplicates.add(step);
      if (sent !== undefined) sent.last = event.type;
    }
    const sends = effects.filter((one) => one.type === 'send').map((one) => ({ ...one, from: node }));
    sentBy.set(step, sends);
  }
  return {
    duplicates,
    lostIn: (step) => sentBy.get(step)?.filter((one) => one.last === undefined && isLost(one)) ?? [],
  };
}
