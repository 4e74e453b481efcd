/** The step that turns outcomes into a result. The rules for points are in `../points/`. */

import { sha256 } from 'harness/core';
import { nodeVersion } from '#host';
import type { Lab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { passTermsOf } from '../../course/policy/pass-mark.ts';
import { TOOL } from '../../course/tool.ts';
import type { StudentFiles } from '../../submissions/student-files.ts';
import type { Extra } from '../judge/extra-runs.ts';
import type { Judged } from '../judge/runs.ts';
import type { Code } from '../load/load.ts';
import { reportOutcome } from '../load/locate.ts';
import type { Warnings } from '../load/warnings.ts';
import type { ScorePlan } from '../plan/plan.ts';
import { score, withRequirements } from '../points/score.ts';
import { Result } from '../result/schema.ts';
import { latenessNow } from './lateness-now.ts';

/** A submission with all that loading and judging found out about it. */
export interface Examined {
  readonly lab: Lab;
  readonly course: Course;
  readonly submission: StudentFiles;
  readonly code: Code;
  readonly judged: Judged;
  readonly warnings: Warnings;
}

export function scoreSubmission(examined: Examined, plan: ScorePlan): Result {
  const { lab, course, submission, code, judged } = examined;
  const { warnings, flags } = examined.warnings;
  const { checks, seed, safetyLimit, only, unofficial } = plan;
  const mark = passTermsOf(course, lab.manifest.id);
  const outcomes = judged.outcomes.map((outcome) => reportOutcome(outcome, code.locate));
  const scored = score(lab, checks, { outcomes, declared: judged.declared }, { ...mark, safetyLimit, seed });
  return Result.parse({
    schema: 'lab-result/1',
    tool: { ...TOOL, node: nodeVersion },
    lab: { id: lab.manifest.id, title: lab.manifest.title, hash: lab.hash },
    submission: {
      folder: submission.folder,
      files: submission.files.map(({ path, text }) => ({ path, sha256: sha256(text) })),
      outside: [...submission.outside],
    },
    seed,
    ...(only !== undefined && { only }),
    unofficial: [...unofficial],
    problems: code.problems,
    ...(warnings.length > 0 && { warnings }),
    ...mark,
    ...scored,
    flags: [...scored.flags, ...submission.flags, ...flags],
    ...latenessNow(course, lab.manifest.id),
    ...(judged.extra && { extra: extraResult(judged.extra, examined) }),
    judgeStarts: judged.starts,
  } satisfies Result);
}

function extraResult(extra: Extra, { lab, code }: Examined): NonNullable<Result['extra']> {
  return {
    seeds: extra.seeds,
    replayed: extra.replayed,
    ...(extra.searched?.length ? { searched: [...extra.searched] } : {}),
    unfinished: extra.outcomes.filter(({ outcome }) => outcome.verdict === 'inconclusive').length,
    failures: extra.outcomes.flatMap(({ outcome, saved }) => {
      const failure = outcome.verdict === 'fail' ? code.locate(outcome) : undefined;
      const title = lab.expected.find((check) => check.id === outcome.id)?.title ?? outcome.id;
      return failure === undefined
        ? []
        : [{ id: outcome.id, title, saved, failure: withRequirements(failure, [], lab) }];
    }),
  };
}
