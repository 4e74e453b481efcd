/** What a release would change, as `deadline` shows it before it asks. */

import { hashJson } from '../../../course/checks-hash.ts';
import { localTime } from '../../../course/policy/dates.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { isLostToDays } from '../../../course/policy/what-if/repairs.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Book,
  forLogin,
  formatScore,
  type ReleasedScore,
  readiness,
  type StudentLabEntry,
  type Term,
  unreleased,
} from '../../../term/gradebook/gradebook.ts';

export interface Changes {
  /** The labs that have any. */
  readonly labs: readonly string[];
  readonly count: number;
  readonly rows: readonly (readonly string[])[];
  /** Differs if anything else would be released. */
  readonly key: string;
}

export function changesIn(term: Term, ids: readonly string[]): Changes {
  const labs = term.labs
    .filter(({ id }) => ids.includes(id))
    .map((lab) => ({ lab, own: unreleased(term, lab.id) }))
    .filter(({ own }) => own.length > 0);
  const all = labs.flatMap(({ own }) => own);
  return {
    labs: labs.map(({ lab }) => lab.id),
    count: all.length,
    rows: labs.flatMap(({ lab, own }) =>
      lab.release === undefined
        ? [firstRelease(term, lab.id, own), ...own.flatMap((one) => lostRow(term.book, one))]
        : own.map((one) => rowOf(term.book, one)),
    ),
    key: hashJson(all.map(({ login, score, graded }) => [login, score.current, graded?.digest])),
  };
}

function firstRelease(term: Term, lab: string, own: readonly StudentLabEntry[]): string[] {
  const { heldBack } = readiness(term, lab);
  const passCount = own.filter(({ assessment }) => assessment.line.passed).length;
  return [
    formatCount(own.length, 'student'),
    labName(lab),
    `first release: ${passCount} with enough points${heldBack === 0 ? '' : `; ${heldBack} more held back`}`,
  ];
}

const LOST = 'fails the labs because of late days';

function lostRow({ course }: Book, { login, work, grades, score }: StudentLabEntry): string[][] {
  return isLostToDays(course, grades.grade)
    ? [[login, labName(work.lab), `${formatScore(score.current)}; ${LOST}`]]
    : [];
}

function rowOf(
  { course }: Book,
  {
    login,
    grades,
    graded,
    release,
    assessment: {
      lab,
      counted: { submission },
    },
    score: { released, current },
  }: StudentLabEntry,
): string[] {
  const hasPassed = ({ verdict }: ReleasedScore): boolean => verdict === 'passed';
  const turn =
    released?.verdict && current.verdict && hasPassed(released) !== hasPassed(current)
      ? `, now ${hasPassed(current) ? '' : 'not '}passed`
      : '';
  const lost = isLostToDays(course, grades.grade) ? `${hasPassed(current) ? ', but' : ';'} ${LOST}` : '';
  const isSameResult = forLogin(release?.results, login) === graded?.digest;
  const work =
    submission?.at === undefined || isSameResult
      ? ''
      : ` (work of ${localTime(submission.at, course.timeZone)})`;
  return [
    login,
    labName(lab),
    `${released ? formatScore(released) : 'held back'} → ${formatScore(current)}${turn}${lost}${work}`,
  ];
}
