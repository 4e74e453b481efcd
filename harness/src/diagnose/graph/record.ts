/** Repeats the run of a failure once, and records it as a graph. */

import type { CallLog } from '../../checks/call-log.ts';
import { currentRun } from '../../checks/current-run.ts';
import { type FailedExpectation, failedExpectation } from '../../checks/expect.ts';
import { captureSearch, type Exploration } from '../../checks/exploration.ts';
import type { Body } from '../../checks/lab-test.ts';
import { chooseSteps } from '../../evidence/choose.ts';
import type { KeyStep } from '../../evidence/evidence.ts';
import { repeatPath } from '../../explore/repeat-path.ts';
import { watchPath } from '../../explore/trace-of.ts';
import { HandlerFailure } from '../../explore/worlds/errors.ts';
import { callNumber } from '../../node/counter.ts';
import { watchEffects } from '../../node/effect-recorder.ts';
import { currentOutput, type Print } from '../../node/output.ts';
import type { Subject, SubjectBody } from '../../run/subject.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { FirstViolation } from '../../sim/monitors/monitor-set.ts';
import { withDownNodes } from '../../sim/traces/faults.ts';
import { StateRecorder } from '../../sim/traces/state-recorder.ts';
import type { States } from '../../sim/traces/states.ts';
import type { TraceStep } from '../../sim/traces/trace.ts';
import type { FailedCheck } from '../records.ts';
import type { Sites } from '../sites.ts';
import { isStall, type Load, Trials } from '../trials.ts';
import { Graph } from './graph.ts';
import { ASIDE, type Moment, Recorder } from './recorder.ts';
import { Restarts } from './restarts.ts';

export interface RecordedRun {
  readonly graph: Graph;
  /** The `run` of the moments that the failure is about. Absent if the check only made direct calls. */
  readonly run: object | undefined;
  /** All of them: step `n` is at the index `n - 1`. */
  readonly steps: readonly TraceStep[];
  readonly isTimed: boolean;
  /** Without a `run`: the objects that the check calls, after each call. */
  readonly callStates?: States | undefined;
  /** The steps that the failure consists of. */
  readonly keys: readonly KeyStep[];
  readonly wrong?: FirstViolation | undefined;
  /** What the check expected, if it failed at an `expect`. */
  readonly compared?: FailedExpectation | undefined;
  readonly restarts?: Restarts | undefined;
  readonly hasThrown: boolean;
  readonly isStall: boolean;
}

/** In steps. */
const MAX_COST = 20_000;

/** Returns `undefined` if the run is too long, or can't be repeated. */
export async function record(
  target: FailedCheck,
  body: Body<unknown>,
  sites: Sites,
  load: Load,
): Promise<RecordedRun | undefined> {
  return withRecorder(sites, load, async ({ recorder, subject, trials, clock }) => {
    const run =
      typeof body === 'object' && body.kind === 'exploration'
        ? await recordPath(target, body, subject, clock)
        : await recordCheck(target, body, { recorder, subject, trials, clock });
    return run && recorder.isComplete
      ? { ...run, graph: new Graph(recorder, sites, run.run, run.steps) }
      : undefined;
  });
}

interface Tools {
  readonly recorder: Recorder;
  readonly subject: Subject;
  readonly trials: Trials;
  readonly clock: Clock;
}

/** Records what `work` does with the subject. */
export async function withRecorder<T>(
  sites: Sites,
  load: Load,
  work: (tools: Tools) => Promise<T>,
): Promise<T> {
  const clock = new Clock();
  const trials = new Trials();
  const recorder = new Recorder(sites, clock.now);
  const subject = load(recorder.code, { ...trials.counter, ...recorder.hooks })();
  watchEffects(recorder.noteEffect, recorder.noteRead);
  try {
    return await work({ recorder, subject, trials, clock });
  } finally {
    watchEffects(undefined);
  }
}

type Facts = Omit<RecordedRun, 'graph'>;

async function recordCheck(
  { replay, ending }: FailedCheck,
  check: Exclude<Body<unknown>, Exploration<unknown>>,
  { recorder, subject, trials, clock }: Tools,
): Promise<Facts | undefined> {
  if (typeof check === 'object' && replay === undefined) return undefined;
  // Its recording would only stop at a limit.
  if ((ending?.steps ?? 0) > MAX_COST) return undefined;
  const { values = [], lost = [], stopAtViolation = false, rule } = replay ?? {};
  let log: CallLog | undefined;
  let compared: FailedExpectation | undefined;
  const stateRecorder = new StateRecorder();
  let involved: ReadonlySet<string> | undefined;
  clock.beforeCall = () => {
    if (!stateRecorder.shouldRecord(clock.callCount)) return;
    log?.objects.record(clock.callCount, stateRecorder, involved);
    // The log already has the line of the call that begins.
    involved = log?.involved()?.names;
  };
  const body: SubjectBody = (student) => {
    ({ log } = currentRun());
    try {
      return typeof check === 'function' ? check(student) : check.run(student, ...values);
    } catch (error) {
      compared = failedExpectation(Object(error));
      throw error;
    }
  };
  const restarts = new Map<Simulation | undefined, Restarts>();
  const onSimulation = (run: Simulation): void => {
    // A check that plays many simulations fails in its last one.
    recorder.makeRoom();
    const own = new Restarts();
    restarts.set(run, own);
    clock.follow(run);
    run.afterEachStep(() => {
      for (const id of run.ids) own.note(run.steps, id, run.host(id).node);
    });
  };
  // A trial would run on frozen modules that all nodes share, and the judged run did not.
  const options = {
    isTrial: false,
    tracing: 'steps',
    lost,
    stopAtViolation,
    rule,
    onSimulation,
  } as const;
  const { verdict, failure } = await trials.run(subject, body, MAX_COST, options);
  if (verdict !== 'fail' || log === undefined || failure === undefined) return undefined;
  // Recording has tighter limits, and a run that they end fails for another reason.
  if (
    ending !== undefined &&
    ((failure.kind === 'thrown') !== ending.hasThrown || failure.run?.steps !== ending.steps)
  )
    return undefined;
  log.objects.record(clock.callCount, stateRecorder, log.involved()?.names);
  const { simulation, findings } = log.reported ?? {};
  const [trace, view] = [simulation?.trace?.trace(), simulation?.monitors.view];
  const wrong = findings?.causeOf(log.ending);
  return {
    ...{ wrong, compared, run: simulation, isTimed: true },
    steps: trace ? withDownNodes(trace, trace).steps : [],
    callStates: simulation ? undefined : stateRecorder.states,
    keys: trace === undefined ? [] : chooseSteps(trace, log.ending.topic ?? { type: 'other' }, wrong, view),
    restarts: restarts.get(simulation),
    isStall: isStall({ failure }),
    hasThrown: failure.kind === 'thrown' && failure.isLoop !== true,
  };
}

async function recordPath(
  { path, rule }: FailedCheck,
  { search, monitors }: Exploration<unknown>,
  subject: Subject,
  clock: Clock,
): Promise<Facts | undefined> {
  if (path === undefined) return undefined;
  const { steps, keys } = path;
  const hasThrown = keys.some(({ role }) => role === 'threw');
  const restarts = new Restarts();
  const repeated = await subject.explore((student) => {
    const { setup } = captureSearch(() => search(student, { within: () => ({ bound: {} }) }));
    try {
      return repeatPath(
        setup,
        steps,
        ({ step, node }) => clock.set({ run: path, node, step }),
        (step, node, instance) => restarts.note(step, node, instance),
      );
    } catch (error) {
      if (hasThrown && error instanceof HandlerFailure) return [];
      throw error;
    }
  });
  const wrong =
    repeated && watchPath(repeated, monitors()).violations.find((one) => one.violation.rule === rule);
  return repeated && { steps, keys, wrong, restarts, run: path, isTimed: false, hasThrown, isStall: false };
}

/** Is called before the code of a node runs. */
export type Watcher = (run: Simulation, node: number) => void;

/** Knows whose code is running. */
class Clock {
  watch: Watcher | undefined;
  beforeCall: (() => void) | undefined;
  readonly #hosts = new Map<Print | undefined, { readonly run: Simulation; readonly node: number }>();
  /** By the number that the counter gave a call of the check: its number in this run. */
  readonly #calls = new Map<number, number>();
  #moment: Moment | undefined;

  readonly follow = (run: Simulation): void => {
    for (const node of run.ids) this.#hosts.set(run.host(node).print, { run, node });
  };

  get callCount(): number {
    return this.#calls.size;
  }

  set(moment: Moment): void {
    this.#moment = moment;
  }

  readonly now = (): Moment => {
    const host = this.#hosts.get(currentOutput());
    if (host !== undefined) this.watch?.(host.run, host.node);
    if (host !== undefined) return { run: host.run, node: host.node, step: host.run.steps };
    if (this.#hosts.size > 0 && currentOutput() !== undefined) return { run: ASIDE, step: 0 };
    if (!this.#calls.has(callNumber())) this.beforeCall?.();
    const step = this.#calls.get(callNumber()) ?? this.#calls.size + 1;
    this.#calls.set(callNumber(), step);
    return this.#moment ?? { step };
  };
}
