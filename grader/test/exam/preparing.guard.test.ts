import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openWithoutJail } from '../../src/jail/sandbox.ts';
import { packetFile, prepareExams } from '../../src/term/exam/draw.ts';
import { packetOf } from '../../src/term/exam/packet.ts';
import { examineeOf } from '../../src/term/exam/room/queue.ts';
import { formatReadiness } from '../../src/term/exam/room/readiness.ts';
import { writePacket } from '../../src/term/exam/write-packet.ts';
import { readBook } from '../../src/term/gradebook/book/book.ts';
import { termOf } from '../../src/term/gradebook/term.ts';
import { course2020 } from '../gradebook/records.ts';
import { makeTerm } from './term.ts';

it('gives different questions to partners who are prepared at the same time, and the queue follows', async () => {
  const sandbox = openWithoutJail();
  onTestFinished(() => sandbox.remove());
  const book = readBook(makeTerm([{ owner: 'north', points: 70 }]), course2020);
  const term = termOf(book);
  const owner = term.labs.flatMap(({ owners }) => owners).find(({ work }) => work.owner === 'north');
  const folder = join(book.folder, 'oral');
  const drawing = { sandbox, term, lab: readLab(4), folder, seed: 1 };
  const queue = () =>
    owner.members.map((entry) =>
      formatReadiness(
        book,
        examineeOf(
          term,
          term.students.find(({ student }) => student.login === entry.student.login),
        ),
      ),
    );
  const draws = await Promise.all(owner.labs.map((own) => prepareExams(drawing, owner, [own])));
  expect(queue()).toEqual(['not prepared', 'not prepared']);
  const subjects = draws.map((draw) => {
    const [drawn] = draw();
    writePacket(packetOf(drawing, owner, drawn), folder, book.folder);
    return drawn.exam.questions[0].subject;
  });
  expect(new Set(subjects).size).toBe(2);
  expect(queue()).toEqual(['prepared', 'prepared']);
  writeFileSync(packetFile(folder, owner.labs[0]), '{');
  expect(queue()).toEqual([expect.stringContaining('ada.json'), 'prepared']);
});
