import { expect, it } from 'vitest';
import { savedExam } from '../../../src/term/exam/draw.ts';
import { isReleased, isRevealed } from '../../../src/term/exam/hidden-checks.ts';
import { SCHEMA } from '../../../src/term/exam/saved-packet.ts';
import { labsOf, termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { release } from '../../../src/term/gradebook/release/release.ts';
import { folderWith, resultFiles, writeInto } from '../../gradebook/folders.ts';
import { course2020 } from '../../gradebook/records.ts';

const AT = '2020-02-20T12:00:00Z';
const PACKET = JSON.stringify({
  ...{ schema: SCHEMA, attempt: 1, earlier: [], code: [], missing: [], seed: 1, commit: 'a'.repeat(40) },
  questions: [{ kind: 'failed-check', subject: 'wrong', topic: 'Hidden', question: 'Why?', good: [] }],
});

it.each([true, false])('tells each student no more than her own release does (reveal: %s)', (reveal) => {
  const folder = folderWith({
    'roster.csv': 'login\nada\nbob\n',
    'adjustments.csv': 'id,login,lab,kind,value,reason,by,at\n1,bob,lab3,misconduct,,r,ta,2020-05-01\n',
    'lab3/ada/ada.json': PACKET,
    'lab3/bob/bob.json': PACKET,
    ...resultFiles({ owner: 'ada', points: 70, at: AT }, { owner: 'bob', points: 70, at: AT }),
  });
  const shown = () =>
    labsOf(termOf(readBook(folder, course2020)).students, ['lab3']).map((own) => ({
      titles: isReleased(own),
      runs: isRevealed(own),
      question: savedExam(folder, own) !== undefined,
    }));
  const nothing = { titles: false, runs: false, question: false };
  expect(shown()).toEqual([nothing, nothing]);
  release(readBook(folder, course2020), { lab: 'lab3', by: 'ta', at: '2020-05-02T10:00:00Z', reveal });
  expect(shown()).toEqual([{ titles: true, runs: reveal, question: reveal }, nothing]);
  writeInto(folder, resultFiles({ points: 80, at: '2020-02-21T12:00:00Z', commit: 'b'.repeat(40) }));
  expect(shown()[0]).toMatchObject({ titles: false, runs: false });
});
