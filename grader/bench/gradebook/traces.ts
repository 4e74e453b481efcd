/** Traces with the shape and size of real ones of Lab 5: three nodes repeat rounds over a lossy network. */
import type { Trace, TraceEffect, TraceEvent, TraceStep } from 'harness/trace';
import { SeededRandom } from '../../src/term/exam/seeded-random.ts';

const NODES = [0, 1, 2];
const TICK_MS = 100;
/** For each type of message, the type that its receiver sends, and whether to all. */
const ANSWERS: Readonly<Record<string, { type: string; isToAll: boolean }>> = {
  prepare: { type: 'promise', isToAll: false },
  promise: { type: 'accept', isToAll: true },
  accept: { type: 'learn', isToAll: false },
  poll: { type: 'progress', isToAll: false },
};

interface Pending {
  readonly time: number;
  readonly node: number;
  readonly event: TraceEvent;
}

/** Without `hasLinks`, no delivery names the step that sent it, as if the check had sent them all. */
export function syntheticTrace(seed: number, length: number, hasLinks: boolean): Trace {
  const random = new SeededRandom(seed);
  const pending: Pending[] = NODES.map((node) => ({ time: 0, node, event: { type: 'start', again: false } }));
  const clocks = NODES.map(() => NODES.map(() => 0));
  const counts = new Map<string, number>();
  const steps: TraceStep[] = [];
  let rnd = 0;
  const takeStep = ({ time, node, event }: Pending, step: number): TraceStep => {
    const effects: TraceEffect[] = [];
    const send = (type: string, receivers: readonly number[]): void => {
      const message = messageOf(type, node, rnd);
      for (const to of receivers) {
        const count = counts.get(`${node} ${to}`) ?? 0;
        counts.set(`${node} ${to}`, count + 1);
        const fate = to !== node && random.below(8) === 0 ? 'lost' : 'sent';
        effects.push({ type: 'send', to, message, fate, count });
        const arrival = { type: 'deliver', from: node, message, send: step } as const;
        if (fate === 'sent') pending.push({ time: time + 1 + random.below(9), node: to, event: arrival });
      }
    };
    const store = (key: string): void =>
      void effects.push({ type: 'put', key, value: { rnd, lastVote: step } }, { type: 'sync' });
    if (event.type === 'deliver') {
      const answer = ANSWERS[(event.message as { type: string }).type];
      if (answer?.isToAll === false) store('acceptor');
      // Only one promise completes the quorum.
      if (answer && (!answer.isToAll || event.from === node))
        send(answer.type, answer.isToAll ? NODES : [event.from]);
    } else {
      effects.push({ type: 'setTimer', name: 'tick', ms: TICK_MS });
      pending.push({ time: time + TICK_MS, node, event: { type: 'timer', name: 'tick' } });
      if (node === 2) rnd += NODES.length;
      if (node === 2) store('crnd');
      send(node === 2 ? 'prepare' : 'poll', node === 2 ? NODES : [2]);
    }
    const seen = event.type === 'deliver' ? steps[(event.send ?? 0) - 1]?.clock : undefined;
    const clock = NODES.map((i) => Math.max(clocks[node]?.[i] ?? 0, seen?.[i] ?? 0) + Number(i === node));
    clocks[node] = clock;
    const shown: TraceEvent =
      event.type === 'deliver' && !hasLinks
        ? { type: 'deliver', from: event.from, message: event.message }
        : event;
    return { step, time, node, event: shown, effects, clock, details: detailsOf(event, effects, rnd) };
  };
  while (steps.length < length) {
    const [next] = pending.sort((a, b) => a.time - b.time).splice(0, 1);
    if (next !== undefined) steps.push(takeStep(next, steps.length + 1));
  }
  return { schema: 'trace/1', nodes: NODES, length, steps };
}

function messageOf(type: string, from: number, rnd: number) {
  const val = { clientId: 100, clientSeq: rnd, account: 'a', transaction: { type: 'deposit', amount: 10 } };
  return { type, from, slot: 1 + (rnd >> 3), rnd, ...(['accept', 'learn'].includes(type) && { val }) };
}

function detailsOf(event: TraceEvent, effects: readonly TraceEffect[], rnd: number): TraceStep['details'] {
  const handler = `Node.${{ start: 'onStart', timer: 'onTimer' }[event.type as string] ?? 'onMessage'}`;
  const at = (line: number) => ({ fn: handler, line, column: 5, path: 'node.ts' });
  const fields = ['acceptor', 'proposer', 'learner', 'storage'].flatMap((role) => [
    [`${role}.rnd`, String(rnd)],
    [`${role}.slots`, `Map { ${rnd >> 3} => { vrnd: ${rnd}, vval: { clientId: 100, account: "a" } } }`],
    [`${role}.quorum`, '2'],
  ]);
  return {
    handler,
    entered: at(10),
    asked: effects.map((_, i) => at(11 + i)),
    ...(effects.some(({ type }) => type === 'put') && { state: Object.fromEntries(fields) }),
  };
}
