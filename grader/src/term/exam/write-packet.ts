import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { commandLine } from '../../course/command-line.ts';
import { writeJson } from '../../files/json.ts';
import { writeFile } from '../../files/write.ts';
import { packetPath } from '../gradebook/folder/packet-files.ts';
import { examinerPage } from './examiner-page.tsx';
import type { Packet } from './packet.ts';
import { pdfOf } from './pdf.ts';
import { studentCopy, studentPage } from './student-copy.tsx';

/** Writes the files of a packet into `folder`. Returns the paths of its pages. */
export function writePacket(packet: Packet, folder: string, privateFolder: string): readonly string[] {
  const path = packetPath(folder, {
    lab: packet.lab.id,
    group: packet.group.name,
    login: packet.student.login,
  });
  const name = resolve(folder) === resolve(privateFolder, 'oral') ? packet.id : `${path}.json`;
  const replay = (question: number): string =>
    commandLine(
      'oral',
      `replay ${quote(name)} --question ${question} --private ${quote(resolve(privateFolder))}`,
    );
  const copy = studentCopy(packet);
  const pages = [`${path}.html`, `${path}.student.html`] as const;
  writeJson(`${path}.json`, packet);
  writeFile(pages[0], examinerPage(packet, replay));
  writeJson(`${path}.student.json`, copy);
  writeFile(pages[1], studentPage(copy));
  // Old PDFs would not match the new pages.
  for (const page of pages) rmSync(pdfOf(page), { force: true });
  return pages;
}

/** Quotes a word for the shell. */
function quote(word: string): string {
  return /^[\w./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
