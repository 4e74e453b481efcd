import type { Course } from '../../course/policy/course.ts';
import type { StudentLabEntry } from '../gradebook/term.ts';

interface DaysColumn {
  readonly title: string;
  readonly numeric: true;
  readonly cell: (lab: Pick<StudentLabEntry, 'assessment'>) => number;
}

/** The columns with the late days of a student's lab. */
export function slipColumns({ slipDays }: Course): DaysColumn[] {
  const column = (title: string, cell: DaysColumn['cell']): DaysColumn => ({ title, numeric: true, cell });
  const hasFreeDays = slipDays.free > 0;
  return [
    column('Days late', ({ assessment }) => assessment.daysLate),
    ...(hasFreeDays ? [column('Free', ({ assessment }) => assessment.line.ledger.free)] : []),
    column(hasFreeDays ? 'Extra' : 'Charged', ({ assessment }) => assessment.line.ledger.extra),
  ];
}
