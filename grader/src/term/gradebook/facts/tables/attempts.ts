/** Oral exams and approvals. An attempt is a row of `adjustments.csv`, with further rows for its texts and marks. */
import * as z from 'zod';
import {
  type Adjustment,
  type AdjustmentKind,
  inForce,
  isFinalAbsence,
  notRevoked,
} from '../../../../course/policy/adjustments.ts';
import { parseValidJson } from '../../../../files/json.ts';

export const MARKS = ['right', 'partly', 'wrong'] as const;
/** The student's last repair of a bug, and what came of it. */
export const JudgedRepair = z.object({
  line: z.string(),
  verdict: z.string(),
  isRight: z.boolean().optional(),
});
/** Each question's topic, how it was answered, the hints that were given, and the repair. */
const Marks = z
  .array(
    z.tuple([
      z.string(),
      z.enum([...MARKS, 'open']),
      z.array(z.string()).readonly().optional(),
      JudgedRepair.optional(),
    ]),
  )
  .readonly();
export type Marks = z.infer<typeof Marks>;

export const ORAL_KINDS = {
  passed: 'oral-passed',
  failed: 'oral-not-passed',
  absent: 'oral-absent',
} as const;
export type OralResult = keyof typeof ORAL_KINDS;
const OUTCOMES: Partial<Record<AdjustmentKind, OralResult>> = {
  ...{ 'oral-passed': 'passed', 'oral-not-passed': 'failed', 'oral-absent': 'absent' },
  ...{ approved: 'passed', 'not-approved': 'failed' },
};

const DETAILS: readonly AdjustmentKind[] = ['note', 'comment', 'marks'];

export interface Attempt extends Pick<Adjustment, 'id' | 'login' | 'lab' | 'by' | 'at'> {
  readonly isOral: boolean;
  readonly outcome: OralResult;
  readonly commits: string;
  readonly marks: Marks;
  /** Only for staff. */
  readonly note: string;
  /** For the student. */
  readonly comment: string;
}

type NewRow = Omit<Adjustment, 'id' | 'source'>;

export function parseMarks(text: string): Marks | undefined {
  return parseValidJson(text, Marks);
}

/** The attempts that are not revoked, in order. */
export function attemptsIn(adjustments: readonly Adjustment[]): Attempt[] {
  return notRevoked(adjustments).flatMap((row, _, rows): Attempt[] => {
    const { kind, value, reason, id, login, lab, by, at } = row;
    const outcome = OUTCOMES[kind];
    if (outcome === undefined) return [];
    const isOral = kind.startsWith('oral-');
    const details = detailsOf(row, rows);
    const attached = (wanted: AdjustmentKind): Adjustment | undefined =>
      details.find((one) => one.kind === wanted);
    const [note = '', comment = ''] = isOral
      ? [reason, attached('comment')?.reason]
      : [attached('note')?.reason, reason];
    return [
      {
        id,
        login,
        lab,
        by,
        at,
        isOral,
        outcome,
        commits: isFinalAbsence(row) ? '' : value,
        marks: parseMarks(attached('marks')?.value ?? '') ?? [],
        note,
        comment,
      },
    ];
  });
}

/** The rows that were recorded together with an attempt. If several attempts were, each has those that follow it by id. */
function detailsOf(attempt: Adjustment, rows: readonly Adjustment[]): readonly Adjustment[] {
  const together = rows.filter(
    (row) => row.login === attempt.login && row.lab === attempt.lab && row.at === attempt.at,
  );
  if (together.every((row) => row === attempt || !(row.kind in OUTCOMES))) return together;
  const own = together.filter(({ by }) => by === attempt.by);
  const next = own.slice(own.indexOf(attempt) + 1);
  const end = next.findIndex((row) => row.kind in OUTCOMES);
  return end < 0 ? next : next.slice(0, end);
}

/** The other rows of the decision that `row` records: the texts and marks of an attempt, or the revocations of those. */
export function restOfDecision(row: Adjustment, rows: readonly Adjustment[]): readonly Adjustment[] {
  if (row.kind in OUTCOMES) return detailsOf(row, rows).filter(({ kind }) => DETAILS.includes(kind));
  const target = row.kind === 'revoke' ? rows.find(({ id }) => id === row.value) : undefined;
  const ids = target === undefined ? [] : restOfDecision(target, rows).map(({ id }) => id);
  return rows.filter(({ kind, value, at }) => kind === 'revoke' && at === row.at && ids.includes(value));
}

/** The oral exam that decides, among one student's rows in recorded order: a failure that stands, a pass, or else an absence. */
export function decisiveExam(rows: readonly Adjustment[]): Attempt | undefined {
  const standing = new Set(inForce(rows).map(({ id }) => id));
  const exams = attemptsIn(rows).filter(({ id, isOral }) => isOral && standing.has(id));
  const last = (wanted: OralResult): Attempt | undefined =>
    exams.findLast(({ outcome }) => outcome === wanted);
  return last('failed') ?? last('passed') ?? last('absent');
}

/** The rows of an oral exam. */
export function rowsOfExam({
  outcome,
  commits,
  marks,
  note,
  comment,
  ...common
}: Omit<Attempt, 'id' | 'isOral'>): NewRow[] {
  return [
    { ...common, kind: ORAL_KINDS[outcome], value: commits, reason: note || 'No note' },
    ...(comment === '' ? [] : [{ ...common, kind: 'comment', value: '', reason: comment } as const]),
    ...(marks.length === 0
      ? []
      : [{ ...common, kind: 'marks', value: JSON.stringify(marks), reason: 'Oral exam' } as const]),
  ];
}
