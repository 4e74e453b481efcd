/** Decisions about one student of which it is unknown which one was meant to stand. */
import { type Adjustment, notRevoked } from '../../../course/policy/adjustments.ts';
import { areOrderedByTime, byId, idNumber } from '../../../course/policy/recorded-order.ts';
import { isAttempt, isImported } from '../tables/adjustment-rows.ts';
import { NO_REQUEST, subjectOf } from './answers.ts';
import { basisOf, isSameMatter } from './basis.ts';
import type { Book } from './book.ts';

export interface Conflict {
  readonly rows: readonly [Adjustment, Adjustment];
  /** `unaware`: the authors didn't know of each other. `unordered`: the rows contradict each other, and neither is the later one. */
  readonly cause: 'unaware' | 'unordered';
  /** The verdict that depends on it, if any. */
  readonly verdict: 'oral' | 'approval' | undefined;
}

/** The conflicts that affect a lab, including those of oral exams about all labs. */
export function conflictsOf({ course, recordOf }: Book, login: string, lab: string): Conflict[] {
  const all = recordOf(login, lab)
    .adjustments.filter((row) => (row.lab ?? lab) === lab)
    .sort(byId);
  const rows = all.length < 2 ? [] : notRevoked(all);
  return rows.flatMap((row, index): Conflict[] => {
    const earlier = rows.slice(0, index);
    const missed = earlier.find(
      (one) => (row.lab !== undefined || contradicts(one, row)) && wasMissed(one, row, all),
    );
    const other =
      missed ?? earlier.find((one) => contradicts(one, row) && !areOrdered(one, row, course.timeZone));
    if (other === undefined) return [];
    const oral = isExam(row) && contradicts(other, row) ? 'oral' : undefined;
    const verdict = isAttempt(row.kind) ? 'approval' : oral;
    return [{ rows: [other, row], cause: missed === undefined ? 'unordered' : 'unaware', verdict }];
  });
}

/** Whether the author of `row` decided a matter without knowing of `earlier`. `all` is ordered by id. */
function wasMissed(earlier: Adjustment, row: Adjustment, all: readonly Adjustment[]): boolean {
  const turn = basisOf(row)?.turn;
  if (turn === undefined || !isSameMatter(earlier, row)) return false;
  const requests = [earlier, row].map((one) => subjectOf(one)?.replace(/-personal$/, '') ?? NO_REQUEST);
  if (!requests.includes(NO_REQUEST) && requests[0] !== requests[1]) return false;
  const position = all.filter((one) => isSameMatter(one, row)).indexOf(row) + 1;
  // A turn is higher than all that its author knew, and counts them.
  return turn <= (basisOf(earlier)?.turn ?? 0) || (turn < position && earlier.by !== row.by);
}

/** Whether the order of two rows decides a result. */
function contradicts(a: Adjustment, b: Adjustment): boolean {
  if (a.kind === 'carried-over') return b.kind === a.kind && Number(a.value) !== Number(b.value);
  return a.kind !== b.kind && ([a, b].every(isExam) || [a, b].every(({ kind }) => isAttempt(kind)));
}

/** By their times, by their turns, or by the numbers that one author gave them. */
function areOrdered(a: Adjustment, b: Adjustment, timeZone: string): boolean {
  if (areOrderedByTime(a, b, timeZone) || (basisOf(b) !== undefined && isSameMatter(a, b))) return true;
  return a.by === b.by && isImported(a) === isImported(b) && idNumber(a) !== idNumber(b);
}

function isExam({ kind }: Adjustment): boolean {
  return kind === 'oral-passed' || kind === 'oral-not-passed';
}
