/** What reports show of a recorded run. All step numbers are those of the whole run. Without a simulation, a step is a call of the check. */

import * as z from 'zod';
import { FieldRow } from '../node/state/fields.ts';
import type { States } from '../sim/traces/states.ts';

const ChainLine = z.object({
  path: z.string(),
  line: z.int(),
  /** As written, without the indentation that all lines of its link share. */
  code: z.string(),
  /** Such as `this.votedFor = -1`. */
  values: z.array(z.string()).readonly(),
  /** 0 for the deciding line, 1 for the write behind it, and more for the lines around them. */
  rank: z.int(),
  /** Only in a call stack, and for the line that called the function of the others. */
  fn: z.string().optional(),
});

const Link = z.object({
  /** Follows the location, such as `in onAccept`. */
  text: z.string(),
  step: z.int().optional(),
  /** A condition in it kept something from happening. */
  isStop: z.literal(true).optional(),
  /** Consecutive lines of one function, without empty lines and comments, perhaps after the line that called it. Or a call stack, the innermost call first. */
  lines: z.array(ChainLine).readonly(),
});

/** The excerpt: the code that decided, and perhaps the last write behind it and the line that it contradicts. Stored results can have more links. */
export const Chain = z.array(Link).readonly();
export type Chain = z.infer<typeof Chain>;

export const CallPlace = z.object({ path: z.string(), line: z.int(), fn: z.string() });
export type CallPlace = z.infer<typeof CallPlace>;

const DiskRow = z.object({
  key: z.string(),
  /** The row also stands for so many keys that differ from it only in numbers. */
  similarCount: z.int(),
  value: z.string(),
  /** Whether a `get` has returned this value since the restart. The node may still have ignored it. */
  isRead: z.boolean(),
  /** The event that the node handled when it put the value. */
  event: z.string(),
  /** The put, and then its caller. */
  calls: z.array(CallPlace.omit({ fn: true })).readonly(),
});

/** The disk of a node at its last restart. */
const Disk = z.object({
  rows: z.array(DiskRow).readonly(),
  /** The number of keys that no row stands for. */
  otherCount: z.int(),
  /** Some of the `missingCount` keys that the node tried to read since, and that were not on the disk. */
  missing: z.array(z.string()).readonly(),
  missingCount: z.int(),
});
export type Disk = z.infer<typeof Disk>;

/** Fields that the wrong step read, each with its value before the crash and after the restart. */
export const Restart = z.object({
  node: z.int(),
  fields: z.array(FieldRow).readonly(),
  disk: Disk.optional(),
});
export type Restart = z.infer<typeof Restart>;

/** One call of a function of the student. */
export interface RecordedCall {
  readonly step: number;
  /** Such as `Replica.onMessage`. A nested function has the name of the one around it. */
  readonly name: string;
  readonly path: string;
  /** The first and the last line of the function. */
  readonly line: number;
  readonly endLine: number;
  /** The index of the visit that called it. */
  readonly caller?: number;
}

/** One execution of the statements that begin in a line. Of an `if`, a `switch` or a loop, only the head counts. */
export interface Visit {
  /** An index of `calls`. */
  readonly call: number;
  readonly line: number;
  readonly endLine: number;
  readonly values: readonly {
    /** Such as `this.forgotten`. */
    readonly name: string;
    readonly text: string;
    readonly line: number;
    /** The index of the visit that made this value. Absent if the value came from the check, or that step is left out. */
    readonly from?: number;
  }[];
}

/** The code that ran, for the failure page. Of a long run, it has the steps that are nearest to the failure in the graph. */
export interface Recording {
  /** Both are in the order in which they began. */
  readonly calls: readonly RecordedCall[];
  readonly visits: readonly Visit[];
  /** Of direct calls. The states of nodes are in the report of their run. */
  readonly states?: States | undefined;
  /** For each link of the chain: the indexes of the visits of its lines. A line that was not reached has -1. */
  readonly chain: readonly (readonly number[])[];
}
