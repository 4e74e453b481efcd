/** A term under one of the policies of `init --policy`, with its grades. They are worked out from the rules, never copied from an output. */
export interface ExampleTerm {
  readonly policy: string;
  readonly year: number;
  readonly mark: { readonly passAbove: number; readonly passAt?: number };
  readonly markText: string;
  readonly passFailLabs: readonly number[];
  readonly files: Readonly<Record<string, readonly string[]>>;
  /** By group, and by the number of the lab. */
  readonly groupWork?: Readonly<Record<string, Readonly<Record<number, Work>>>>;
  readonly students: Readonly<Record<string, ExampleStudent>>;
}

/** Without a time, a push is on time. */
interface Push {
  readonly points: number;
  readonly at?: string;
  readonly limitedFrom?: number;
}
/** A number is one punctual push. */
export type Work = number | readonly Push[];

export interface ExampleStudent {
  /** For Labs 1 to 5. */
  readonly work: readonly Work[];
  /** Commands of `npm run report`, without the student and the reason. */
  readonly commands?: readonly string[];
  /** Commands that are then refused. */
  readonly refused?: readonly string[];
  readonly scores: readonly (number | 'EX' | undefined)[];
  /** Labs, by number. All others are passed. */
  readonly failed?: readonly number[];
  readonly waiting?: readonly number[];
  /** The final points of a student who has failed. Only `report.json` has them. */
  readonly failedWith?: string;
  /** Cells of `grades.csv`. */
  readonly grades: Readonly<Record<string, string>>;
}

export const pushed = (points: number, at: string): Push => ({ points, at });
