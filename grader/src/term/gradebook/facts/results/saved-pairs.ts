import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { upgradeComparison } from '../../../../files/formats/similarity.ts';
import { anyVersion } from '../../../../files/formats/versions.ts';
import { readJson } from '../../../../files/json.ts';
import { UsageError } from '../../../../usage-error.ts';

export const COMPARISON_SCHEMA = 'similarity/12';

const Comparison = z.object({
  threshold: z.number(),
  pairs: z.array(
    z.object({
      left: z.string(),
      right: z.string(),
      similarity: z.number(),
      overlap: z.number(),
      /** The name of the page with both submissions. Only the most similar pairs have one. */
      page: z.string().optional(),
    }),
  ),
});
type Comparison = z.infer<typeof Comparison>;
export type SavedPair = Comparison['pairs'][number];

/** The file with the comparison of a lab, relative to the private folder. */
export function comparisonPath(lab: string): string {
  return `similarity/${lab}/report.json`;
}

/** The last comparison of a lab's submissions. Undefined if there is none, or, with a notice, if the file can't be used. */
export function readComparison(folder: string, lab: string): Comparison | undefined {
  const path = join(folder, comparisonPath(lab));
  if (!existsSync(path)) return undefined;
  try {
    return readJson(path, anyVersion(COMPARISON_SCHEMA, Comparison, upgradeComparison), {
      limit: 'pairs',
      advice: 'Run `similarity` again.',
    });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(`Note: skipped the similar pairs of ${lab}. ${error.message}`);
    return undefined;
  }
}

/** Whether `name` is a submission of `owner`. If several of them count, the commit follows in parentheses. */
export function isOf(name: string, owner: string): boolean {
  return name === owner || name.startsWith(`${owner} (`);
}
