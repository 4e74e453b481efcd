import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { commandLine } from '../../course/command-line.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { writeJson } from '../../files/json.ts';
import { writeFile } from '../../files/write.ts';
import { packetPath } from '../gradebook/folder/packet-files.ts';
import type { Term } from '../gradebook/term.ts';
import type { Packet } from './packet.ts';
import { recordPacketFiles } from './packet-folder.ts';
import { pdfOf } from './pdf.ts';
import { formatPoints, printedExam, studentPage } from './print.tsx';
import { replayCommandLine } from './replay-command.ts';
import { studentCopy } from './student-copy.ts';

/** Writes the files of a packet into `folder`. Returns the paths of its pages. */
export function writePacket(packet: Packet, folder: string, { book, students }: Term): readonly string[] {
  const entry = students.find(({ student }) => student.login === packet.student.login);
  if (entry === undefined) throw new RangeError(`the term has no ${packet.student.login}`);
  const path = packetPath(folder, {
    lab: packet.lab.id,
    group: packet.group.name,
    login: packet.student.login,
  });
  const name = resolve(folder) === resolve(book.folder, 'oral') ? packet.id : `${path}.json`;
  const { lab, group, result, written, missing, questions } = packet;
  const firstRun = questions.findIndex(({ run }) => run !== undefined) + 1;
  const failed = result?.checks.filter(({ verdict }) => verdict === 'fail') ?? [];
  const facts = [
    `${group.name} · ${labName(lab.id)}: ${formatPoints(result)}`,
    ...[missing, result?.adjustments ?? [], written?.flags ?? []].flat(),
    ...(failed.length === 0 ? [] : [`Failed checks: ${failed.map(({ title }) => title).join('; ')}`]),
    `Enter the outcome in marking.csv, row ${packet.id}, and import it: ${commandLine('oral', 'import FILE')}`,
    ...(firstRun === 0 ? [] : [`To repeat a run: ${replayCommandLine(book.folder, name, firstRun)}`]),
  ] as const;
  const copy = studentCopy(packet);
  const pages = [`${path}.html`, `${path}.student.html`] as const;
  writeJson(`${path}.json`, packet);
  writeFile(
    pages[0],
    printedExam(
      { book, entry },
      facts,
      questions.map((question) => ({ lab: lab.id, question, exam: packet })),
    ),
  );
  writeJson(`${path}.student.json`, copy);
  writeFile(pages[1], studentPage(copy));
  recordPacketFiles(folder, [`${path}.json`, `${path}.student.json`, ...pages]);
  // Old PDFs would not match the new pages.
  for (const page of pages) rmSync(pdfOf(page), { force: true });
  return pages;
}
