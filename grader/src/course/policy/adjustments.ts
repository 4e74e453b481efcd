import { Rational } from './rational.ts';

/** What staff can record about a student. Rows are never changed: a correction is a new row. */
const KINDS = {
  'oral-not-passed': { addsUp: true },
  points: { needsLab: true, addsUp: true },
  misconduct: {},
  'late-registration': { needsLab: true, addsUp: true, changesTerms: true },
  'lift-limit': { needsLab: true, changesTerms: true },
  approved: { needsLab: true, addsUp: true },
  'not-approved': { needsLab: true, addsUp: true },
  resit: { needsLab: true, addsUp: true, changesTerms: true },
  'carried-over': { needsLab: true, addsUp: true },
  'oral-passed': { addsUp: true },
  'oral-absent': {},
  note: { isRemark: true },
  comment: { isRemark: true },
  marks: { isRemark: true },
  revoke: {},
} as const satisfies Record<string, KindTraits>;

interface KindTraits {
  readonly needsLab?: true;
  /** A second row counts too, so even equal rows of two assistants conflict. */
  readonly addsUp?: true;
  /** It can change which submission is worth most, so it outdates a choice that was offered before. */
  readonly changesTerms?: true;
  /** It never changes a grade, and decides no case. */
  readonly isRemark?: true;
}

export type AdjustmentKind = keyof typeof KINDS;

export const ADJUSTMENT_KINDS = Object.keys(KINDS) as readonly AdjustmentKind[];

/** A text that is no kind has none. */
export function traitsOfKind(kind: string | undefined): KindTraits {
  return Object.entries<KindTraits>(KINDS).find(([name]) => name === kind)?.[1] ?? {};
}

export interface AnsweredRequest {
  readonly issue: number;
  /** Keeps apart the issues of a student's old and new group. */
  readonly checksum: string;
  /** The answer is meant for one member, even if the others leave the group later. */
  readonly isPersonal: boolean;
}

/** A row of `adjustments.csv`. */
export interface Adjustment {
  readonly id: string;
  readonly login: string;
  /** Undefined if the row applies to all labs. */
  readonly lab: string | undefined;
  readonly kind: AdjustmentKind;
  /**
   * - `points`: added to the lab's score, from -100 to 100.
   * - `misconduct`: the lab's new score, or empty while the case is open. An open case blocks all releases to the student.
   *   The score holds for all attempts but the resits that are opened after it.
   * - `late-registration`: late days that are not charged, because the student registered late.
   * - `lift-limit`: the commit whose safety limit is lifted, or empty for all submissions of the lab.
   * - `approved`, `not-approved`: the commit that was shown in this attempt, or empty.
   * - `resit`: the local time at which a new attempt ends, and its cap and start if it has them, as `parseResit` reads them.
   * - `carried-over`: the lab's score in an earlier term. Submissions don't count then.
   * - `revoke`: the id of the row to revoke.
   * - `oral-passed`, `oral-not-passed`, `oral-absent`: the commits that were examined, or empty. The reason is private.
   *   An absence has `final` instead if the student gets no further exam.
   * - `note`, `comment`: empty. The reason is a private note or a comment for the student, on the attempt before it.
   * - `marks`: the questions of the attempt before it, as JSON.
   */
  readonly value: string;
  readonly reason: string;
  readonly by: string;
  readonly at: string;
  /** For points: the regrade request that they answer. Undefined if the row doesn't say. */
  readonly request?: AnsweredRequest | 'none' | undefined;
  /** For points: the name of the result that counted when they were given. */
  readonly result?: string | undefined;
  /** For a row that was imported from the marking sheet: the lab of its packet. */
  readonly sheet?: string | undefined;
  /** File and row. */
  readonly source: string;
}

/** The rows that are not revoked. A row that revokes another can itself be revoked. Rows must not revoke in a circle. */
export function notRevoked(rows: readonly Adjustment[]): readonly Adjustment[] {
  const revokers = new Map<string, Adjustment[]>();
  for (const row of rows) {
    if (row.kind === 'revoke') revokers.set(row.value, [...(revokers.get(row.value) ?? []), row]);
  }
  const isInForce = (row: Adjustment): boolean => !(revokers.get(row.id) ?? []).some(isInForce);
  return rows.filter((row) => row.kind !== 'revoke' && isInForce(row));
}

/** The rows that are neither revoked, nor a failed oral exam that was passed later. `rows` must be in recorded order. */
export function inForce(rows: readonly Adjustment[]): readonly Adjustment[] {
  const repeats = (failed: Adjustment, { kind, login, lab }: Adjustment): boolean =>
    kind === 'oral-passed' && login === failed.login && (lab === undefined || lab === (failed.lab ?? lab));
  const valid = notRevoked(rows);
  return valid.filter(
    (row, index) =>
      row.kind !== 'oral-not-passed' || !valid.slice(index).some((later) => repeats(row, later)),
  );
}

/** Other absences leave a required oral exam open. */
export function isFinalAbsence({ kind, value }: Pick<Adjustment, 'kind' | 'value'>): boolean {
  return kind === 'oral-absent' && value.toLowerCase() === 'final';
}

/** The combined adjustments to one lab of one student. */
export interface LabAdjustment {
  /** Added to the score. */
  readonly points: Rational;
  /** Replaces the score. */
  readonly setTo: Rational | undefined;
  /** The score is that of an earlier term. */
  readonly isCarried: boolean;
  /** Late days that are not charged. */
  readonly forgivenDays: number;
  readonly oralNotPassed: boolean;
  /** A misconduct case is open, so nothing can be released. */
  readonly held: boolean;
  readonly rows: readonly Adjustment[];
}

/** Combines the rows about `lab`. `rows` must be in force. */
export function labAdjustment(rows: readonly Adjustment[], lab: string): LabAdjustment {
  const own = rows.filter((row) => row.lab === lab);
  return own.length === 0 ? UNADJUSTED : combined(own);
}

const UNADJUSTED = combined([]);

function combined(own: readonly Adjustment[]): LabAdjustment {
  const valuesOf = (kind: AdjustmentKind) => own.filter((row) => row.kind === kind).map(({ value }) => value);
  const misconduct = valuesOf('misconduct');
  const carried = valuesOf('carried-over').slice(-1);
  const [setTo, ...others] = [...misconduct, ...carried].filter((value) => value !== '').map(Rational.parse);
  return {
    points: Rational.sum(valuesOf('points').map(Rational.parse)),
    setTo: setTo === undefined ? undefined : others.reduce(Rational.min, setTo),
    isCarried: carried.length > 0,
    forgivenDays: valuesOf('late-registration').reduce((sum, value) => sum + Number(value), 0),
    oralNotPassed: valuesOf('oral-not-passed').length > 0,
    held: misconduct.includes(''),
    rows: own,
  };
}

/** Whether a row fixes a score because of misconduct. */
export function isSanction({ kind, value }: Pick<Adjustment, 'kind' | 'value'>): boolean {
  return kind === 'misconduct' && value !== '';
}

/** The adjustments to the work of one attempt. A resit is free of the sanctions that were recorded before its row. */
export function adjustmentIn(
  all: LabAdjustment,
  resit: { readonly row: Adjustment } | undefined,
): LabAdjustment {
  if (resit === undefined || all.setTo === undefined) return all;
  const opened = all.rows.findIndex(({ id }) => id === resit.row.id);
  return { ...all, setTo: combined(all.rows.filter((row, i) => i > opened || !isSanction(row))).setTo };
}

/** The adjustments to the last attempt. They decide what further work can earn. */
export function lastAdjustment({ adjustment }: { readonly adjustment: LabAdjustment }): LabAdjustment {
  const row = adjustment.rows.findLast(({ kind }) => kind === 'resit');
  return adjustmentIn(adjustment, row && { row });
}

/** A lab's score after adjustments, from 0 to 100. */
export function adjustedScore(points: Rational, { setTo, points: added }: LabAdjustment): Rational {
  const full = Rational.of(100);
  return Rational.max(Rational.ZERO, Rational.min(full, setTo ?? points.plus(added)));
}
