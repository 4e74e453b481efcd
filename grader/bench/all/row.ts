import type { Cost } from '../measure.ts';

/** How long a person accepts to wait for each kind of action, in seconds. */
export const ACCEPTED_SECONDS = { click: 1, command: 5, batch: 60 } as const;

/** One thing that users wait for. */
export interface Row {
  readonly name: string;
  readonly kind: keyof typeof ACCEPTED_SECONDS;
  /** What is ten times as large in the second measurement. Without it, there is only one. */
  readonly grows?: 'students' | 'steps' | 'code' | undefined;
  /** Sets up one run, and measures it. Undefined if the checkout lacks the feature. */
  readonly measure: (turn: Turn) => Promise<Measured | undefined>;
}

export interface Measured extends Cost {
  readonly note?: string;
}

export interface Turn {
  readonly checkout: string;
  /** The number of students, steps, or copies of the code. */
  readonly size: number;
  /** An empty folder, which is deleted after the turn. */
  readonly scratch: string;
  /** A folder that `fill` writes once for this checkout. All turns that use the name get the same one. */
  readonly shared: (name: string, fill: (folder: string) => Promise<unknown>) => Promise<string>;
}
