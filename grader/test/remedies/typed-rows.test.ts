import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { writeInto } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';
import { A, B, extensions, findingsIn, NOW, termIn, termWith } from './cases.ts';
import { Desk, stateOf, TERM } from './desk.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const UNTIL = '2020-02-09T12:00';
const EXTEND = { action: 'extension', until: UNTIL };
const REMOVE = { action: 'extension', remove: 'yes' };

function editLines(folder: string, change: (rows: string[]) => string[]): void {
  const [header, ...rows] = readFileSync(join(folder, 'extensions.csv'), 'utf8').trim().split('\n');
  writeInto(folder, { 'extensions.csv': `${[header, ...change(rows)].join('\n')}\n` });
}

const extended = (folder: string) => termIn(folder).book.extensions.map(({ login }) => login);

const revoke = (folder: string, id: string) =>
  runCommand(
    folder,
    ...`adjust --kind revoke --value ${id} --reason why --by ta --private ${folder}`.split(' '),
  );

it('ends a recorded decision whose row is deleted, and restores one whose revocation is', () => {
  const folder = termWith(TERM);
  new Desk(folder).send(EXTEND, REMOVE, { ...EXTEND, owner: 'bob' });
  editLines(folder, ([first]) => [first]);
  expect(extended(folder)).toEqual(['ada']);
});

it('counts a row that began as the copy of a revoked one, in any order of the rows', () => {
  const folder = termWith(TERM);
  new Desk(folder).send({ ...EXTEND, owner: 'bob' }, { ...REMOVE, owner: 'bob' });
  editLines(folder, (rows) => [...rows, rows[0].replace('bob', 'ada')]);
  expect(extended(folder)).toEqual(['ada']);
  editLines(folder, (rows) => rows.toSorted());
  expect(extended(folder)).toEqual(['ada']);
});

it('counts a row that is typed below the revocation of an equal one, and asks about it', () => {
  const folder = termWith({ ...TERM, ...extensions(`3,ada,${UNTIL},ill`) });
  new Desk(folder).send(REMOVE);
  expect(extended(folder)).toEqual([]);
  editLines(folder, ([, revocation]) => [revocation, `3,ada,${UNTIL},ill again`]);
  expect([extended(folder), findingsIn(folder, 'double-decision').length]).toEqual([['ada'], 1]);
});

it('names a comma that puts part of a reason into another column', () => {
  const folder = termWith(TERM);
  new Desk(folder).send(EXTEND);
  const path = join(folder, 'extensions.csv');
  const text = readFileSync(path, 'utf8');
  for (const [commas, column] of [
    [',', 'days'],
    [',,,', 'revokes'],
  ]) {
    writeFileSync(path, `${text}3,bob,${UNTIL},ill${commas}1 week\n`);
    expect(() => termIn(folder)).toThrow(`row 3: "1 week" in the column ${column}`);
  }
});

it('takes any decision back by its id, and restores it by that of the revocation', async () => {
  const folder = termWith(TERM);
  new Desk(folder).send({ action: 'left', lab: '', owner: '', login: 'bob' });
  const logins = () => termIn(folder).book.students.map(({ login }) => login);
  expect((await revoke(folder, 'd1')).stdout).toMatch(/^Revoked d1-\w+: withdrawal of bob$/m);
  expect(logins()).toEqual(['ada', 'bob']);
  expect((await revoke(folder, 'd2')).stdout).toMatch(/^Restored d1-/m);
  expect(logins()).toEqual(['ada']);
  expect(await revoke(folder, 'd9')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('no decision d9'),
  });
});

it('restores nothing when a decision is revoked that no longer counts', async () => {
  const folder = termWith(TERM);
  new Desk(folder).send(...[A, B].map((commit) => ({ action: 'choose', commit })), {
    action: 'choose',
    remove: 'yes',
  });
  expect((await revoke(folder, 'd2')).stdout).toContain('Nothing was changed');
  expect(stateOf(folder, 'ada').choice[0]).toBeUndefined();
});

it('revokes the comment of an exam without the exam', async () => {
  const rows = ['a1,oral-not-passed', 'a2,comment'].map((row) => `${row},,ada,,why,ta,2020-03-01\n`);
  const folder = termWith({
    ...TERM,
    'adjustments.csv': `id,kind,value,login,lab,reason,by,at\n${rows.join('')}`,
  });
  await revoke(folder, 'a2');
  expect(termIn(folder).book.decisions.all.map(({ state }) => state)).toEqual([
    'in force',
    'revoked',
    'in force',
  ]);
});

it('purges a revoked extension by its revocation, and no row that is new', () => {
  const folder = termWith({ ...TERM, ...extensions(...Array(2).fill(`3,bob,${UNTIL},ill`)) });
  new Desk(folder).send({ ...EXTEND, until: '2030-02-09T12:00' }, REMOVE);
  const plan = (before: string) => planPurge(folder, before, termIn(folder).book.course);
  expect(plan('2020-01-01').rewritten.size).toBe(0);
  vi.setSystemTime('2021-01-01');
  expect(plan('2020-04-01').isTermOver).toBe(true);
});
