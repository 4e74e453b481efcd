/** What `npm start` knows of a lab's checks. Each check or replay counts as work, but only a plain `--check` gives a score. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import { unsafeCheck } from '../../feedback/terminal/findings.ts';
import { sha256 } from '../../files/hash.ts';
import { parseValidJson, writeJson } from '../../files/json.ts';
import type { Result } from '../../judging/result/schema.ts';

const Stored = z.object({
  /** In ms since 1970. */
  checkedAt: z.number(),
  score: z
    .object({ points: z.int().min(0).max(100), version: z.string(), nextStage: z.string().optional() })
    .optional(),
  /** The check that showed unsafe code, in any run. It stays until that check runs without harm. */
  unsafe: z.string().optional(),
});

type Progress = Partial<z.infer<typeof Stored>> & { readonly isDamaged?: true };

export function readProgress(root: string, lab: Lab): Progress {
  const path = pathOf(root, lab);
  if (!existsSync(path)) return {};
  return parseValidJson(readFileSync(path, 'utf8'), Stored) ?? { isDamaged: true };
}

export function recordProgress(root: string, lab: Lab, result: Result): void {
  const { points, stages, submission, unofficial, checks } = result;
  const before = readProgress(root, lab);
  const index = stages?.findIndex((stage) => stage.points < stage.of) ?? -1;
  const nextStage = index < 0 ? undefined : `stage${index + 1}`;
  const score =
    unofficial.length === 0 ? { points, version: versionOf(lab, submission.files), nextStage } : before.score;
  const isOpen = checks.some(
    ({ id, verdict, failure }) =>
      id === before.unsafe &&
      (verdict === 'not-run' || verdict === 'inconclusive' || failure?.kind === 'blocked'),
  );
  const unsafe = unsafeCheck(result)?.id ?? (isOpen ? before.unsafe : undefined);
  writeJson(pathOf(root, lab), { checkedAt: Date.now(), score, unsafe });
}

/** A score holds for these checks and these files. */
export function versionOf(lab: Lab, files: Result['submission']['files']): string {
  return sha256(JSON.stringify([lab.hash, files]));
}

function pathOf(root: string, { manifest }: Lab): string {
  return join(root, '.lab', 'progress', `${manifest.id}.json`);
}
