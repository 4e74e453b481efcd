import { CallLog } from '../checks/call-log.ts';
import { captureSearch, type Exploration } from '../checks/exploration.ts';
import { type RunReport, reportViolation } from '../evidence/run-report.ts';
import type { Choice } from '../explore/choice.ts';
import { statesOfPath } from '../explore/path-states.ts';
import { firstViolationOf, traceOf } from '../explore/trace-of.ts';
import { HandlerFailure } from '../explore/worlds/errors.ts';
import { describeFailure } from '../run/describe-error.ts';
import type { Failure } from '../run/failure.ts';
import { RunFailed, type Subject } from '../run/subject.ts';
import type { Monitor } from '../sim/monitors/monitor.ts';
import { formatTrace } from '../sim/traces/format-trace.ts';
import { ImpossibleChoice, InteractiveRun, type Position, type PositionView } from './interactive-run.ts';
import type { SearchReport } from './violation-search.ts';

/** A position in the tree of all choices that were made. */
interface TreeNode {
  readonly parent: number | undefined;
  readonly choice: Choice | undefined;
  readonly position: Position;
  /** The handler that `choice` called threw. `position` is the one before it. */
  readonly failure: Failure | undefined;
  /** The position after it that was visited last. */
  next: number | undefined;
}

/** What the page shows. */
export interface SessionView {
  /** The number of the current position. */
  readonly at: number;
  /** The positions from the start to this one, each with the choice that led to it and the number of its last step in the trace. */
  readonly positions: readonly {
    readonly at: number;
    readonly step: number;
    readonly choice: Choice | undefined;
  }[];
  /** The position to return to after going back. */
  readonly next: number | undefined;
  readonly position: PositionView;
  /** Whether a handler threw, or a property or rule is violated. */
  readonly isViolated: boolean;
  /** Whether a handler threw, so that the run can't continue. */
  readonly hasThrown: boolean;
  /** In a timed run: how many of its steps are those of the saved run. */
  readonly after?: number;
  /** The run so far in the form of a failure, even if nothing is violated. */
  readonly report: Failure;
}

const MAX_POSITIONS = 5000;

/** An exploration that a person steps through. */
export class StepSession {
  readonly #run: InteractiveRun;
  readonly #monitors: () => readonly Monitor[];
  readonly #tree: TreeNode[] = [];
  #search: ({ readonly at: number } & ReturnType<InteractiveRun['search']>) | undefined;

  private constructor(run: InteractiveRun, monitors: () => readonly Monitor[]) {
    this.#run = run;
    this.#monitors = monitors;
  }

  /** Starts the nodes. Throws `RunFailed`. */
  static async open(body: Exploration<unknown>, subject: Subject, runsOnce = false): Promise<StepSession> {
    const depth = { within: (steps: number) => ({ bound: { depth: steps } }) };
    const { setup, stages } = await subject.explore((student) =>
      captureSearch(() => body.search(student, depth)),
    );
    const session = new StepSession(new InteractiveRun(setup, stages, runsOnce), body.monitors);
    try {
      const position = session.#run.start();
      session.#add(undefined, undefined, position);
    } catch (error) {
      throw new RunFailed(session.#describe(error));
    }
    return session;
  }

  /** Makes a choice and returns the number of the new position. Throws `ImpossibleChoice`. */
  choose(at: number, choice: Choice): number {
    const before = this.#at(at);
    const text = JSON.stringify(choice);
    const known = this.#tree.findIndex((node) => node.parent === at && JSON.stringify(node.choice) === text);
    if (known >= 0) return known;
    if (before.failure !== undefined) throw new ImpossibleChoice('a handler failed: go back first');
    if (this.#tree.length >= MAX_POSITIONS)
      throw new ImpossibleChoice(
        `the limit of ${MAX_POSITIONS} positions is reached: save the run and start again`,
      );
    let position: Position;
    try {
      position = this.#run.after(before.position, choice);
    } catch (error) {
      if (error instanceof ImpossibleChoice) throw error;
      return this.#add(at, choice, before.position, this.#describe(error));
    }
    return this.#add(at, choice, position);
  }

  /** Makes choices from the start until one is impossible; `stopped` says why. */
  walk(path: readonly Choice[]): { readonly at: number; readonly stopped: string | undefined } {
    let at = 0;
    for (const choice of path) {
      try {
        at = this.choose(at, choice);
      } catch (error) {
        if (error instanceof ImpossibleChoice) return { at, stopped: error.message };
        throw error;
      }
    }
    return { at, stopped: undefined };
  }

  /**
   * Continues the search for the nearest violation, or starts it. Call it until `ended` is set. `at` is the position of the
   * violation if there is one, and otherwise that of the search.
   */
  search(at: number): { readonly at: number; readonly report: SearchReport } {
    const { position, failure } = this.#at(at);
    if (failure !== undefined) throw new ImpossibleChoice('a handler failed: go back first');
    if (this.#search?.at !== at)
      this.#search = {
        at,
        ...this.#run.search(position, (steps) => firstViolationOf(steps, this.#monitors()) !== undefined),
      };
    const { search, limits } = this.#search;
    let report: SearchReport;
    try {
      report = { ...search.continue(), ...limits };
    } catch (error) {
      this.#search = undefined;
      throw error instanceof HandlerFailure ? new RunFailed(this.#describe(error)) : error;
    }
    if (report.ended !== undefined) this.#search = undefined;
    return { at: (search.path ?? []).reduce((from, choice) => this.choose(from, choice), at), report };
  }

  view(at: number): SessionView {
    const { position, failure, next } = this.#at(at);
    const way = this.#way(at);
    for (const [i, id] of way.slice(1).entries()) this.#at(way[i] ?? 0).next = id;
    const shown = this.#run.view(position);
    const firstViolation = this.#firstViolation(position);
    const violated = shown.properties.find(({ outcome }) => outcome !== true);
    const trace = traceOf(position.steps, this.#run.nodeCount, this.#monitors());
    return {
      at,
      positions: way.map((id) => {
        const { position, choice } = this.#at(id);
        return { at: id, step: traceLength(position.steps), choice };
      }),
      next,
      position: shown,
      isViolated: failure !== undefined || firstViolation !== undefined || violated !== undefined,
      hasThrown: failure !== undefined,
      report: {
        kind: 'property',
        message:
          violated !== undefined
            ? `${violated.name}: ${violated.outcome}`
            : firstViolation === undefined
              ? 'an interactive run without a violation'
              : 'a step broke a rule of the algorithm',
        ...(violated === undefined ? {} : { property: violated.name }),
        frames: [],
        ...failure,
        counterexample: formatTrace(trace),
        replay: { values: [], lost: [], stopAtViolation: false, path: [...this.path(at)] },
        run: {
          steps: position.steps.length,
          trace,
          states: statesOfPath(position.steps, trace.nodes),
          ...(firstViolation === undefined ? {} : { firstViolation }),
        },
      },
    };
  }

  /** The choices that lead to a position. */
  path(at: number): readonly Choice[] {
    return this.#way(at).flatMap((id) => this.#at(id).choice ?? []);
  }

  /** The positions from the start to `at`. */
  #way(at: number): readonly number[] {
    const way: number[] = [];
    for (let id: number | undefined = at; id !== undefined; id = this.#at(id).parent) way.unshift(id);
    return way;
  }

  #at(at: number): TreeNode {
    const node = this.#tree[at];
    if (node === undefined) throw new ImpossibleChoice(`there is no position ${at}`);
    return node;
  }

  #add(
    parent: number | undefined,
    choice: Choice | undefined,
    position: Position,
    failure?: Failure,
  ): number {
    this.#search = undefined;
    return this.#tree.push({ parent, choice, position, failure, next: undefined }) - 1;
  }

  #describe(error: unknown): Failure {
    const cause = error instanceof HandlerFailure ? error.cause : error;
    return describeFailure(cause, new CallLog());
  }

  #firstViolation({ steps }: Position): RunReport['firstViolation'] {
    const first = firstViolationOf(steps, this.#monitors());
    if (first === undefined) return undefined;
    const { effect } = first.violation;
    let number = 0;
    const step = steps.find((one) => {
      number += traceLength([one]);
      return number >= first.step;
    });
    const stack =
      step === undefined || 'network' in step || effect === undefined
        ? undefined
        : step.details?.stacks[effect];
    return reportViolation({ ...first, stack: { stack } });
  }
}

/** In a trace, a step with a crash counts as two. */
function traceLength(steps: Position['steps']): number {
  return steps.reduce((sum, step) => sum + ('network' in step || step.undone === undefined ? 1 : 2), 0);
}

/** Repeats saved paths and returns how far they went, as a sentence. Throws `RunFailed` at the first violation. */
export async function replayChoices(
  body: Exploration<unknown>,
  subject: Subject,
  paths: readonly (readonly Choice[])[],
  runsOnce = false,
): Promise<string> {
  const notes: string[] = [];
  for (const path of paths) {
    const session = await StepSession.open(body, subject, runsOnce);
    const { at, stopped } = session.walk(path);
    const { isViolated, report } = session.view(at);
    if (isViolated) throw new RunFailed(report);
    const count = session.path(at).length;
    notes.push(
      stopped === undefined
        ? `The ${count} saved steps violate nothing.`
        : `Only ${count} of ${path.length} saved steps are still possible: ${stopped}.`,
    );
  }
  return notes.join(' ');
}
