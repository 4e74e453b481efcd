import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isCounting } from '../../src/term/gradebook/facts/records/decided.ts';
import { ADJUSTMENT_COLUMNS } from '../../src/term/gradebook/facts/tables/adjustment-rows.ts';
import { folderKey } from '../../src/term/gradebook/facts/tables/submissions.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { A, adjustments, B, extensions, findingsIn, NOW, offersOf, rows, termIn, termWith } from './cases.ts';
import { Desk, type Form, forms, scoreIn, stateOf, TERM, UNDO } from './desk.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const OLD_TABLES = {
  'extensions.csv':
    'note;Login;until;lab;reason\r\n"called";bob;2020-02-07 08:00;3;ill\r\n;ada;2020-02-07 08:00;3;ill',
  'choices.csv': `owner,lab,reason,commit\nada,3,why,${A}\nbob,3,why,${B}\n`,
};
const git = (cwd: string, ...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=n', '-c', 'user.email=n@example.org', ...args], {
    cwd,
    stdio: 'pipe',
  });
function commit(folder: string): string {
  git(folder, 'add', '-A');
  git(folder, 'commit', '-qm', 'Decide', '--allow-empty');
  return folder;
}
function copyOf(folder: string): string {
  const copy = folderWith({});
  cpSync(folder, copy, { recursive: true });
  return copy;
}

/** Each assistant decides in a copy. Returns the copies, and a function that gives one of them after a pull from the other. */
function merge(files, ...sides: Form[][]) {
  const base = termWith({ ...TERM, ...files });
  git(base, 'init', '-q', '--template=');
  commit(base);
  const own = sides.map((side, index) => {
    const folder = copyOf(base);
    new Desk(folder, `ta${index}`).send(...side);
    return commit(folder);
  });
  const pull = (index: number): string => {
    const folder = copyOf(own[index]);
    git(folder, 'pull', '-q', '--no-rebase', '--no-edit', own[1 - index]);
    return folder;
  };
  return { own, pull };
}
const extension = (day: string, owner = 'ada') => ({
  action: 'extension',
  owner,
  until: `2020-02-${day}T12:00`,
});
const choose = (commit: string) => ({ action: 'choose', commit });

it.each([{}, OLD_TABLES])('merges the extensions of two assistants (%#)', (files) => {
  for (const folder of [0, 1].map(merge(files, [extension('09')], [extension('10', 'bob')]).pull)) {
    const text = readFileSync(join(folder, 'extensions.csv'), 'utf8');
    expect(text.match(/(ada|bob).2020-02-\d\dT12:00/g)).toHaveLength(2);
    expect(stateOf(folder, 'bob').extensions.at(-1)).toBe('2020-02-10T12:00');
    expect(findingsIn(folder, 'double-decision')).toEqual([]);
  }
});

it.each<Form[]>([
  [extension('09'), extension('10')],
  [choose(A), choose(B)],
  [choose(A), { action: 'confirm' }],
  [extension('09'), { action: 'extension', remove: 'yes' }],
  ['one', 'two'].map((repository) => ({ action: 'repository', repository })),
  ['05', '08'].map((day) => ({ action: 'time', commit: B, at: `2020-02-${day}T12:00` })),
])('brings up %j against %j, and each remedy settles it', (first, second) => {
  const folder = merge(extensions('3,ada,2020-02-07T08:00,ill'), [first], [second]).pull(0);
  const offers = findingsIn(folder, 'double-decision').flatMap(offersOf);
  expect(offers.filter(({ type }) => type === 'revoke')).toHaveLength(2);
  for (const index of offers.keys()) {
    const { type, lab, values, basis } = findingsIn(folder, 'double-decision').flatMap(offersOf)[index];
    const desk = new Desk(folder).send({ action: type, lab, ...values, basis });
    expect(findingsIn(folder, 'double-decision')).toEqual([]);
    desk.send(UNDO);
    expect(findingsIn(folder, 'double-decision')).toHaveLength(1);
  }
});

it('brings no removed row back', () => {
  const { pull } = merge(
    extensions('3,ada,2020-02-09T12:00,why'),
    [{ action: 'extension', remove: 'yes' }],
    [extension('10', 'bob')],
  );
  for (const folder of [0, 1].map(pull))
    expect([scoreIn(folder), termIn(folder).book.ignored()]).toEqual(['64 points, 1 late day', []]);
});

/** A line of `decisions.jsonl`, as version 12 wrote it. */
const logged = (id: string, change: string, table: string, row: object, by = 'old') =>
  `${JSON.stringify({ id: id.repeat(12), by, at: NOW, change, table, row: { lab: 'lab3', reason: 'why', ...row }, after: [] })}\n`;

it('ignores a row that version 12 removed and git brought back, until it is entered again', () => {
  const folder = termWith({
    ...TERM,
    ...extensions('3,ada,2020-02-09T12:00,why', '3,bob,2020-02-10T12:00,why'),
    'decisions.jsonl':
      logged('a', 'remove', 'extensions.csv', { login: 'ada', until: '2020-02-09T12:00' }, 'ta0') +
      logged('b', 'add', 'extensions.csv', { login: 'bob', until: '2020-02-10T12:00' }),
  });
  expect(scoreIn(folder)).toBe('64 points, 1 late day');
  expect(termIn(folder).book.ignored()).toEqual([
    expect.stringContaining('row 2 is ignored: ta0 removed it'),
  ]);
  new Desk(folder).send(extension('09'));
  expect([scoreIn(folder), termIn(folder).book.ignored()]).toEqual(['64 points', []]);
});

it.each([
  ['creates', {}],
  [
    'extends',
    {
      ...extensions('3,bob,2020-02-08T12:00,why'),
      'adjustments.csv': `${ADJUSTMENT_COLUMNS}\na1,ada,lab3,points,1,why,ta,2020-03-01\n`,
    },
  ],
])('reads the rows of an assistant with version 12 who %s the tables', (_, files: object) => {
  const extend = (file: string, header: string, row: string) => ({
    [file]: `${files[file] ?? `${header}\n`}${row}\n`,
  });
  const { own, pull } = merge(
    files,
    [extension('09'), { action: 'points', points: '2' }, { action: 'left', login: 'bob' }, UNDO],
    [],
  );
  writeInto(own[1], {
    '.gitattributes': readFileSync(join(own[0], '.gitattributes'), 'utf8'),
    ...extend('extensions.csv', 'lab,login,until,reason', 'lab3,ada,2020-02-10T12:00,why'),
    ...extend('left.csv', 'login', 'cyd'),
    ...extend(
      'adjustments.csv',
      ADJUSTMENT_COLUMNS.join(),
      `a2-n2-0123abcd,ada,lab3,points,4,why,old,${NOW}`,
    ),
    'decisions.jsonl': logged('a', 'add', 'extensions.csv', { login: 'ada', until: '2020-02-10T12:00' }),
  });
  commit(own[1]);
  for (const folder of [0, 1].map(pull)) {
    const { book } = termIn(folder);
    expect(stateOf(folder, 'ada').extensions).toEqual(['2020-02-09T12:00', '2020-02-10T12:00']);
    expect(book.adjustments.map(({ value }) => value)).toEqual(expect.arrayContaining(['2', '4']));
    expect([...book.enrollment.left]).toEqual(['cyd']);
    expect(findingsIn(folder, 'double-decision').map(({ text }) => text)).toEqual([
      expect.stringContaining('old recorded the +4 points'),
      expect.stringContaining('old recorded the extension until Mon 10 February'),
    ]);
  }
});

it('asks about a row that version 12 removed, if a merge with a newer record brings it back', () => {
  const { own, pull } = merge(extensions('3,ada,2020-02-09T12:00,why'), [extension('10', 'bob')], []);
  writeInto(own[1], {
    '.gitattributes': readFileSync(join(own[0], '.gitattributes'), 'utf8'),
    ...extensions(),
    'decisions.jsonl': logged('a', 'remove', 'extensions.csv', { login: 'ada', until: '2020-02-09T12:00' }),
  });
  commit(own[1]);
  for (const folder of [0, 1].map(pull))
    expect(findingsIn(folder, 'double-decision')).toMatchObject([{ isBlocking: true, owners: ['ada'] }]);
});

const correction = (day: string) => ({ ...extension(day), replaces: '2021-02-20T12:00' });
const MISTYPED = extensions('3,ada,2021-02-20T12:00,ill');

it('keeps a date replaced while one of two corrections stands', () => {
  const folder = merge(MISTYPED, [correction('08')], [correction('09')]).pull(0);
  const offer = findingsIn(folder, 'double-decision')
    .flatMap(offersOf)
    .find(({ label }) => label.includes('8 February'));
  new Desk(folder).send({ action: 'revoke', ...offer.values });
  expect(stateOf(folder, 'ada').extensions).toEqual(['2020-02-09T12:00']);
});

it('counts the same button once if two assistants press it, until it is taken back', () => {
  const [{ basis }] = findingsIn(termWith({ ...TERM, ...MISTYPED }), 'distant-extension').flatMap(offersOf);
  const press = { ...correction('08'), basis };
  const { pull } = merge(MISTYPED, [press], [{ action: 'exemption', owner: 'bob' }, press]);
  for (const folder of [0, 1].map(pull)) {
    expect(stateOf(folder, 'ada').extensions).toEqual(['2020-02-08T12:00']);
    expect(findingsIn(folder, 'double-decision')).toEqual([]);
    const { id } = termIn(folder).book.decisions.of('ada').find(isCounting);
    new Desk(folder).send({ action: 'revoke', id });
    expect(stateOf(folder, 'ada').extensions).toEqual(['2021-02-20T12:00']);
  }
});

it('holds back both students to whom an old login was given', () => {
  const rename = (next: string) => [{ action: 'rename', lab: '', owner: '', old: 'eda', new: next }];
  const folder = merge({}, rename('ada'), rename('bob')).pull(0);
  const held = findingsIn(folder, 'double-decision').flatMap(({ cases }) =>
    cases.map(({ one }) => one.login),
  );
  expect(new Set(held)).toEqual(new Set(['ada', 'bob']));
});

it('keeps an adjustment deleted while another assistant records the first one', () => {
  const typed = [1, 2, 3, 4, 5].map((points) => `a${points},points,${points}`);
  const { own, pull } = merge(adjustments(...typed), [{ action: 'points', points: '6' }], []);
  const text = readFileSync(join(own[1], 'adjustments.csv'), 'utf8');
  writeInto(own[1], { 'adjustments.csv': text.replace(/^a3,.*\n/m, '') });
  commit(own[1]);
  expect(termIn(pull(0)).book.adjustments.map(({ value }) => value)).toEqual(['1', '2', '4', '5', '6']);
});

it('merges times of neighboring uploads, although git repeats the row between them', () => {
  const files = rows(...[0, 1, 2, 3, 4].map((n) => `3,ada,upload${n},,,none,0`));
  const time = (n: number) => ({
    action: 'time',
    commit: folderKey(`upload${n}`),
    at: `2020-02-05T1${n}:00Z`,
  });
  const folder = merge(files, [time(0), time(3)], [time(1), time(4)]).pull(0);
  const hours = () =>
    termIn(folder)
      .book.rowsOf('lab3', 'ada')
      .map(({ submittedAt }) => submittedAt?.slice(11, 13))
      .sort();
  expect(hours()).toEqual(['10', '11', '13', '14', undefined]);
  new Desk(folder).send(time(2));
  expect([hours(), findingsIn(folder, 'double-decision')]).toEqual([['10', '11', '12', '13', '14'], []]);
});

it('does not let two assistants each revoke one of two answers', () => {
  const folder = merge({}, ...['1', '2'].map((points) => [{ action: 'points', points }])).pull(0);
  const [first, second] = findingsIn(folder, 'double-decision')
    .flatMap(offersOf)
    .map(({ type, lab, values, basis }) => ({ action: type, lab, ...values, basis }));
  new Desk(folder, 'one').send(first, first);
  expect(() => new Desk(folder, 'other').send(second)).toThrow('out of date');
});

it('counts a removed row that is typed again, and asks about it', () => {
  const folder = termWith(TERM);
  new Desk(folder).send(extension('09'), UNDO);
  appendFileSync(join(folder, 'extensions.csv'), '3,ada,2020-02-09 12:00,why\n');
  expect([scoreIn(folder), findingsIn(folder, 'double-decision').length]).toEqual(['64 points', 1]);
});

it('merges to the same state in either order, and keeps what only one assistant decided', () => {
  const side = fc.array(fc.oneof(forms, forms, forms, fc.constant<Form>(UNDO)), {
    minLength: 1,
    maxLength: 4,
  });
  fc.assert(
    fc.property(fc.constantFrom({}, OLD_TABLES), side, side, (files, ...sides) => {
      const { own, pull } = merge(files, ...sides);
      const merged = [0, 1].map(pull);
      for (const login of ['ada', 'bob']) {
        const state = stateOf(merged[0], login);
        expect(stateOf(merged[1], login)).toEqual(state);
        const idle = sides.findIndex((all) => all.every(({ owner }) => owner !== login));
        if (idle >= 0) expect(state).toEqual(stateOf(own[1 - idle], login));
      }
    }),
    { seed: 1, numRuns: 6, endOnFailure: true },
  );
});
