/** Where and when a line was printed. */
export interface Origin {
  readonly node: number;
  readonly time: number;
  /** Identifies the simulation: a run can have several. */
  readonly simulation: object;
}

/** Receives what a node prints. A run without time has no origin. */
export interface Print {
  (line: string): Origin | undefined;
  /** The time of the run in ms, for `console.time`. */
  readonly now?: () => number;
}

/** Receives the output of steps that are only repeated. */
export const DISCARD: Print = () => undefined;

let current: Print | undefined;

/** Sends what the submission prints during `call` to `print`. Nodes can share one `console`. */
export function withOutput<T>(print: Print, call: () => T): T {
  const outer = current;
  current = print;
  try {
    return call();
  } finally {
    current = outer;
  }
}

/** Forgets the node of a run that was stopped at its time limit, which skips `finally`. */
export function resetOutput(): void {
  current = undefined;
}

/** Returns the receiver of the running node's output, or `undefined` if no node runs. */
export function currentOutput(): Print | undefined {
  return current;
}
