import { resolve } from 'node:path';
import { commandLine } from '../../course/command-line.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { formatJson } from '../../files/json.ts';
import { writeOutputs } from '../../files/outputs.ts';
import { packetId, packetPath, type Term } from '../gradebook/gradebook.ts';
import type { Packet } from './packet.ts';
import { packetFolder } from './packet-folder.ts';
import { formatPoints, printedKeys, printedQuestions, studentPage } from './print.tsx';
import { replayCommandLine } from './replay-command.ts';
import { studentCopy } from './student-copy.ts';

/** Writes the files of a packet into `folder`. Returns the paths of its pages. Throws `WouldLoseWork`. */
export function writePacket(packet: Packet, folder: string, { book, students }: Term): readonly string[] {
  const entry = students.find(({ student }) => student.login === packet.student.login);
  if (entry === undefined) throw new RangeError(`the term has no ${packet.student.login}`);
  const names = { lab: packet.lab.id, group: packet.group.name, login: packet.student.login };
  const path = packetPath(folder, names);
  const name = resolve(folder) === resolve(book.folder, 'oral') ? packet.id : `${path}.json`;
  const { lab, group, result, written, missing, questions } = packet;
  const firstRun = questions.findIndex(({ run }) => run !== undefined) + 1;
  const failed = result?.checks.filter(({ verdict }) => verdict === 'fail') ?? [];
  const facts = [
    `${group.name} · ${labName(lab.id)}: ${formatPoints(result)}`,
    ...[missing, result?.adjustments ?? [], written?.flags ?? []].flat(),
    ...(failed.length === 0 ? [] : [`Failed checks: ${failed.map(({ title }) => title).join('; ')}`]),
    `Enter passed, failed or absent in marking.csv, row ${packet.id}, and import it: ${commandLine('oral', 'import FILE')}`,
    ...(firstRun === 0 ? [] : [`To repeat a run: ${replayCommandLine(book.folder, name, firstRun)}`]),
  ] as const;
  const copy = studentCopy(packet);
  const asked = questions.map((question) => ({ lab: lab.id, question, exam: packet }));
  const id = packetId(names);
  writeOutputs(packetFolder(folder), [
    { path: `${id}.json`, content: formatJson(packet) },
    { path: `${id}.html`, content: printedKeys({ book, entry }, facts, asked) },
    { path: `${id}.questions.html`, content: printedQuestions({ book, entry }, asked) },
    { path: `${id}.student.json`, content: formatJson(copy) },
    { path: `${id}.student.html`, content: studentPage(copy) },
    // Old PDFs would not match the new pages.
    { path: `${id}.pdf` },
    { path: `${id}.questions.pdf` },
    { path: `${id}.student.pdf` },
  ]);
  return [`${path}.html`, `${path}.questions.html`, `${path}.student.html`];
}
