import type fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { type FaultKind, schedules } from '../../src/sim/faults/random-schedules.ts';
import { plan } from '../../src/sim/faults/schedule.ts';
import type { Trace } from '../../src/sim/traces/trace.ts';
import { type Script, simulate, startAndRun, traceOf } from './scripted-node.ts';

export const ALL_FAULTS: readonly FaultKind[] = [
  'loss',
  'duplication',
  'delay',
  'crash',
  'restart',
  'pause',
  'partition',
  'one-way',
  'isolate',
  'bridge',
  'ring',
  'slow',
  'drift',
];

const gossip: Script = (env) => ({
  onStart: () => env.setTimer('beat', 30),
  onMessage(from, { hops }) {
    env.storage.put('received', hops);
    if (typeof hops === 'number' && hops > 0) env.send(from, { type: 'talk', hops: hops - 1 });
  },
  onTimer(name) {
    env.broadcast({ type: 'talk', hops: Math.floor(env.random() * 4) });
    env.setTimer(name, 30);
  },
});

/** Traces of runs of 2 to 5 nodes with all kinds of faults. */
export const randomTraces: Arbitrary<Trace> = schedules({
  nodes: [2, 5],
  stableWithin: 150,
  faults: ALL_FAULTS,
}).map((schedule) => {
  const { nodes, seed, conditions, clockRates } = schedule;
  const run = simulate(nodes, gossip, { seed, conditions, clockRates });
  plan(schedule, run);
  return traceOf(startAndRun(run, 150));
});

/** Few, because each run has many steps. */
export const FEW_RUNS: fc.Parameters<unknown> = { numRuns: 20 };
