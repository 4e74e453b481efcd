import type { ComponentChildren, JSX } from 'preact';
import { freeDaysLeft } from '../../course/policy/grades/grades.ts';
import { isPractice } from '../../course/policy/grades/lab-grade.ts';
import { type Book, formatOpenLabPart, type StudentEntry } from '../gradebook/gradebook.ts';
import { extraDaysTitle } from './slip-columns.ts';
import { formatFinal, Passed } from './verdicts.tsx';

export interface StudentProps {
  readonly book: Book;
  readonly entry: StudentEntry;
}

/** A student's grades and late days, and whether they are released. */
export function Standing({ book, entry: { grades, labs } }: StudentProps): JSX.Element {
  const { course } = book;
  const { free } = course.slipDays;
  return (
    <>
      <dl class="facts">
        {fact('Lab grade', grades.grade.grade?.toFixed2() ?? 'none')}
        {fact(
          'Lab part',
          grades.labPartPassed === undefined ? (
            <span class="soft">{formatOpenLabPart(course, grades)}</span>
          ) : (
            <Passed passed={grades.labPartPassed} />
          ),
        )}
        {free !== 0 && fact('Slip days left', freeDaysLeft(course, grades))}
        {fact(extraDaysTitle(course), grades.grade.extraDays)}
        {fact(
          'Final grade',
          grades.finalPassed === undefined ? (
            '–'
          ) : (
            <>
              {formatFinal(grades)}{' '}
              <small>
                <Passed passed={grades.finalPassed} />
              </small>
            </>
          ),
        )}
      </dl>
      <p class="soft">
        {grades.held ? 'Held back because of an open misconduct case. ' : ''}
        {labs.every(({ score }) => score.status === 'released')
          ? 'All labs are released.'
          : labs.every(
                ({ score, assessment }) => score.status === 'released' || isPractice(course, assessment.lab),
              )
            ? 'All labs that count are released.'
            : 'The lab grade is not final until all labs are released.'}
      </p>
    </>
  );
}

function fact(name: string, value: ComponentChildren): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}
