import { submissionFrames } from '../../load/stack.ts';
import type { DurableStore } from '../../node/durable-store.ts';
import { type Snapshot, snapshot } from '../../node/state/snapshot.ts';
import type { StepDetails, Trace, TraceStep } from './trace.ts';

/** Bounds on the memory for the details of a long run. */
const MAX_STEPS = 10_000;
const MAX_CHARACTERS = 1_500_000;
/** The most effects of a handler with a stack. Formatting 10,000 stacks of an endless loop would take half a minute. */
const MAX_STACKS = 200;
/** Stands for the stack at an effect beyond that. */
const NO_STACK = Object.assign(new Error(), { stack: '' });

/** The state of a node as text: its fields, and its storage below `storage`. */
export function stateOf(
  node: object | undefined,
  store: DurableStore,
  constants: ReadonlySet<object>,
): Snapshot {
  const state: Record<string, string> = { ...(node === undefined ? {} : snapshot(node, constants)) };
  const stored = snapshot(Object.fromEntries(store.durable), constants);
  const unsynced = snapshot(Object.fromEntries(store.unsynced), constants);
  for (const [path, value] of Object.entries(stored)) state[`storage.${path}`] = value;
  for (const [path, value] of Object.entries(unsynced)) state[`storage.${path} (not synced)`] = value;
  return state;
}

/** The details of a step from the stacks at its effects. */
export function detailsOf(
  handler: string | undefined,
  stacks: readonly string[],
  state: Snapshot | undefined,
): StepDetails {
  const frames = stacks.map(submissionFrames);
  const entered = frames.find((found) => found.length > 0)?.at(-1);
  return {
    ...(handler === undefined ? {} : { handler }),
    ...(entered === undefined ? {} : { entered, asked: frames.map(([innermost]) => innermost ?? null) }),
    ...(state === undefined ? {} : { state }),
  };
}

interface KeptStep {
  readonly handler: string | undefined;
  readonly stacks: readonly Error[];
  readonly state: Snapshot | undefined;
}

/** Keeps the details of the steps of a run that is reported. */
export class StepDetailsRecorder {
  readonly #kept = new Map<number, KeptStep>();
  /** The last state of each node, as JSON. */
  readonly #last = new Map<number, string>();
  #characters = 0;
  readonly #stacks: Error[] = [];

  /** Notes the stack at an effect of step number `step`. Late steps get none. */
  addStack(step: number): void {
    // V8 formats the stack of an error only when it is read.
    if (step <= MAX_STEPS) this.#stacks.push(this.#stacks.length < MAX_STACKS ? new Error() : NO_STACK);
  }

  /** Returns the stacks since the last time. */
  takeStacks(): readonly Error[] {
    return this.#stacks.splice(0);
  }

  /** Keeps the details of a step of `node`. An unchanged state is omitted. */
  keep(
    step: number,
    node: number,
    handler: string | undefined,
    stacks: readonly Error[],
    readState: () => Snapshot,
  ): void {
    if (this.#kept.size >= MAX_STEPS) return;
    const state = this.#characters < MAX_CHARACTERS ? this.#ifChanged(node, readState()) : undefined;
    this.#kept.set(step, { handler, stacks: [...stacks], state });
  }

  /** Adds the details to the steps of a trace. Stacks are formatted only now, because most steps are not reported. */
  addTo(trace: Trace): Trace {
    return { ...trace, steps: trace.steps.map((step) => this.#withDetails(step)) };
  }

  #ifChanged(node: number, state: Snapshot): Snapshot | undefined {
    const text = JSON.stringify(state);
    if (this.#last.get(node) === text) return undefined;
    this.#last.set(node, text);
    this.#characters += text.length;
    return state;
  }

  #withDetails(step: TraceStep): TraceStep {
    const kept = this.#kept.get(step.step);
    if (kept === undefined) return step;
    const stacks = kept.stacks.map(({ stack }) => stack ?? '');
    // Prints have no stacks.
    for (const [i, { type }] of step.effects.entries()) if (type === 'log') stacks.splice(i, 0, '');
    return { ...step, details: detailsOf(kept.handler, stacks, kept.state) };
  }
}
