import { Table } from '../../feedback/viewer/page/data-table.tsx';
import type { CheckResult } from '../../judging/result/schema.ts';
import { counted, plainText } from '../../plain-text.ts';
import type { Packet } from './packet.ts';
import { formatPoints, Header, renderPacket } from './packet-page.tsx';

/**
 * The part of a packet that the student may see: nothing about others, no questions or answers, and only
 * public details of checks. Fields are listed one by one, so that new ones are not shown by accident.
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
      checks: result.checks.map(({ part, title, hint, hidden: isHidden, points, earned, verdict }) => {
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

export function studentPage(copy: StudentCopy): string {
  const { group, result, written } = copy;
  const notes = [
    ...(result?.problems ?? []),
    ...(result?.flags ?? []),
    ...(result?.adjustments ?? []).map((line) => `Adjustment: ${line}`),
  ];
  return renderPacket(
    copy,
    <section class="copy">
      <Header packet={copy} />
      <p>
        {plainText([copy.student.login, copy.student.studentId].filter((id) => id !== '').join(' · '))} ·{' '}
        {formatPoints(result)} · {plainText(group.name)}, {counted(group.members, 'member')}
      </p>
      {notes.length === 0 ? null : (
        <ul class="notes">
          {notes.map((line) => (
            <li>{plainText(line)}</li>
          ))}
        </ul>
      )}
      {result === undefined ? null : <Checks checks={result.checks} />}
      {written === undefined ? null : (
        <div>
          <h2>Your commits</h2>
          <p>
            {counted(written.commits, 'commit')}
            {written.days.length > 0 ? ` on ${written.days.join(', ')}` : ''}; {written.lines} lines in the
            submission. If you committed under another name or email address, tell the examiner.
          </p>
        </div>
      )}
      <div>
        <h2>The exam</h2>
        <p>
          You get up to six questions about this submission. You find a bug that we have planted in your code,
          predict what a node does, explain why a line is needed, and answer a question of theory. To
          practice, run the lab's command with --quiz.
        </p>
      </div>
    </section>,
  );
}

function Checks({ checks }: Pick<NonNullable<StudentCopy['result']>, 'checks'>) {
  const failed = checks.filter(({ verdict }) => verdict !== 'pass');
  const passed = checks.length - failed.length;
  return (
    <div>
      <h2>Checks</h2>
      <p>
        {passed} of {counted(checks.length, 'check')} passed{failed.length === 0 ? '.' : '. The others:'}
      </p>
      {failed.length === 0 ? null : (
        <Table
          rows={failed}
          columns={[
            { title: 'Check', cell: ({ title, hidden }) => `${title}${hidden ? ' (hidden)' : ''}` },
            { title: 'Points', numeric: true, cell: ({ points, earned }) => `${earned} / ${points}` },
            { title: 'Hint', cell: ({ hint }) => hint },
          ]}
        />
      )}
    </div>
  );
}
