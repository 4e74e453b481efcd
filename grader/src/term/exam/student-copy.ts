import type { CheckResult } from '../../judging/result/schema.ts';
import type { Packet } from './packet.ts';

/**
 * The part of a packet that the student may see: nothing about others, no questions or answers, and no hidden
 * check before its release. Fields are listed one by one, so that new ones are not shown by accident.
 */
export interface StudentCopy extends Pick<Packet, 'course' | 'lab' | 'student'> {
  readonly schema: 'oral-packet-student/1';
  readonly group: { readonly name: string; readonly members: number };
  readonly result:
    | (Omit<NonNullable<Packet['result']>, 'checks' | 'toStudent'> & {
        readonly checks: readonly Pick<
          CheckResult,
          'part' | 'title' | 'hint' | 'hidden' | 'points' | 'earned' | 'verdict'
        >[];
      })
    | undefined;
  /** Without totals of the group, which would reveal the partner's share. */
  readonly written:
    | { readonly commits: number; readonly days: readonly string[]; readonly lines: number }
    | undefined;
}

export function studentCopy({ course, lab, student, group, result, written }: Packet): StudentCopy {
  return {
    schema: 'oral-packet-student/1',
    course,
    lab,
    student,
    group: { name: group.name, members: group.members.length },
    result: result && {
      commit: result.commit,
      points: result.points,
      of: result.of,
      score: result.score,
      passed: result.passed,
      limit: result.limit,
      adjustments: result.toStudent.adjustments,
      problems: result.problems,
      flags: result.toStudent.flags,
      checks: result.checks
        .filter(({ hidden }) => !hidden || result.toStudent.isReleased)
        .map(({ part, title, hint, hidden: isHidden, points, earned, verdict }) => {
          return { part, title, hint, hidden: isHidden, points, earned, verdict };
        }),
    },
    written: written && {
      commits: written.share.commits,
      days: written.share.days,
      lines: written.share.own,
    },
  };
}
