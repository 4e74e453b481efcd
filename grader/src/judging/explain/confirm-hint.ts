/** Tests hints by experiment: the failing run must pass in a copy of the code with the hint's fix. */
import {
  bundleSubmission,
  exportsFor,
  type Outcome,
  runJudgeProcess,
  type SourceFile,
  type SupervisorOptions,
} from 'harness/core';
import { modeOf } from '../../course/mode-of.ts';
import type { Hint } from '../hints/find-hints.ts';
import { createJob, GUARD_MS } from '../judge/job.ts';
import type { Code } from '../load/load.ts';
import type { NextFailure } from '../points/next-failure.ts';
import { asDrawn } from '../result/saved-runs.ts';

/** Each trial costs a bundle and a run. */
const MAX_TRIALS = 8;

/** The first of `hints` whose fix ends the failure. `seed` is the seed with which the submission was judged. */
export async function confirmedHint(
  hints: readonly Hint[],
  { check, failure }: NextFailure,
  { lab, files, earlierFiles }: Code,
  seed: number,
  supervisor: SupervisorOptions,
): Promise<Hint | undefined> {
  if (hints.length === 0) return undefined;
  // A habit shows in several lines. If the first two fixes fail and the first three pass, the third is needed.
  const habits = hints
    .map((hint, i) => hints.slice(0, i + 1).filter(({ rule }) => rule === hint.rule))
    .filter(({ length }) => length > 1);
  // The first trial changes nothing, and must fail again.
  const trials = [[], ...hints.map((hint) => [hint]), ...habits].slice(0, MAX_TRIALS);
  const mode = modeOf(lab, check.id);
  const others: Record<string, string> = {};
  for (const [i, trial] of trials.entries()) {
    const fixed = [...files.map((file) => withFixes(file, trial)), ...earlierFiles];
    others[i] = (await bundleSubmission(fixed, exportsFor(lab.manifest, mode), { mode })).code;
  }
  const ids = trials.map((_, i) => `${i}/${check.id}`);
  const { replay } = asDrawn({ failure }).failure;
  const job = createJob(lab, mode, '', {
    others,
    ids,
    seeds: [failure.seed ?? seed],
    replays: replay && { [check.id]: [replay] },
    stopAt: Object.fromEntries(ids.map((id) => [id, 'failure'])),
    skipsExplaining: true,
    defersSearch: true,
  });
  const { outcomes } = await runJudgeProcess(job, supervisor, GUARD_MS);
  const isFixed = ({ verdict, wrongSteps = [] }: Outcome): boolean =>
    verdict === 'pass' &&
    !wrongSteps.some(({ run }) => run?.firstViolation?.rule === failure.run?.firstViolation?.rule);
  const unchanged = outcomes.find(({ id }) => id === ids[0]);
  if (unchanged === undefined || unchanged.verdict === 'inconclusive') return undefined;
  return trials.find((_, i) => outcomes.some((one) => one.id === ids[i] && isFixed(one)))?.at(-1);
}

export function withFixes(file: SourceFile, hints: readonly Hint[]): SourceFile {
  const edits = hints.flatMap(({ fix }) => fix).filter(({ path }) => path === file.path);
  // The parser doesn't count a byte order mark.
  let text = file.text.replace(/^\uFEFF/, '');
  let untouched = text.length;
  for (const { start, end, code } of edits.sort((a, b) => b.start - a.start)) {
    if (end > untouched) continue;
    text = text.slice(0, start) + code + text.slice(end);
    untouched = start;
  }
  return { ...file, text };
}
