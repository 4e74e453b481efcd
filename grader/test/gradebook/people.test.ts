/** A decision is about a person. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { importMarks } from '../../src/term/exam/marking.ts';
import { adjust } from '../../src/term/gradebook/decisions/adjust.ts';
import { WHOLE_CLASS, withEffects } from '../../src/term/gradebook/decisions/effects/effects.ts';
import { perform, undo } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { findStudent } from '../../src/term/gradebook/facts/book/book.ts';
import { changeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { termFiles } from '../../src/term/gradebook/personal-data/archive.ts';
import { planPurge, purge } from '../../src/term/gradebook/personal-data/purge.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { personJson } from '../../src/term/report/person.ts';
import {
  A,
  B,
  findingsIn,
  groups,
  NOW,
  offersOf,
  result,
  roster,
  rows,
  termIn,
  termWith,
} from '../remedies/cases.ts';
import { errorsOf, writeInto } from './folders.ts';

const AUTHOR = { by: 'ta', at: NOW };
const HISTORY = 'roster-history.jsonl';
const ANN = 'Ann Alder,1,ann,ann@example.org,';
const BOB = 'Bob Birch,2,bob,bob@example.org,';
const SWAPPED = ['Ann Alder,1,bob,ann@example.org,', 'Bob Birch,2,ann,bob@example.org,'];
const EXEMPT = { 'exemptions.csv': 'lab,login,reason\n4,ann,ill\n' };

const bookIn = (folder) => termIn(folder).book;
const questionsIn = (folder) => findingsIn(folder, 'possible-rename');
const textsIn = (folder) => questionsIn(folder).map(({ text }) => text);
const note = (folder) => changeFolder(folder, () => {});
const take = (folder, step) => perform(folder, () => bookIn(folder), step, AUTHOR);
const rename = (old: string, next: string) => ({
  type: 'rename',
  lab: '',
  name: '',
  values: { old, new: next },
});
const namesOf = (folder, table) =>
  bookIn(folder)[table].map(({ login }) => findStudent(bookIn(folder), login).name);

/** A term in which a command has seen the roster `before`, which is now `after`. */
function changed(before: string[], after: string[], files = EXEMPT) {
  const folder = termWith({ ...roster(...before), ...files });
  note(folder);
  writeInto(folder, roster(...after));
  return folder;
}

/** Takes the first or last remedy of the only question. */
function answer(folder, index: number) {
  const [question, ...others] = questionsIn(folder);
  expect(others).toEqual([]);
  const offer = offersOf(question).at(index);
  const edits = take(folder, offer);
  expect(textsIn(folder)).toEqual([]);
  return { offer, edits };
}

describe('a change to the roster', () => {
  it.each([
    ['swapped logins', [ANN, BOB], SWAPPED, ['Ann Alder'], ['Bob Birch']],
    ['swapped ids', ['Ann,1,ann,,', 'Bob,2,bob,,'], ['Ann,2,ann,,', 'Bob,1,bob,,'], ['Bob'], ['Ann']],
    ['swapped names', ['Ann,,ann,,', 'Bob,,bob,,'], ['Bob,,ann,,', 'Ann,,bob,,'], ['Ann'], ['Bob']],
    ['swapped addresses', [',,ann,a@x,', ',,bob,b@x,'], [',,ann,b@x,', ',,bob,a@x,'], ['bob'], ['ann']],
    ['a reused login', [ANN, BOB], ['Cat Cedar,3,ann,,', BOB], [], ['Cat Cedar']],
    ['the id of a student who left', [',1,ann,,', ',2,bob,,'], [',2,ann,,'], [], ['ann']],
  ])('asks about %s, and takes both answers', (_, before, after, moved, kept) => {
    for (const [index, expected] of [moved, kept].entries()) {
      const folder = changed(before, after);
      expect(questionsIn(folder)).toMatchObject([{ isBlocking: true }]);
      expect([bookIn(folder).exemptions, bookIn(folder).ignored()]).toEqual([[], []]);
      const { offer } = answer(folder, index);
      expect(take(folder, offer)).toEqual([]);
      expect(namesOf(folder, 'exemptions')).toEqual(expected);
    }
  });

  it.each([
    ['a new surname', ['Ann Smith,1,ann,ann@example.org,', BOB]],
    ['a new surname, id and address', ['Ann Smith,9,ann,smith@example.org,', BOB]],
    ['a new login', ['Ann Alder,1,annie,ann@example.org,', BOB]],
    ['a new namesake', [ANN, BOB, 'Ann Alder,3,ann3,,']],
    ['a new surname and a new namesake', ['Ann Smith,1,ann,,', BOB, 'Ann Alder,3,ann3,,']],
    ['the surname of a namesake', ['Bob Birch,1,ann,ann@example.org,', BOB]],
  ])('asks nothing about %s', (_, after) => {
    const folder = changed([ANN, BOB], after);
    for (const step of [() => {}, note]) {
      step(folder);
      expect(textsIn(folder)).toEqual([]);
      expect(bookIn(folder).exemptions).toMatchObject([{ login: after[0].split(',')[2] }]);
    }
  });

  it('asks nothing if no row depends on it, or once it is taken back', () => {
    const independent = {
      'marks.csv': 'studentId,project,exam\n1,70,80\n',
      ...groups('3,north,ann', '3,north,bob'),
    };
    const byId = changed([ANN, BOB], SWAPPED, independent);
    expect([textsIn(byId), namesOf(byId, 'marks')]).toEqual([[], ['Ann Alder']]);
    const folder = changed([ANN, BOB], SWAPPED);
    note(folder);
    writeInto(folder, roster(ANN, BOB));
    expect([textsIn(folder), namesOf(folder, 'exemptions')]).toEqual([[], ['Ann Alder']]);
  });

  it('keeps each decision with its person, however the logins are permuted', () => {
    const logins = ['ann', 'bob', 'cat', 'dan'];
    const rosterWith = (order: string[]) => order.map((login, id) => `Name${id},${id + 1},${login},,`);
    const permutation = fc.shuffledSubarray(logins, { minLength: logins.length });
    const table = `lab,login,reason\n${logins.map((login, id) => `4,${login},Name${id}\n`).join('')}`;
    fc.assert(
      fc.property(fc.array(permutation, { minLength: 1, maxLength: 3 }), (orders) => {
        const folder = termWith({ ...roster(...rosterWith(logins)), 'exemptions.csv': table });
        for (const order of orders) {
          note(folder);
          writeInto(folder, roster(...rosterWith(order)));
        }
        for (const question of questionsIn(folder)) take(folder, offersOf(question)[0]);
        expect(textsIn(folder)).toEqual([]);
        const reasons = bookIn(folder).exemptions.map(({ reason }) => reason);
        expect([reasons.length, namesOf(folder, 'exemptions')]).toEqual([logins.length, reasons]);
      }),
      { seed: 1, numRuns: 10 },
    );
  });

  it('moves only the earlier decisions, keeps a released grade open until then, and can undo that', () => {
    const work = { ...result({ owner: 'ann' }), ...result({ owner: 'bob', commit: B }) };
    const folder = termWith({ ...roster(ANN, BOB), ...work });
    const record = (login: string, value: string) =>
      adjust(folder, bookIn(folder).course, [
        { login, lab: 'lab3', kind: 'points', value, reason: 'why', ...AUTHOR },
      ]);
    record('1', '5');
    release(bookIn(folder), { lab: 'lab3', reveal: false, ...AUTHOR });
    writeInto(folder, roster(...SWAPPED));
    record('2', '7');
    const states = () =>
      termIn(folder).students.map(({ labs: [lab], grades }) => [lab.isFinal, grades.letter]);
    expect(states()).toEqual([
      [false, undefined],
      [false, undefined],
    ]);
    const { edits } = answer(folder, 0);
    expect(bookIn(folder).adjustments).toMatchObject([
      { login: 'bob', value: '5' },
      { login: 'ann', value: '7' },
    ]);
    undo(folder, () => bookIn(folder), edits, AUTHOR);
    expect(questionsIn(folder)).toHaveLength(1);
  });

  it('moves entered work and groups, but no push', () => {
    const folder = changed([ANN, BOB], SWAPPED, {
      ...groups('4,north,ann', '4,south,bob'),
      ...rows(
        `3,ann,clone,${A},2020-02-06T11:00:00Z,push,1`,
        `3,ann,clone,${A},2020-02-06 11:00,staff,1`,
        `3,ann,bundle,${B},2020-02-06 12:00,staff,2`,
      ),
      ...result({ owner: 'ann' }),
      ...result({ owner: 'ann', commit: B }),
    });
    answer(folder, 0);
    const book = bookIn(folder);
    expect(book.groups.map(({ members }) => members)).toEqual([['bob'], ['ann']]);
    expect(book.rowsOf('lab3', 'bob')).toMatchObject([{ commit: B }]);
    expect(book.workOf('ann')[0].submissions.map(({ commits }) => commits)).toEqual([[A]]);
  });

  it('does not drop a new student with the login of one who left', () => {
    const folder = changed([',1,ann,,', BOB], [',3,ann,,', BOB], { 'left.csv': 'login\nann\n', ...EXEMPT });
    answer(folder, 0);
    expect(bookIn(folder).students.map(({ login }) => login)).toEqual(['ann', 'bob']);
    expect(bookIn(folder).exemptions).toEqual([]);
  });

  it('is found in a folder of an earlier version', () => {
    const accounts = [
      { login: 'ann', studentId: '1', email: '' },
      { login: 'bob', studentId: '2', email: '' },
    ];
    const collected = { 'collected.json': JSON.stringify({ accounts, searches: [] }) };
    const folder = termWith({ ...roster(...SWAPPED), ...EXEMPT, ...collected });
    expect(questionsIn(folder)).toHaveLength(1);
    note(folder);
    writeInto(folder, { 'collected.json': '{"accounts":[],"searches":[]}' });
    answer(folder, 0);
    expect(namesOf(folder, 'exemptions')).toEqual(['Ann Alder']);
  });

  it('is asked about once after two assistants noted it', () => {
    const folder = changed([ANN, BOB], SWAPPED);
    note(folder);
    const lines = readFileSync(join(folder, HISTORY), 'utf8').trim().split('\n');
    writeInto(folder, { [HISTORY]: [...lines.toReversed(), ...lines].join('\n') });
    answer(folder, 0);
  });

  it('says what to correct if a merge brings back a moved adjustment', () => {
    const both = ['ann', 'bob'].map((login) => `a1-0123abcd,${login},3,points,5,why,ta,2020-03-01\n`);
    const adjustments = `id,login,lab,kind,value,reason,by,at\n${both.join('')}`;
    expect(errorsOf({ ...roster(ANN, BOB), 'adjustments.csv': adjustments })).toContain(
      'write the right student in both rows',
    );
  });

  it('refuses an answer that names a third student', () => {
    const folder = changed([ANN, BOB], [...SWAPPED, 'Cat,3,cat,,']);
    expect(() => take(folder, rename('ann', 'cat'))).toThrow('--new must be ann or bob');
    expect(() => take(folder, rename('marks.csv, row 9', 'bob'))).toThrow(
      '`npm run deadline` lists what needs attention',
    );
    expect(questionsIn(folder)).toHaveLength(1);
  });

  it('shows each row that an answer moves', () => {
    const folder = changed([ANN, BOB], SWAPPED, {
      'adjustments.csv': 'id,login,lab,kind,value,reason,by,at\na1,ann,,oral-not-passed,,why,ta,2020-03-01\n',
      'marks.csv': 'login,exam\nann,80\n',
    });
    const give = () => answer(folder, 0);
    expect(withEffects(folder, () => bookIn(folder), WHOLE_CLASS, give, 'terminal').lines).toEqual(
      expect.arrayContaining([
        expect.stringContaining('change of a row in adjustments.csv: ann → bob'),
        expect.stringContaining('change of a row in marks.csv: ann → bob'),
      ]),
    );
  });

  it('lets no marking sheet record an exam for the other student, or twice', () => {
    const folder = termWith(roster(ANN, BOB));
    const importAs = (login: string) => {
      const sheet = `packet,name,outcome,reason,by\nlab3/${login}/${login},Ann Alder,failed,why,ta\n`;
      writeInto(folder, { 'oral/marking.csv': sheet });
      return importMarks(folder, bookIn(folder).course, join(folder, 'oral/marking.csv'), NOW).rows;
    };
    expect(importAs('ann')).not.toEqual([]);
    writeInto(folder, roster(...SWAPPED));
    expect(() => importAs('ann')).toThrow('the packet is that of ann, but another column points to bob');
    expect(() => importAs('bob')).toThrow('adjustments.csv, row 2 may be about bob or another student');
    answer(folder, 0);
    expect(importAs('bob')).toEqual([]);
  });

  it("exports no id that has turned out to be another student's", () => {
    const folder = changed(['Ann,2,ann,a@x,', 'Bob,1,bob,b@x,'], ['Ann,1,ann,a@x,', 'Bob,2,bob,b@x,'], {});
    expect(JSON.parse(personJson(bookIn(folder), 'ann')).earlierRosterRows).toEqual([
      { login: 'ann', studentId: '', email: 'a@x', name: 'Ann' },
    ]);
  });

  it('exports no reason of the student who had the login, and revokes nothing that is in question', () => {
    const folder = termWith({ ...roster(ANN, BOB), ...result({ owner: 'ann' }) });
    const record = (row) => adjust(folder, bookIn(folder).course, [{ login: 'ann', ...AUTHOR, ...row }]);
    take(folder, { type: 'exemption', lab: 'lab4', name: 'ann', values: { reason: 'hospital' } });
    record({ lab: 'lab3', kind: 'points', value: '5', reason: 'funeral' });
    release(bookIn(folder), { lab: 'lab3', reveal: false, ...AUTHOR });
    writeInto(folder, roster(...SWAPPED));
    expect(() => record({ kind: 'revoke', value: 'a1', reason: 'why' })).toThrow('first settle that');
    expect(personJson(bookIn(folder), 'ann')).not.toMatch(/hospital|funeral/);
    answer(folder, 0);
    expect(personJson(bookIn(folder), 'ann')).not.toMatch(/hospital|funeral/);
    expect(JSON.parse(personJson(bookIn(folder), 'bob')).decisions).toContainEqual(
      expect.objectContaining({ row: expect.objectContaining({ reason: 'hospital' }) }),
    );
  });

  it('is archived, exported to its student only, and purged', () => {
    const folder = changed([ANN, BOB], ['Ann Smith,1,ann,,', BOB], result({ owner: 'ann' }));
    note(folder);
    expect(termFiles(folder)).toContain(HISTORY);
    expect(personJson(bookIn(folder), 'ann')).toContain('Ann Alder');
    expect(personJson(bookIn(folder), 'bob')).not.toContain('Alder');
    purge(folder, planPurge(folder, '2021-01-01', bookIn(folder).course));
    expect(existsSync(join(folder, HISTORY))).toBe(false);
  });
});

describe('the columns of a row', () => {
  it.each([
    ['name,studentId', '"Birch, Bob",1'],
    ['login,email', 'ann,bob@example.org'],
    ['First name,Last name,ID number', 'Bob,Birch,1'],
  ])('need an answer if %s are of two students', (header, cells) => {
    for (const [index, name] of ['Bob Birch', 'Ann Alder'].entries()) {
      const folder = termWith({
        ...roster(ANN, BOB),
        'marks.csv': `${header},project,exam\n${cells},70,80\n`,
      });
      expect(questionsIn(folder)).toMatchObject([{ owners: ['ann', 'bob'], isBlocking: true }]);
      answer(folder, index);
      expect(namesOf(folder, 'marks')).toEqual([name]);
    }
  });

  it("may have a namesake's name, an unknown name, or an earlier id", () => {
    const folder = changed([ANN, BOB], ['Ann Alder,9,ann,,', BOB, 'Bob Birch,3,bob3,,'], {
      'marks.csv': 'name,studentId,project,exam\nAnnie,1,1,1\nBob Birch,2,2,2\nBob Birch,3,3,3\n',
    });
    expect(textsIn(folder)).toEqual([]);
    expect(bookIn(folder).marks.map(({ login }) => login)).toEqual(['ann', 'bob', 'bob3']);
  });

  it("are compared in Canvas's export of groups", () => {
    const files = { ...roster(ANN, BOB), 'groups.csv': 'name,user_id,group_name\n"Birch, Bob",1,north\n' };
    expect(errorsOf(files)).toContain('fits ann and bob');
  });
});

describe('the student of a command', () => {
  it('can be named by address', () => {
    expect(findStudent(bookIn(termWith(roster(ANN, BOB))), 'Bob@example.org').login).toBe('bob');
  });

  it.each(['0123', '123'])('is not the one who has the id %s after the student 123 has left', (id) => {
    const folder = changed(['Ann,123,ann,,', 'Bob,0123,bob,,'], [`Bob,${id},bob,,`], {});
    expect(() => findStudent(bookIn(folder), '123')).toThrow('fits the student id of bob and ann');
    expect(findStudent(bookIn(folder), 'bob').studentId).toBe(id);
  });
});
