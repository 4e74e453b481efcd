import type { Course } from '../../course/policy/course.ts';
import type { StudentLabEntry } from '../gradebook/gradebook.ts';

type Lab = Pick<StudentLabEntry, 'assessment'>;

interface DaysColumn {
  readonly title: string;
  readonly numeric: true;
  readonly cell: (lab: Lab) => number;
}

/** The columns with the late days of the rows `labs`. The first is the sum of the others. */
export function slipColumns({ slipDays }: Course, labs: readonly Lab[]): DaysColumn[] {
  const column = (title: string, cell: DaysColumn['cell']): DaysColumn => ({ title, numeric: true, cell });
  const hasFreeDays = slipDays.free > 0;
  return [
    column('Days late', ({ assessment }) => assessment.daysLate),
    ...(labs.some((lab) => waivedDays(lab) > 0) ? [column('Waived', waivedDays)] : []),
    ...(hasFreeDays ? [column('Free', ({ assessment }) => assessment.line.ledger.free)] : []),
    column(hasFreeDays ? 'Extra' : 'Charged', ({ assessment }) => assessment.line.ledger.extra),
  ];
}

/** The name of a student's total of the last column. */
export function extraDaysTitle({ slipDays }: Course): string {
  return slipDays.free === 0 ? 'Late days charged' : 'Extra days';
}

/** Late days aren't charged in a practice lab, with an exemption, or as far as a late registration covers them. */
function waivedDays({ assessment: { daysLate, line } }: Lab): number {
  return daysLate - line.ledger.days;
}
