/** Protects what examiners have written in the folder of the packets, such as notes in a PDF file. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Destination, requireReplaceable } from '../../files/outputs.ts';
import { Written } from '../../files/written.ts';
import { type PacketName, packetId } from '../gradebook/gradebook.ts';

const ENDINGS = [
  'json',
  'html',
  'pdf',
  'questions.html',
  'questions.pdf',
  'student.json',
  'student.html',
  'student.pdf',
];

export function packetFolder(folder: string): Destination {
  // We write our index together with the marking sheet. Without one, it is someone's own page.
  const hasSheet = existsSync(join(folder, 'marking.csv'));
  return {
    folder,
    written: Written.inFolder(folder),
    canMoveAside: (_, path) => path !== 'index.html' || hasSheet,
  };
}

/** Throws `WouldLoseWork` if writing these packets and the index would destroy edits. */
export function requireUneditedPackets(folder: string, packets: readonly PacketName[]): void {
  const paths = packets.flatMap((packet) => ENDINGS.map((ending) => `${packetId(packet)}.${ending}`));
  requireReplaceable(
    packetFolder(folder),
    ['index.html', ...paths].map((path) => ({ path })),
  );
}
