import { FULL_POINTS } from '../../course/catalogue.ts';
import { type LabStanding, standingOf } from '../../course/policy/standing.ts';
import type { Submission } from '../../course/policy/submissions.ts';
import type { Graded } from './results.ts';
import type { CountedLab } from './review.ts';
import type { Records } from './score.ts';

/**
 * Where the best submission counts, the grade also depends on the results that lost. Returns the doubts about those that would win
 * with full points.
 */
export function rivalBlockers(
  book: Records,
  login: string,
  { standing, work }: CountedLab,
  doubtsAbout: (graded: Graded | undefined) => readonly string[],
): string[] {
  const { submission, because, tooLate } = standing.counted;
  if (book.course.counts !== 'best' || because === 'chosen' || submission === undefined) return [];
  return standing.submissions.flatMap((rival) => {
    if (rival === submission || rival.at === undefined) return [];
    const subject = `commit ${rival.first.commit.slice(0, 12)} may be the best`;
    if (!rival.trusted && rival.points > submission.points)
      return [
        `${subject}: its time is only the date of the commit; enter the time in submissions.csv with timeSource "staff"`,
      ];
    const doubts = tooLate.includes(rival) ? [] : doubtsAbout(work?.resultOf(rival));
    if (doubts.length === 0 || !couldWin(book, login, standing, rival)) return [];
    return doubts.map((doubt) => `${subject}: ${doubt}`);
  });
}

function couldWin(
  { course, recordOf }: Records,
  login: string,
  own: LabStanding,
  rival: Submission,
): boolean {
  const record = recordOf(login);
  const points = FULL_POINTS;
  const perfect: Submission = { ...rival, points, first: { ...rival.first, points, limit: undefined } };
  const submissions = own.submissions.map((one) => (one === rival ? perfect : one));
  const work = new Map(record.work).set(own.lab, { submissions, choice: undefined });
  return standingOf(course, { ...record, work }).labs.some(({ counted }) => counted.submission === perfect);
}
