/** Two decisions on one case conflict, unless the author of one saw the other. `decisions/remedies/basis.ts` prevents that within one folder. */

import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { traitsOfKind } from '../../../../course/policy/adjustments.ts';
import { areOrderedByTime, byId, idNumber } from '../../../../course/policy/recorded-order.ts';
import { isCounting, isRival } from '../records/decided.ts';
import { isAttempt, isImported } from '../tables/adjustment-rows.ts';
import { knewByTurn } from '../upgrade/adjustment-ids.ts';
import type { Book } from './book.ts';
import { isAboutTerm, overlap } from './case-names.ts';
import type { Decision, Decisions } from './decisions.ts';

/** Decisions about one student of which it is unknown which one was meant to stand. */
export interface Conflict {
  readonly decisions: readonly [Decision, Decision];
  /**
   * `unaware`: the authors didn't know of each other. `overruled`: likewise, and only the first counts. `unordered`: the rows contradict
   * each other, and neither is the later one.
   */
  readonly cause: 'unaware' | 'overruled' | 'unordered';
  /** The verdict that depends on it, if any. */
  readonly verdict: 'oral' | 'approval' | undefined;
}

/** The conflicts that affect a lab, including those of decisions about all labs. */
export function conflictsOf(book: Book, login: string, lab: string): Conflict[] {
  const { decisions } = book;
  const ofLab = decisions.of(login).filter((one) => (one.lab ?? lab) === lab);
  // Another decision about the same old name can give it to another student.
  const ofNames = decisions
    .on(ofLab.flatMap(({ cases }) => cases.filter(isAboutTerm)))
    .filter(({ lab }) => !lab);
  const own = [...new Set([...ofLab, ...ofNames])].filter(({ state }) => state !== 'revoked');
  if (own.length < 2) return [];
  // The decision that replaces another stands for the revocation of that one.
  const standing = own
    .filter(({ state, revokes, partOf }) => state === 'in force' && !(revokes !== undefined && partOf))
    .sort(inOrder);
  const open = standing.flatMap((one, index): Conflict[] => {
    const earlier = standing.slice(0, index);
    const missed = earlier.find((other) => areUnaware(decisions, other, one));
    const other = missed ?? earlier.find((before) => areUnordered(book, before, one));
    if (other === undefined) return [];
    const cause = missed === undefined ? 'unordered' : 'unaware';
    return [{ decisions: [other, one], cause, verdict: verdictOf(other.adjustment, one.adjustment) }];
  });
  const overruled = own.flatMap((one): Conflict[] => {
    if (one.state !== 'overruled') return [];
    const winner = own.find((other) => isCounting(other) && isRival(other, one));
    return winner === undefined || winner.value === one.value
      ? []
      : [{ decisions: [winner, one], cause: 'overruled', verdict: undefined }];
  });
  return [...open, ...overruled];
}

/** The same in each copy of the folder, whoever merged. */
function inOrder(a: Decision, b: Decision): number {
  if (a.adjustment && b.adjustment) return byId(a.adjustment, b.adjustment);
  return Number(!a.adjustment) - Number(!b.adjustment) || (`${a.at} ${a.id}` < `${b.at} ${b.id}` ? -1 : 1);
}

function areUnaware(decisions: Decisions, a: Decision, b: Decision): boolean {
  if (a.saw(b) || b.saw(a)) return false;
  if (!overlap(a.cases, b.cases)) return overlap(a.cases, b.settles) || overlap(a.settles, b.cases);
  return !agree(a, b) && affects(decisions, a, b) && affects(decisions, b, a);
}

/** False for the revocation of a record that the author of `other` never saw, which leaves things as that author found them. */
function affects(decisions: Decisions, { revokes }: Decision, other: Decision): boolean {
  const target = decisions.withId(revokes);
  return target === undefined || other.saw(target);
}

function agree(a: Decision, b: Decision): boolean {
  if (a.revokes !== undefined || b.revokes !== undefined)
    return (
      a.revokes === b.revokes || (a.revokes !== undefined && b.revokes !== undefined && a.value === b.value)
    );
  const kind = a.adjustment?.kind;
  if (traitsOfKind(kind).addsUp)
    return (a.lab === undefined || b.lab === undefined) && kind === b.adjustment?.kind;
  return a.table === b.table && a.value === b.value;
}

/** Whether the order of two adjustments decides a result, and neither their times nor their authors tell it. */
function areUnordered({ course, recordOf }: Book, earlier: Decision, later: Decision): boolean {
  const [a, b] = [earlier.adjustment, later.adjustment];
  if (a === undefined || b === undefined || !contradicts(a, b) || areOrderedByTime(a, b, course.timeZone))
    return false;
  // Whoever imports a sheet didn't decide its rows.
  const knew = later.key
    ? !isImported(b) && later.saw(earlier)
    : knewByTurn(b, a, recordOf(b.login).adjustments);
  return !knew && !(a.by === b.by && isImported(a) === isImported(b) && idNumber(a) !== idNumber(b));
}

function contradicts(a: Adjustment, b: Adjustment): boolean {
  if (a.kind === 'carried-over') return b.kind === a.kind && Number(a.value) !== Number(b.value);
  return a.kind !== b.kind && ([a, b].every(isExam) || [a, b].every(({ kind }) => isAttempt(kind)));
}

function verdictOf(a: Adjustment | undefined, b: Adjustment | undefined): Conflict['verdict'] {
  if (a === undefined || b === undefined) return undefined;
  if (isAttempt(b.kind)) return 'approval';
  return isExam(b) && contradicts(a, b) ? 'oral' : undefined;
}

function isExam({ kind }: Adjustment): boolean {
  return kind === 'oral-passed' || kind === 'oral-not-passed';
}
