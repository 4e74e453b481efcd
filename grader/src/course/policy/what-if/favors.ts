/** A favor never lowers what a submission is worth. But it can make another submission count, which may be worse or use slip days. */
import { type Adjustment, notRevoked } from '../adjustments.ts';
import type { DatedCourse } from '../course.ts';
import type { StudentRecord } from '../grades/assessment.ts';
import { withoutExtension } from './edits.ts';

/** An extension, a resit, added points, forgiven days or a lifted limit. */
export interface Favor {
  /** The same for this favor wherever its row is in the file. */
  readonly name: string;
  readonly without: StudentRecord;
}

/** The favors that can change which submission counts. */
export function decisiveFavors(course: DatedCourse, record: StudentRecord): Favor[] {
  const { extensions, adjustments } = record;
  const isRanked = course.counts === 'best' || adjustments.some(({ kind }) => kind === 'resit');
  const doDaysDecide = isRanked || course.slipDays.maxLateDays !== undefined;
  const isDecisive = ({ kind, value }: Adjustment): boolean =>
    kind === 'resit' ||
    (kind === 'late-registration' && doDaysDecide) ||
    (isRanked && (kind === 'lift-limit' || (kind === 'points' && Number(value) > 0)));
  return [
    ...extensions
      .filter(({ until }) => doDaysDecide || until > course.lastDay)
      .map(({ lab, until }) => ({ name: `${lab} ${until}`, without: withoutExtension(record, lab, until) })),
    ...notRevoked(adjustments)
      .filter(isDecisive)
      .map(({ id }) => ({
        name: id,
        without: { ...record, adjustments: adjustments.filter((one) => one.id !== id) },
      })),
  ];
}
