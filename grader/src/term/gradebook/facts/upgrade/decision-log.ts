import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { parseValidJson } from '../../../../files/json.ts';
import { readInput } from '../../../../files/limits.ts';
import { UsageError } from '../../../../usage-error.ts';

/**
 * The log of versions 6 to 12: who added or removed which row of a table. Nothing adds to it any more. Lines can be in any order
 * and can repeat.
 */
export const LOG_FILE = 'decisions.jsonl';

const Details = z.object({
  /** For a choice: `basisOfChoice`. */
  work: z.string().optional(),
  /** For a confirmation instead of a choice: the commit that counted. */
  keeps: z.string().optional(),
  /** For a submission that had no row: `none`, or the time in the result that it had anyway. */
  result: z
    .literal('none')
    .or(
      z.object({
        submittedAt: z.string().optional(),
        timeSource: z.enum(['staff', 'push', 'workflow', 'commit-unverified', 'none']),
      }),
    )
    .optional(),
  /** For a submission: it is the work of an unmerged branch. */
  isBranch: z.literal(true).optional(),
});

const Line = z.strictObject({
  id: z.string(),
  by: z.string(),
  at: z.string(),
  change: z.enum(['add', 'remove']),
  table: z.string(),
  /** By `columnKey`. */
  row: z.record(z.string(), z.string()),
  undoes: z.string().optional(),
  /** The facts about the student's lab that the author saw. */
  basis: z.string().optional(),
  /** Identifies the form or printed command. */
  key: z.string().optional(),
  ...Details.shape,
  /** The latest lines that the author's copy of the folder had. */
  after: z.array(z.string()),
});
export type LogLine = z.infer<typeof Line>;

export class DecisionLog {
  /** In the order of the file. */
  readonly lines: readonly LogLine[];
  readonly #byId: ReadonlyMap<string, LogLine>;
  readonly #undone: ReadonlySet<string | undefined>;
  readonly #known = new Map<LogLine, ReadonlySet<string>>();

  constructor(lines: readonly LogLine[]) {
    this.#byId = new Map(lines.map((line) => [line.id, line]));
    this.lines = [...this.#byId.values()];
    this.#undone = new Set(lines.map(({ undoes }) => undoes));
  }

  /** A line and the one that undoes it cancel each other. */
  isActive({ id, undoes }: LogLine): boolean {
    return undoes === undefined && !this.#undone.has(id);
  }

  /** Whether the author of `line` had `other`. Clocks can't tell that. */
  knew(line: LogLine, other: LogLine): boolean {
    if (line === other) return false;
    const known = this.#known.get(line) ?? this.#before(line, () => true);
    this.#known.set(line, known);
    return known.has(other.id);
  }

  areConcurrent(a: LogLine, b: LogLine): boolean {
    return a !== b && !this.knew(a, b) && !this.knew(b, a);
  }

  /** The lines that none of the others knew, the newest first. */
  latest(lines: readonly LogLine[]): LogLine[] {
    return lines
      .filter((line) => !lines.some((other) => this.knew(other, line)))
      .sort((a, b) => (`${a.at} ${a.id}` < `${b.at} ${b.id}` ? 1 : -1));
  }

  /** The other lines, which still know of each other. */
  without(deleted: readonly LogLine[]): LogLine[] {
    const ids = new Set(deleted.map(({ id }) => id));
    return this.lines
      .filter(({ id }) => !ids.has(id))
      .map((line) => ({
        ...line,
        after: [...this.#before(line, (id) => ids.has(id))].filter((id) => !ids.has(id)),
      }));
  }

  #before({ after }: LogLine, shouldFollow: (id: string) => boolean): Set<string> {
    const found = new Set(after);
    for (const id of found)
      if (shouldFollow(id)) for (const next of this.#byId.get(id)?.after ?? []) found.add(next);
    return found;
  }
}

/** Several tables need the log each time that the book is opened. */
let last = { text: '', log: new DecisionLog([]) };

export function readLog(folder: string): DecisionLog {
  const path = join(folder, LOG_FILE);
  const text = textOf(path);
  if (text === last.text) return last.log;
  const lines = text.split('\n').flatMap((one, index) => {
    const line = one.trim() === '' ? [] : parseValidJson(one.trim(), Line);
    if (line === undefined)
      throw new UsageError(
        `${path}, line ${index + 1} is damaged. Restore it from git or a backup, or delete this line.`,
      );
    return line;
  });
  last = { text, log: new DecisionLog(lines) };
  return last.log;
}

export function formatLog(lines: readonly LogLine[]): string {
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

function textOf(path: string): string {
  return existsSync(path) ? readInput(path, 'log').toString() : '';
}
