/** What `npm start` knows of a lab's checks. Each check or replay counts as work, but only a plain `--check` gives a score. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import { sha256 } from '../../files/hash.ts';
import { parseValidJson, writeJson } from '../../files/json.ts';
import type { Result } from '../../judging/result/schema.ts';

const Stored = z.object({
  /** In ms since 1970. */
  checkedAt: z.number(),
  score: z
    .object({ points: z.int().min(0).max(100), version: z.string(), nextStage: z.string().optional() })
    .optional(),
});

type Progress = Partial<z.infer<typeof Stored>> & { readonly isDamaged?: true };

export function readProgress(root: string, lab: Lab): Progress {
  const path = pathOf(root, lab);
  if (!existsSync(path)) return {};
  return parseValidJson(readFileSync(path, 'utf8'), Stored) ?? { isDamaged: true };
}

export function recordProgress(
  root: string,
  lab: Lab,
  { points, stages, submission, unofficial }: Result,
): void {
  const index = stages?.findIndex((stage) => stage.points < stage.of) ?? -1;
  const nextStage = index < 0 ? undefined : `stage${index + 1}`;
  const score =
    unofficial.length === 0
      ? { points, version: versionOf(lab, submission.files), nextStage }
      : readProgress(root, lab).score;
  writeJson(pathOf(root, lab), { checkedAt: Date.now(), score });
}

/** A score holds for these checks and these files. */
export function versionOf(lab: Lab, files: Result['submission']['files']): string {
  return sha256(JSON.stringify([lab.hash, files]));
}

function pathOf(root: string, { manifest }: Lab): string {
  return join(root, '.lab', 'progress', `${manifest.id}.json`);
}
