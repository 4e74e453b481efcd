/** Makes the same run with and without a mistake. The first step that differs is what the mistake does. */
import type { CallLog } from '../../checks/call-log.ts';
import { currentRun, type RunOptions } from '../../checks/current-run.ts';
import { groupsOf, outputsOf } from '../../evidence/steps.ts';
import type { Subject, SubjectBody } from '../../run/subject.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { Trace, TraceStep } from '../../sim/traces/trace.ts';
import { insertionsOf, withSwitches } from '../change.ts';
import { Graph } from '../graph/graph.ts';
import { type Watcher, withRecorder } from '../graph/record.ts';
import type { Observed } from '../observe.ts';
import type { Sites } from '../sites.ts';
import type { Load, Trial, Trials } from '../trials.ts';
import type { Mistake } from './mistakes.ts';

export interface Run extends Partial<RunOptions> {
  readonly body: SubjectBody;
  readonly maxCost: number;
  /** Which simulation of the check matters. By default, the one that a report would be about. */
  readonly index?: number;
}

export interface Traced extends Trial {
  readonly log: CallLog | undefined;
  readonly index: number;
  readonly simulation: Simulation | undefined;
  readonly trace: Trace | undefined;
}

export interface Difference {
  readonly right: TraceStep;
  readonly wrong: TraceStep;
}

export function runOf({ body, verdict, cost }: Observed): Run {
  return { body, maxCost: verdict === 'pass' ? 2 * cost + 100 : cost };
}

export function firstOfEachCheck(runs: readonly Observed[]): readonly Observed[] {
  return groupsOf(runs, ({ check }) => check).map(([first]) => first);
}

export class Twins {
  readonly trials: Trials;
  readonly #sites: Sites;
  readonly #load: Load;
  readonly #mistakes: readonly Mistake[];
  readonly #counter: Trials['counter'] & { change: number };
  readonly #subject: Subject;
  #beforeCall: (() => void) | undefined;

  constructor(sites: Sites, mistakes: readonly Mistake[], trials: Trials, load: Load) {
    this.trials = trials;
    this.#sites = sites;
    this.#load = load;
    this.#mistakes = mistakes;
    const call = (site: number): void => {
      this.#beforeCall?.();
      trials.counter.call(site);
    };
    this.#counter = { ...trials.counter, call, change: -1 };
    this.#subject = load(withSwitches(sites, mistakes), this.#counter)();
  }

  /** Then one more random number changes all delays, and that says nothing. */
  get isRandom(): boolean {
    return this.#sites.all.some(({ text }) => text.endsWith('.random()'));
  }

  /** The code with this mistake, until the next call. */
  subject(mistake?: Mistake): Subject {
    this.#counter.change = mistake === undefined ? -1 : this.#mistakes.indexOf(mistake);
    return this.#subject;
  }

  try({ body, maxCost, ...options }: Run, mistake?: Mistake): Promise<Trial> {
    return this.trials.run(this.subject(mistake), body, maxCost, options);
  }

  async trace(run: Run, mistake: Mistake): Promise<{ readonly original: Traced; readonly changed: Traced }> {
    const changed = await this.traceOne(run, mistake);
    return { changed, original: await this.traceOne({ ...run, index: changed.index }) };
  }

  traceOne(run: Run, mistake?: Mistake): Promise<Traced> {
    return traced(run, this.subject(mistake), this.trials);
  }

  /** A run of the unchanged code, which gets a mistake only at the beginning of a step. */
  async traceFrom(run: Run, mistake?: Mistake, step?: number): Promise<Trace | undefined> {
    const onSimulation = (simulation: Simulation): void => {
      this.#beforeCall = () => simulation.steps === step && this.subject(mistake);
    };
    const { trace } = await traced({ ...run, onSimulation }, this.subject(), this.trials);
    this.#beforeCall = undefined;
    return trace;
  }

  /** The graph of a run up to a step. Undefined if the recorded run doesn't have this step. */
  async graph(run: Run, last: TraceStep, mistake?: Mistake, watch?: Watcher): Promise<Graph | undefined> {
    const sites = mistake ? this.#sites.with(insertionsOf(this.#sites, mistake)) : this.#sites;
    return withRecorder(sites, this.#load, async ({ recorder, subject, trials, clock }) => {
      clock.watch = watch;
      const recorded = {
        ...run,
        lastStep: run.index === 0 ? last.step : undefined,
        onSimulation: clock.follow,
      };
      const { simulation, trace } = await traced(recorded, subject, trials);
      return trace && recorder.isComplete && isSameEvent(last, trace.steps[last.step - 1])
        ? new Graph(recorder, sites, simulation, trace.steps)
        : undefined;
    });
  }
}

async function traced(
  { body, maxCost, index, ...options }: Run,
  subject: Subject,
  trials: Trials,
): Promise<Traced> {
  let log: CallLog | undefined;
  const logged: SubjectBody = (student) => {
    ({ log } = currentRun());
    return body(student);
  };
  const all: Simulation[] = [];
  let isOver = false;
  const onSimulation = (one: Simulation): void => {
    isOver = all.length - 1 === index;
    if (isOver) throw new Error('the simulation that matters has passed');
    all.push(one);
    if (all.length - 1 === index) options.onSimulation?.(one);
  };
  const trial = await trials.run(subject, logged, maxCost, { ...options, onSimulation, tracing: 'steps' });
  const at = index ?? (log?.reported ? all.indexOf(log.reported.simulation) : -1);
  return {
    ...trial,
    verdict: isOver ? 'pass' : trial.verdict,
    log,
    index: at,
    simulation: all[at],
    trace: all[at]?.trace?.trace(),
  };
}

/** The first step with other messages or indications. If the runs part before there is one, the first with other `timers`. */
export function firstDifference(
  original: Traced,
  changed: Traced,
  timers?: 'names' | 'delays',
): Difference | undefined {
  const pairs: Difference[] = [];
  for (const [i, wrong] of changed.trace?.steps.entries() ?? []) {
    const right = original.trace?.steps[i];
    if (right === undefined || !isSameEvent(wrong, right)) break;
    pairs.push({ right, wrong });
  }
  const timersOf = ({ effects }: TraceStep): readonly object[] => {
    const last = new Map(effects.flatMap((one) => (timers && 'name' in one ? [[one.name, one]] : [])));
    return [...last.values()].map((one) => (timers === 'delays' ? one : { ...one, ms: 0 }));
  };
  const [first] = [outputsOf, timersOf].flatMap(
    (part) => pairs.find(({ right, wrong }) => textOf(part(right)) !== textOf(part(wrong))) ?? [],
  );
  // A crash within the handler can cut the two at different effects.
  return first?.right.undone || first?.wrong.undone ? undefined : first;
}

/** Without what the network did later. */
function textOf(effects: readonly object[]): string {
  return JSON.stringify(effects.map((one) => ({ ...one, fate: undefined, isLost: undefined })));
}

function isSameEvent({ node, time, event }: TraceStep, other: TraceStep | undefined): boolean {
  if (node !== other?.node || time !== other?.time || event.type !== other.event.type) return false;
  // What a crash loses is up to the code.
  return event.type === 'crash' || JSON.stringify(event) === JSON.stringify(other.event);
}
