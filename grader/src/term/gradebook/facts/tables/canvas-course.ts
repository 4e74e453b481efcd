/** The term's course in Canvas, and what Canvas last said that may differ from our records. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { formatJson, readJson } from '../../../../files/json.ts';

export const CANVAS_FILE = 'canvas.json';

const Remark = z.object({
  /** `labs` for the lab grade. */
  lab: z.string(),
  login: z.string(),
  /** Canvas has no submission record for her, not even an empty one. */
  isAbsent: z.literal(true).optional(),
  /** Her due date in the course's time zone, if that is not the deadline of her section or group. */
  due: z.string().optional(),
  /** A grade that the tool didn't write. Its value has a decimal point, is `EX`, or is empty if staff cleared it. */
  grade: z.object({ value: z.string(), of: z.string(), at: z.string() }).optional(),
});
export type CanvasRemark = z.infer<typeof Remark>;

const Stored = z.object({
  address: z.string(),
  /** The ids of the assignments that staff chose with `--column`. */
  columns: z.record(z.string(), z.string()),
  /** The ids of all assignments, so that one is still found under a new name. */
  found: z.record(z.string(), z.string()),
  /** The differences in people to which staff said no. */
  declined: z.array(z.object({ login: z.string(), change: z.string() })),
  remarks: z.array(Remark),
});
export type StoredCanvas = z.infer<typeof Stored>;

export function hasCanvasCourse(folder: string): boolean {
  return existsSync(join(folder, CANVAS_FILE));
}

export function readCanvasCourse(folder: string): StoredCanvas | undefined {
  const advice = 'Restore the file (after a merge conflict, take either side), and run `deadline` again.';
  return hasCanvasCourse(folder) ? readJson(join(folder, CANVAS_FILE), Stored, { advice }) : undefined;
}

/** The remarks are sorted, so that git can merge the file. */
export function formatCanvasCourse(stored: StoredCanvas): string {
  const remarks = stored.remarks
    .filter(({ isAbsent, due, grade }) => isAbsent || due || grade)
    .sort((a, b) => (`${a.lab} ${a.login}` < `${b.lab} ${b.login}` ? -1 : 1));
  return formatJson(Stored.parse({ ...stored, remarks }));
}
