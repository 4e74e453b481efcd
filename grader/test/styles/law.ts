/** The law: style doesn't change a score. A correct solution keeps all points, and a limited one stays limited. */
import { hasFinding, inspectStructure, type SourceFile } from 'harness/runtime';
import { isCorrect } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, type Entry, type Outcomes } from '../../src/authoring/audit/runs/judge-many.ts';
import { judgeUntil } from '../../src/authoring/audit/runs/judge-until.ts';
import { decisiveFinding, likeliestFirst } from '../../src/authoring/audit/runs/plan.ts';
import { keyOf, readRemembered } from '../../src/authoring/audit/runs/remembered.ts';
import { scoreOf } from '../../src/authoring/audit/runs/score-of.ts';
import { FULL_POINTS, type Lab } from '../../src/course/catalogue.ts';
import { findTypeErrors } from '../../src/judging/load/type-errors.ts';
import { restyle } from './restyle.ts';
import type { Sample } from './samples.ts';

const PASS_ABOVE = 60;

/** Rewrites and judges the samples. Describes each one that breaks the law. */
export async function findOffenders(lab: Lab, samples: readonly Sample[]): Promise<string[]> {
  if (samples.length === 0) throw new Error(`No samples for ${lab.manifest.id}.`);
  const offenders: string[] = [];
  const entries: (Sample & Entry)[] = [];
  for (const sample of samples) {
    const files = restyle(lab, sample.original.files, sample.styles);
    const refusals = await findRefusals(files);
    if (refusals.length > 0) offenders.push(`${nameOf(sample)} is refused: ${refusals.join('; ')}`);
    else
      entries.push({ ...sample, ...planOf(lab, sample), bundles: await bundled(lab, nameOf(sample), files) });
  }
  for (const { outcomes, stop, ...sample } of await judgeUntil(lab, entries, {})) {
    const { points, limit } = scoreOf(lab, outcomes.values(), PASS_ABOVE);
    const report = (fault: string) =>
      offenders.push(`${nameOf(sample)} ${fault}. Failed: ${formatFailed(outcomes)}`);
    if (isCorrect(sample.original)) {
      if (points < FULL_POINTS) report(`gets ${points} points`);
    } else if (stop === undefined || limit === undefined)
      report(`is not limited as ${sample.original.class}`);
  }
  return offenders;
}

/** The errors of the structure check and the type check. */
async function findRefusals(files: readonly SourceFile[]): Promise<string[]> {
  const [{ errors }, types] = await Promise.all([inspectStructure(files), findTypeErrors(files)]);
  return [...errors, ...types].map(({ path, line, message }) => `${path}:${line} ${message}`);
}

/** As in a quick audit, a mutant starts with the check that is known to show it, and stops when it is limited. */
function planOf(lab: Lab, { original }: Sample): Pick<Entry, 'checks' | 'stopAt'> {
  if (isCorrect(original)) return { checks: lab.expected };
  return {
    checks: likeliestFirst(lab, original, new Map(), readRemembered(lab)[keyOf(original)]),
    stopAt: (check) => decisiveFinding(lab, original, check),
  };
}

function nameOf({ original, styles }: Sample): string {
  return `${keyOf(original)} with ${styles.join(' + ')}`;
}

function formatFailed(outcomes: Outcomes): string {
  const failed = [...outcomes.values()]
    .filter((outcome) => outcome.verdict !== 'pass' || hasFinding(outcome, 'wrong-step'))
    .map(
      ({ id, failure, reason }) => `${id} (${(failure?.message ?? reason ?? 'wrong step').split('\n')[0]})`,
    );
  return failed.join(', ') || 'no check';
}
