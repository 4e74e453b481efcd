/** Rules about how a submission was graded. */

import { forStudent } from '../../../../judging/result/audience.ts';
import { wasJudged } from '../../../../judging/result/final.ts';
import { withPlace } from '../../../../judging/result/problem-text.ts';
import { OTHER_WORK } from '../../../../submissions/overlay.ts';
import type { Book } from '../../facts/book/book.ts';
import { whyOutdated } from '../../grades/age/results.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import { enterCopy } from '../remedy.ts';

/** Grading again settles these. */
export function unreliableResult({ graded }: StudentLab, book: Book): Found[] {
  if (graded === undefined) return [];
  const { result, grading, key: subject } = graded;
  const found = [
    ...(result.provisional ? ['the score is not final: some checks are inconclusive'] : []),
    ...(result.scope === 'all' ? [] : ['hidden checks were not run']),
    ...(grading.sandbox === 'none' ? ['graded without the jail'] : []),
    ...result.unofficial.map((reason) => `unofficial score: ${reason}`),
  ].map((text): Found => ({ kind: 'unofficial', subject, text, remedies: [{ type: 'grade' }] }));
  const text = whyOutdated(book, graded);
  if (text !== undefined)
    found.push({ kind: 'other-conditions', subject, text, remedies: [{ type: 'grade-lab' }] });
  return found;
}

/** Work that may exist, but was not graded. */
export function overlookedWork({ graded }: StudentLab): Found[] {
  if (graded === undefined || graded.result.points === graded.result.of) return [];
  const { result, key } = graded;
  const remedies = [enterCopy('Grade a corrected copy', graded.grading.submittedAt)];
  const missing = result.problems
    .filter(({ kind, line }) => kind === 'missing' && line === 0)
    .map(({ path }) => path);
  const texts = [
    ...result.flags.filter((flag) => flag.startsWith(OTHER_WORK)),
    ...(missing.length === 0
      ? []
      : [`missing, unless under another name or in an archive: ${missing.join(', ')}`]),
  ];
  return texts.length === 0
    ? []
    : [{ kind: 'overlooked-work', subject: key, text: texts.join('; '), remedies }];
}

export function resultNotes({ graded }: StudentLab): Found[] {
  if (graded === undefined) return [];
  const { result } = graded;
  const effect = wasJudged(result) ? 'an error blocks checks' : 'not graded';
  return [
    ...result.checks
      .filter(({ cause }) => cause === 'search')
      .map(
        ({ id, title, reason }): Found => ({
          kind: 'no-verdict',
          subject: id,
          text: `no points for “${title}”, which is inconclusive: ${reason}`,
        }),
      ),
    ...result.problems.map(
      ({ path, line, message }): Found => ({
        kind: 'code-error',
        subject: `${path}:${line}`,
        text: `${effect}: ${withPlace({ path, line, message })}`,
      }),
    ),
    ...result.flags.map(
      (text): Found => ({
        kind: 'grading-note',
        text,
        isSecret: !forStudent(result).flags.includes(text),
      }),
    ),
  ];
}
