/** What the report shows about a student, as texts that can be compared. */

import { localTime, plainTime } from '../../../course/policy/dates.ts';
import type { Resit } from '../../../course/policy/resits.ts';
import { needsAttention } from '../attention/finding.ts';
import type { Book } from '../book/book.ts';
import { gradeValues, type NamedValues } from '../scores/grade-values.ts';
import { describeScore } from '../scores/score.ts';
import type { StudentEntry, StudentLabEntry } from '../term.ts';

export type LabStanding = {
  readonly deadline: string;
  readonly resit: string | undefined;
  readonly score: string;
  readonly state: 'held back' | 'waiting' | 'open' | 'final';
};

export interface Standing {
  readonly labs: ReadonlyMap<string, LabStanding>;
  readonly grades: NamedValues;
}

export function standingOf(book: Book, { labs, grades }: StudentEntry): Standing {
  return {
    labs: new Map(labs.map((one) => [one.work.lab, labStanding(book, one)])),
    grades: gradeValues(grades),
  };
}

function labStanding(book: Book, one: StudentLabEntry): LabStanding {
  const { dueDates, resits } = one.assessment;
  return {
    deadline: plainTime(dueDates.deadline.local),
    resit: resits.map((resit) => describeResit(book, resit)).join(' and ') || undefined,
    score: describeScore(one.assessment),
    state: stateOf(one),
  };
}

function describeResit({ course }: Book, { from, until, cap }: Resit): string {
  // Its start is the last instant before it.
  const start = localTime(from.add({ milliseconds: 1 }), course.timeZone);
  return `from ${start} until ${plainTime(until)}${cap === undefined ? '' : `, for at most ${cap} points`}`;
}

function stateOf({ blockers, isFinal }: StudentLabEntry): LabStanding['state'] {
  if (blockers.some(needsAttention)) return 'held back';
  if (blockers.length > 0) return 'waiting';
  return isFinal ? 'final' : 'open';
}
