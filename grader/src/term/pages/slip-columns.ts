import type { Course } from '../../course/policy/course.ts';
import type { StudentLabEntry } from '../gradebook/term.ts';

interface DaysColumn {
  readonly title: string;
  readonly numeric: true;
  readonly cell: (lab: Pick<StudentLabEntry, 'standing'>) => number;
}

/** The columns with the late days of a student's lab. */
export function slipColumns({ slipDays }: Course): DaysColumn[] {
  const column = (title: string, cell: DaysColumn['cell']): DaysColumn => ({ title, numeric: true, cell });
  const hasFreeDays = slipDays.free > 0;
  return [
    column('Days late', ({ standing }) => standing.daysLate),
    ...(hasFreeDays ? [column('Free', ({ standing }) => standing.line.ledger.free)] : []),
    column(hasFreeDays ? 'Extra' : 'Charged', ({ standing }) => standing.line.ledger.extra),
  ];
}
