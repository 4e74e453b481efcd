import type { NodeHandlers } from '../../src/node/handlers.ts';
import type { Env, NodeId, Value } from '../../src/node/node.ts';
import { currentOutput, type Print } from '../../src/node/output.ts';
import { Simulation } from '../../src/sim/engine/simulation.ts';
import type { SimulationOptions } from '../../src/sim/engine/simulation-options.ts';
import type { Conditions } from '../../src/sim/network/network.ts';
import { formatTrace } from '../../src/sim/traces/format-trace.ts';
import type { Trace } from '../../src/sim/traces/trace.ts';

/** Every message takes exactly 10 ms, and none is lost. */
export const TEN_MS: Conditions = { delay: { min: 10, max: 10, shape: 'even' }, loss: 0, duplication: 0 };

/** The handlers of a node. `starts` counts the earlier starts of this node. */
export type Script = (env: Env, print: Print, starts: number) => NodeHandlers;

/** Simulates `count` nodes with ids from 0. They aren't started yet. */
export function simulate(
  count: number,
  script: Script,
  options: Partial<SimulationOptions> = {},
): Simulation {
  const starts = new Map<NodeId, number>();
  return new Simulation({
    nodes: Array.from({ length: count }, (_, i) => i),
    make: (env) => {
      const before = starts.get(env.id) ?? 0;
      starts.set(env.id, before + 1);
      return script(env, (line) => currentOutput()?.(line), before);
    },
    seed: 1,
    conditions: TEN_MS,
    tracing: 'steps',
    ...options,
  });
}

export function startAll(run: Simulation): Simulation {
  for (const id of run.ids) run.start(id);
  return run;
}

/** Starts all nodes and runs until `time`. */
export function startAndRun(run: Simulation, time: number): Simulation {
  startAll(run).runUntil(time);
  return run;
}

/** The field `value` of each indication of a node. */
export function emittedBy(id: NodeId, run: Simulation): Value[] {
  return run.indications(id).map(({ value }) => value);
}

export function traceOf(run: Simulation): Trace {
  if (run.trace === undefined) throw new Error('the run is not traced');
  return run.trace.trace();
}

export function formattedTrace(run: Simulation): string[] {
  return formatTrace(traceOf(run));
}
