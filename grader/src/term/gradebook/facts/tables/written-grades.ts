/** The grades that were written for Canvas. Lines can be in any order and can repeat, so git keeps those of both sides. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { parseValidJson } from '../../../../files/json.ts';
import { readInput } from '../../../../files/limits.ts';
import { writeFile } from '../../../../files/write.ts';
import { UsageError } from '../../../../usage-error.ts';

export const WRITTEN_FILE = 'canvas.jsonl';

const Line = z.strictObject({
  at: z.iso.datetime(),
  /** Its number in Canvas, which survives a new name. */
  assignment: z.string(),
  /** Absent for the lab grade. */
  lab: z.string().optional(),
  login: z.string(),
  /** With a decimal point, `EX`, or empty if it was cleared. */
  value: z.string(),
  /** The hash of the export that was filled. That one is older than the import. `api` if the grade was written to Canvas itself. */
  basis: z.string(),
});
export type WrittenGrade = z.infer<typeof Line>;

/** Oldest first. */
export function readWritten(folder: string): WrittenGrade[] {
  const path = join(folder, WRITTEN_FILE);
  const texts = existsSync(path) ? readInput(path, 'log').toString().split('\n') : [];
  const lines = texts.flatMap((text, index) => {
    const line = text.trim() === '' ? [] : parseValidJson(text.trim(), Line);
    if (line === undefined) throw new UsageError(`${path}, line ${index + 1} is damaged. Delete this line.`);
    return line;
  });
  return lines.sort((a, b) => (`${a.at} ${a.value} ${a.basis}` < `${b.at} ${b.value} ${b.basis}` ? -1 : 1));
}

export function formatWritten(lines: readonly WrittenGrade[]): string {
  return lines
    .map((line) => `${JSON.stringify(Line.parse(line))}\n`)
    .sort()
    .join('');
}

/** Adds lines, or replaces those about the same cell. Call it within `changeFolder`. */
export function recordWritten(folder: string, lines: readonly WrittenGrade[]): void {
  const byCell = new Map(
    [...readWritten(folder), ...lines].map((one) => [`${one.assignment} ${one.login}`, one]),
  );
  writeFile(join(folder, WRITTEN_FILE), formatWritten([...byCell.values()]));
}
