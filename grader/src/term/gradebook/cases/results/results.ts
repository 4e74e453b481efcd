/** Rules about how a submission was graded. */

import { isChosen } from '../../../../course/policy/grades/choice.ts';
import { forStudent } from '../../../../judging/result/audience.ts';
import { wasJudged } from '../../../../judging/result/final.ts';
import { withPlace } from '../../../../judging/result/problem-text.ts';
import { OTHER_WORK, SKIPPED, shownPath } from '../../../../submissions/overlay.ts';
import type { Book } from '../../facts/book/book.ts';
import { type Graded, unreadableReason } from '../../facts/results/results.ts';
import { isResultOfRow, type SubmissionRow } from '../../facts/tables/submissions.ts';
import { noteOfRow } from '../../grades/age/downloads.ts';
import { whyOutdated } from '../../grades/age/results.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import { enterCopy, enterWork, type Remedy } from '../remedy.ts';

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
export function overlookedWork(one: StudentLab, book: Book): Found[] {
  const { work, graded } = one;
  if (graded === undefined || graded.result.points === graded.result.of || unreadableReason(graded))
    return [];
  // A later upload can have the same graded files, and a new version beside them.
  const { commits = [] } = work.submissions.find((own) => work.resultOf(own) === graded) ?? {};
  const later = work.graded.filter(
    ({ key, grading }) => key !== graded.key && grading.commit === undefined && commits.includes(key),
  );
  const found = [graded, ...later].flatMap((own) => overlookedIn(own, one, book));
  return found.filter(({ text }, index) => found.findIndex((other) => other.text === text) === index);
}

function overlookedIn(graded: Graded, { work, assessment }: StudentLab, book: Book): Found[] {
  const { result, key } = graded;
  const row = work.pushes.find((one) => isResultOfRow(one, graded));
  const { versions = [] } = result.submission;
  const isKept = isChosen(assessment.choice, assessment.counted.submission);
  const problem = row && !isKept ? noteOfRow(book, row)?.problem : undefined;
  const missing = result.problems
    .filter(({ kind, line }) => kind === 'missing' && line === 0)
    .map(({ path }) => path);
  const skipped = result.flags.filter((flag) => flag.startsWith(`${SKIPPED}:`));
  const texts = [
    ...(versions.length === 0
      ? result.flags.filter((flag) => flag.startsWith(OTHER_WORK))
      : [`there is another version of the graded files: ${versions.map(shownPath).join(', ')}`]),
    ...(problem === undefined ? [] : [`the upload is incomplete: ${problem}`]),
    ...(missing.length === 0
      ? []
      : [`missing, unless under another name: ${missing.join(', ')}`, ...skipped]),
  ];
  if (texts.length === 0) return [];
  return [
    { kind: 'overlooked-work', subject: key, text: texts.join('; '), remedies: versionRemedies(graded, row) },
  ];
}

/** A folder can be graded as it is. Single files need a copy in which they have the right names. */
export function versionRemedies({ result, grading }: Graded, row: SubmissionRow | undefined): Remedy[] {
  const { versions = [] } = result.submission;
  const at = row?.submittedAt ?? grading.submittedAt;
  const folders = versions.filter((one) => one.endsWith('/'));
  const files = versions
    .filter((one) => !folders.includes(one))
    .map((one) => shownPath(one) || 'the top folder');
  const label = files.length === 0 ? 'Grade a corrected copy' : `Grade a copy that uses ${files.join(', ')}`;
  return [
    ...folders.map((one) =>
      enterWork(`${grading.folder}/${one.slice(0, -1)}`, '', at, `Grade ${shownPath(one)}`),
    ),
    ...(files.length > 0 || folders.length === 0 ? [enterCopy(label, at)] : []),
  ];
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
