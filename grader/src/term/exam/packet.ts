import type { Adjustment } from '../../course/policy/adjustments.ts';
import { scoreOf } from '../../course/policy/grades/grades.ts';
import { forStudent } from '../../judging/result/audience.ts';
import { withPlace } from '../../judging/result/problem-text.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import {
  attemptsIn,
  describeLimit,
  hasPassed,
  type OwnerEntry,
  packetId,
  reasonForStudent,
  type Student,
  type StudentLabEntry,
  withTraces,
} from '../gradebook/gradebook.ts';
import { type Authorship, type Share, shareOf } from './authorship.ts';
import { isReleased } from './hidden-checks.ts';
import type { Drawing } from './pool.ts';
import { type Exam, SCHEMA } from './saved-packet.ts';

/** Everything an examiner needs for one student and one lab. */
export interface Packet extends Exam {
  readonly schema: typeof SCHEMA;
  /** Such as `lab4/north/ada`. The marking sheet refers to it. */
  readonly id: string;
  readonly course: string;
  readonly lab: { readonly id: string; readonly title: string };
  readonly student: Pick<Student, 'login' | 'name' | 'studentId'>;
  readonly group: {
    readonly name: string;
    readonly members: readonly { readonly login: string; readonly name: string }[];
  };
  readonly result:
    | {
        readonly commit: string;
        readonly points: number;
        readonly of: number;
        /** Points with adjustments, such as `67.50`. */
        readonly score: string;
        /** With adjustments, including a failed oral exam. Undefined while the lab waits for approval. */
        readonly passed: boolean | undefined;
        /** The adjustments that apply, as text. */
        readonly adjustments: readonly string[];
        /** Why the score is limited, or no longer is. */
        readonly limit?: string | undefined;
        readonly checks: readonly CheckResult[];
        readonly problems: readonly string[];
        readonly flags: readonly string[];
        /** Replaces `adjustments` and `flags` in the student's copy. */
        readonly toStudent: {
          readonly adjustments: readonly string[];
          readonly flags: readonly string[];
          /** This result was released to the student, so she knows the titles of its hidden checks. */
          readonly isReleased: boolean;
        };
      }
    | undefined;
  readonly written: { readonly share: Share; readonly flags: readonly string[] } | undefined;
}

interface Drawn {
  readonly own: StudentLabEntry;
  readonly exam: Exam;
  readonly authorship: Authorship | undefined;
}

export function packetOf(
  { term, lab }: Drawing,
  owner: OwnerEntry,
  { own, exam, authorship }: Drawn,
): Packet {
  const { id, title } = lab.manifest;
  const { course } = term.book;
  const { student, assessment } = own;
  const members = owner.members.map((one) => ({ login: one.student.login, name: one.student.name }));
  const graded = own.graded && withTraces(own.graded);
  const rows = assessment.adjustment.rows.filter(({ kind }) => kind !== 'marks');
  return {
    schema: SCHEMA,
    id: packetId({ lab: id, group: owner.work.owner, login: student.login }),
    course: course.title,
    lab: { id, title },
    student: { login: student.login, name: student.name, studentId: student.studentId },
    group: { name: owner.work.owner, members },
    result: graded && {
      commit: graded.grading.commit ?? graded.key,
      points: graded.result.points,
      of: graded.result.of,
      score: scoreOf(assessment)?.toFixed2() ?? 'exempt',
      passed: hasPassed(assessment),
      adjustments: rows.map(
        (row) =>
          `${row.id}: ${row.kind}${row.value === '' ? '' : ` ${row.value}`}: ${row.reason} (${row.by}, ${row.at})`,
      ),
      limit: describeLimit(assessment),
      checks: graded.result.checks,
      problems: graded.result.problems.map(withPlace),
      flags: graded.result.flags,
      toStudent: {
        adjustments: rows.filter(isForStudent).map(adjustmentToStudent),
        flags: forStudent(graded.result).flags,
        isReleased: isReleased(own),
      },
    },
    written: authorship && { share: shareOf(authorship, student.login), flags: authorship.flags },
    ...exam,
  };
}

/** The comment on a revoked attempt is not, and neither is an open case of misconduct. */
function isForStudent({ kind, value, reason }: Adjustment, _: number, rows: readonly Adjustment[]): boolean {
  if (kind === 'misconduct') return value !== '';
  return kind === 'comment' ? attemptsIn(rows).some(({ comment }) => comment === reason) : kind !== 'note';
}

function adjustmentToStudent(row: Adjustment): string {
  const what = row.value === '' || row.kind.startsWith('oral-') ? row.kind : `${row.kind} ${row.value}`;
  return [what, reasonForStudent(row)].filter(Boolean).join(': ');
}
