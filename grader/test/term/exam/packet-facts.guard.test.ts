import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { oralCommand } from '../../../src/cli/staff/term/oral.ts';
import type { Packet } from '../../../src/term/exam/packet.ts';
import type { StudentCopy } from '../../../src/term/exam/student-copy.ts';
import { adjust } from '../../../src/term/gradebook/decisions/adjust.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { release } from '../../../src/term/gradebook/release/release.ts';
import { course2020 } from '../../gradebook/records.ts';
import { makeTerm } from './term.ts';

const PROBLEM = {
  kind: 'structure' as const,
  path: 'acceptor.ts',
  line: 3,
  column: 1,
  message: 'write private <x>',
};
const FILE_FLAG = 'not graded: extra.js';
let term: string;
let packet: Packet;
let copy: StudentCopy;

const read = (file: string) => readFileSync(join(term, 'oral', 'lab4', 'north', file), 'utf8');
/** The text of a page without tags. */
const pageText = (file: string) =>
  read(file)
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');

afterAll(() => vi.restoreAllMocks());
beforeAll(async () => {
  vi.spyOn(console, 'log').mockReturnValue();
  term = makeTerm([
    {
      owner: 'north',
      points: 70,
      more: {
        problems: [PROBLEM],
        flags: ['wrong: prints without end', 'a flag', FILE_FLAG],
        submission: { folder: '', files: [], outside: [], flags: [FILE_FLAG] },
      },
    },
  ]);
  const row = { login: 'ada', lab: 'lab4', by: 'Cleo', at: '2020-04-23T10:00:00Z' };
  adjust(term, course2020, [{ ...row, kind: 'points', value: '-12.5', reason: 'copied' }]);
  adjust(term, course2020, [{ ...row, kind: 'misconduct', value: '', reason: 'like that of Fred' }]);
  const book = readBook(term, course2020);
  await oralCommand({ book, lab: 'lab4', student: 'ada', pdf: false, sandbox: 'none' });
  packet = JSON.parse(read('ada.json'));
  copy = JSON.parse(read('ada.student.json'));
});

describe("the examiner's packet", () => {
  it('contains the student and the group', () => {
    expect(packet).toMatchObject({
      student: { login: 'ada', name: 'Ada Lovelace', studentId: '1001' },
      group: { name: 'north', members: [{ login: 'ada' }, { login: 'bob' }] },
    });
  });

  it('contains the result, its checks and adjustments', () => {
    expect(packet.result).toMatchObject({
      points: 70,
      of: 100,
      score: '57.50',
      adjustments: [
        expect.stringMatching(/^a1-[\w-]+: .*copied/),
        expect.stringMatching(/^a2-[\w-]+: .*like that of Fred/),
      ],
      checks: [
        { id: 'right', verdict: 'pass', earned: 70 },
        { id: 'wrong', verdict: 'fail', earned: 0 },
      ],
      problems: ['acceptor.ts:3 write private <x>'],
    });
    expect(packet.result?.flags).toHaveLength(3);
    const page = pageText('ada.html');
    expect(page).toContain('70 of 100 points, 57.50 with adjustments');
    expect(page).toMatch(/Grade report .* Not final .*misconduct.* −30 Fails .* −12.5 by Cleo/);
    // The case of misconduct leaves the lab open.
    expect(packet.result).not.toHaveProperty('passed');
    expect(page).not.toContain('with adjustments, not passed');
    expect(page).toMatch(/a1-[\w-]+: points -12.5: copied .* Failed checks: /);
  });

  it('warns that the code ran without a jail', () => {
    expect(packet.missing).toContainEqual(expect.stringContaining('--sandbox none'));
  });
});

describe("the student's copy", () => {
  it('contains problems and adjustments, but no open misconduct case', () => {
    expect(copy.result).toMatchObject({
      problems: ['acceptor.ts:3 write private <x>'],
      flags: [FILE_FLAG],
      adjustments: ['points -12.5: copied'],
    });
    expect(copy.result).not.toHaveProperty('toStudent');
    const page = pageText('ada.student.html');
    expect(page).toContain('write private &lt;x>');
    expect(page).not.toMatch(/prints without end|a flag|Fred|Grade report|Lab grade/);
  });

  it('names a hidden check only after its release, and then has only its title, points and hint', async () => {
    expect(copy.result?.checks.map(({ hidden }) => hidden)).toEqual([false]);
    for (const file of ['ada.student.json', 'ada.student.html', 'ada.questions.html'])
      expect(read(file)).not.toContain(packet.result?.checks[1]?.title);
    const common = { lab: 'lab4', by: 'Cleo', at: '2020-04-24T10:00:00Z' };
    adjust(term, course2020, [{ ...common, login: 'ada', kind: 'revoke', value: 'a2', reason: 'cleared' }]);
    release(readBook(term, course2020), { ...common, reveal: false });
    await oralCommand({
      book: readBook(term, course2020),
      lab: 'lab4',
      student: 'ada',
      pdf: false,
      sandbox: 'none',
    });
    const released: StudentCopy = JSON.parse(read('ada.student.json'));
    expect(released.result?.checks[1]).toEqual({
      part: 'p',
      title: expect.any(String),
      hint: 'Look at the timer.',
      hidden: true,
      points: 30,
      earned: 0,
      verdict: 'fail',
    });
  });
});
