import type { ComponentChildren } from 'preact';
import { labName } from '../../course/policy/lab-id.ts';
import { renderDocument } from '../../feedback/viewer/page/document.tsx';
import { plainText } from '../../plain-text.ts';
import type { Packet } from './packet.ts';
import { packetStyle } from './style.ts';

type PacketOf = Pick<Packet, 'course' | 'lab' | 'student'>;

/** Renders the examiner's packet or the student's copy. */
export function renderPacket({ course, lab, student }: PacketOf, body: ComponentChildren): string {
  const title = `${student.name} · ${labName(lab.id)}`;
  return renderDocument(title, body, { style: packetStyle(`${title} · ${course}`) });
}

export function Header({ packet: { lab, student } }: { readonly packet: PacketOf }) {
  return (
    <header class="top">
      <h1>{plainText(student.name)}</h1>
      <span>
        {labName(lab.id)}: {lab.title}
      </span>
    </header>
  );
}

/** Formats points with adjustments and whether the student passed. */
export function formatPoints(
  result:
    | Pick<NonNullable<Packet['result']>, 'points' | 'of' | 'score' | 'passed' | 'adjustments' | 'limit'>
    | undefined,
): string {
  if (result === undefined) return 'No result';
  const { points, of, score, passed, adjustments, limit } = result;
  return `${points} of ${of} points${adjustments.length > 0 ? `, ${score} with adjustments` : ''}${passed === false ? ', not passed' : ''}${limit === undefined ? '' : ` (${limit})`}`;
}
