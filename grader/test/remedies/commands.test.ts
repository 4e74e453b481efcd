import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { utils, write } from '@e965/xlsx';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { needsGitHub, perform, undo } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { commandOf } from '../../src/term/gradebook/decisions/remedies/command.ts';
import { missingFields } from '../../src/term/gradebook/decisions/remedies/offers.ts';
import { previewOf } from '../../src/term/gradebook/decisions/remedies/preview.ts';
import { isCounting } from '../../src/term/gradebook/facts/records/decided.ts';
import { describeScores } from '../../src/term/gradebook/grades/what-if.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { UndoLog } from '../../src/term/report/undo-log.ts';
import { folderWith, resultFiles, writeInto } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import {
  A,
  B,
  CASES,
  extensions,
  findingsIn,
  findingsOfTerm,
  gradeByHand,
  groups,
  KINDS_WITH_REMEDIES,
  LATE,
  NOW,
  ON_TIME,
  offersOf,
  roster,
  rows,
  TYPED,
  termIn,
  termWith,
  VARIANTS,
} from './cases.ts';
import { Desk } from './desk.ts';
import { wordsOf } from './words.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const tablesIn = (folder: string) =>
  Object.fromEntries(
    readdirSync(folder)
      .filter((name) => /\.csv/.test(name))
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

describe.each([...KINDS_WITH_REMEDIES, ...Object.keys(VARIANTS)])('the finding %s', (kind) => {
  it('is settled by each command that report prints for it', async () => {
    const reported = termWith(CASES[kind]);
    const { stdout } = await runCommand(reported, 'report', '--private', reported, '--by', 'ta');
    const undecided = termIn(reported);
    const [finding] = findingsOfTerm(undecided, kind);
    const { key, labs, owners } = finding;
    const offers = offersOf(finding).filter((one) => !needsGitHub(one));
    expect(offers).not.toEqual([]);
    for (const offer of offers) {
      expect(stdout).toContain(commandOf(offer, { private: reported, by: 'ta' }));
      const folder = scratchFolder();
      cpSync(reported, folder, { recursive: true, preserveTimestamps: true });
      const given = { private: folder, by: 'ta' };
      const preview = previewOf(undecided.book, offer, labs[0]);
      const run = (values = {}) =>
        runCommand(
          folder,
          ...wordsOf(commandOf({ ...offer, values: { ...offer.values, ...values } }, given)),
        );
      if (offer.type.startsWith('grade')) gradeByHand(folder);
      else {
        const missing = missingFields(offer);
        const before = tablesIn(folder);
        if (missing.length > 0) expect([(await run()).exitCode, tablesIn(folder)]).toEqual([2, before]);
        const typed = Object.fromEntries(missing.map((field) => [field, TYPED[field]]));
        const first = await run(typed);
        expect(first).toMatchObject({ exitCode: 0, stderr: '' });
        const after = tablesIn(folder);
        expect([(await run(typed)).exitCode, tablesIn(folder)]).toEqual([0, after]);
        if (first.stdout.includes(': not graded yet')) gradeByHand(folder);
      }
      const decided = termIn(folder);
      const left = findingsOfTerm(decided).flatMap((one) => (one.key === key ? one.cases : []));
      // Misconduct is decided for each side.
      expect(
        left.map(({ one }) => one.login),
        offer.label,
      ).toEqual(offer.type === 'misconduct' ? owners.filter((owner) => owner !== offer.name) : []);
      if (preview === undefined) continue;
      const { book } = decided;
      expect(
        describeScores(
          book,
          offer.logins.map((login) => book.recordOf(login)),
          labs[0],
          offer.type === 'extension',
        ),
      ).toBe(preview);
    }
  });
});

it('dismisses a suspicion for one side after the misconduct of the other, until that is undone', () => {
  const folder = termWith(CASES['identical-code']);
  const [read, author] = [() => termIn(folder).book, { by: 'ta', at: NOW }];
  const offers = () => findingsIn(folder, 'identical-code').flatMap(offersOf);
  const take = (offer) => perform(folder, read, { ...offer, values: { ...offer.values, ...TYPED } }, author);
  const [dismissal, ofAda] = offers();
  const edits = take(ofAda);
  expect(describeScores(read(), [read().recordOf('ada')], 'lab3')).toMatch(/^5 points/);
  take(dismissal);
  expect(offers()).toEqual([]);
  undo(folder, read, edits, author);
  expect(offers().map(({ logins }) => logins)).toEqual([['ada'], ['ada']]);
});

it('closes an open case with the decision on misconduct, until that is undone', () => {
  const folder = termWith(CASES.misconduct);
  const [read, author] = [() => termIn(folder).book, { by: 'ta', at: NOW }];
  const edits = perform(
    folder,
    read,
    { type: 'misconduct', lab: 'lab3', name: 'ada', values: TYPED },
    author,
  );
  expect(findingsIn(folder)).toEqual([]);
  undo(folder, read, edits, author);
  expect(findingsIn(folder, 'misconduct')).toHaveLength(1);
});

it('offers points for the earlier work of a student whose new group has none', () => {
  const offers = findingsIn(termWith(CASES['group-changed']), 'group-changed').flatMap(offersOf);
  expect(offers.map(({ label }) => label)).toContain('Give points for the work in north');
});

it('offers no release for a changed score while the student is held back', () => {
  const folder = termWith({ ...CASES['changed-score'], ...CASES['running-attempt'] });
  expect(findingsIn(folder, 'changed-score').map(offersOf)).toEqual([[]]);
});

describe('enter', () => {
  const group = (more = {}) =>
    termWith({
      ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
      ...groups('3,north,ada', '3,north,bob'),
      ...rows(`3,north,clone,${A},${ON_TIME},push,0`, `3,north,clone,${B},${LATE},push,1`),
      ...resultFiles(
        { owner: 'north', at: ON_TIME, points: 100 },
        { owner: 'north', commit: B, at: LATE, points: 64 },
      ),
      ...more,
    });
  const enter = (folder: string, words: string) =>
    runCommand(folder, 'enter', ...words.split(' '), '--lab', '3', '--private', folder);

  it("offers one member's extension to the group, without her reason", async () => {
    const folder = group();
    const { stdout } = await enter(folder, 'extension --student ada --until 2020-03-20T12:00 --reason ill');
    expect(stdout).toMatch(/keep their deadline: bob.*personal extension of ada/s);
    const forAll = await runCommand(folder, ...wordsOf(/whole group:\n +(.*)/.exec(stdout)[1]));
    expect(forAll.stdout).not.toMatch(/keep their|personal/);
    expect(termIn(folder).book.extensions).toMatchObject([
      { login: 'ada', reason: 'ill' },
      { login: 'bob', until: '2020-03-20T12:00', reason: 'Extended for the whole group' },
    ]);
  });

  it('offers no extension for a member who is exempt', async () => {
    const folder = group({ 'exemptions.csv': 'lab,login,reason\n3,bob,abroad\n' });
    const ran = await enter(folder, 'extension --student ada --until 2020-03-20T12:00 --reason ill');
    expect(ran).toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining('keep their') });
  });

  it('makes the same offer on the pages', () => {
    const folder = group();
    const desk = new Desk(folder).send({ action: 'extension', until: '2020-03-20T12:00' });
    expect(desk.last.message).toContain('keep their deadline: bob');
    const page = siteOf(termIn(folder), '', { isServed: true }).get('submissions/lab3-north.html')();
    expect(page).toContain('Extend it for the whole group</button>');
  });

  it('offers one remedy to a whole group, and shows its effect', () => {
    const folder = group();
    const offers = offersOf(findingsIn(folder, 'worse-late-version')[0]);
    expect(offers.map((one) => [one.name, one.label, previewOf(termIn(folder).book, one, 'lab3')])).toEqual([
      ['north', 'Count 100', '100 points'],
      ['north', 'Keep 64', '64 points, 1 late day'],
    ]);
  });

  it.each([
    ['extension --until 2020-02-09T12:00 --reason ill', 'extensions.csv', 2],
    ['exemption --reason =1+1', 'exemptions.csv', 2],
    [`choice --commit ${A}`, 'choices.csv', 1],
    ['repository --repository other', 'repositories.csv', 1],
  ])('adds and removes the %s of a group', async (words, file, count) => {
    const folder = group();
    const lines = () => tablesIn(folder)[file].trim().split('\n').slice(1);
    for (const _ of [1, 2]) await enter(folder, `${words} --student north`);
    const entered = lines();
    expect(entered).toHaveLength(count);
    await enter(folder, `${words} --student north --remove`);
    expect(lines()).toEqual([...entered, ...entered.map(() => expect.stringMatching(/,d\d-\w+,d\d-/))]);
    expect(termIn(folder).book.decisions.all.filter(isCounting)).toEqual([]);
  });

  it.each([
    ['extension --student north --until 2019-02-09T12:00 --reason ill', 'has no effect'],
    ['extension --student north --until 2020-02-09T12:00', '--reason is missing'],
    ['extension --student nobody --until 2020-02-09T12:00 --reason ill', 'not in the roster'],
    ['exemption --student north --reason ill --until 2020-02-09T12:00', 'takes no --until'],
    ['choice --student north --commit 1234567', 'aaaaaaaaaaaa: commit'],
    ['time --student north --at 2020-02-06T10:00', 'requires the id of one submission'],
    [`time --student north --commit ${B} --at 2030-02-06T10:00`, 'in the future'],
    ['submission --student north --repository nowhere --at 2020-02-06T10:00', 'does not exist'],
    ['repository --student north --repository course/other', 'not a repository name'],
  ])('refuses %s', async (words, message) => {
    const folder = group();
    const before = tablesIn(folder);
    const { exitCode, stderr } = await enter(folder, words);
    expect([exitCode, stderr, tablesIn(folder)]).toEqual([2, expect.stringContaining(message), before]);
  });

  it('keeps the columns and style of a table, and undoes only rows that are unchanged', () => {
    const text =
      'note;Login;lab;until;reason\r\ncalled;ada;3;2021-02-09 12:00;ill\r\n;bob;4;2020-02-22 12:00;away\r\n';
    const folder = group({ 'extensions.csv': text });
    const read = () => termIn(folder).book;
    const author = { by: 'ta', at: NOW };
    const values = { replaces: '2021-02-09T12:00', until: '2020-02-09T12:00' };
    const correct = () =>
      perform(folder, read, { type: 'extension', lab: 'lab3', name: 'ada', values }, author);
    const edits = correct();
    const [header, ...lines] = text.trim().split('\r\n');
    expect(tablesIn(folder)['extensions.csv'].split('\r\n')).toEqual([
      `${header};days;from;revokes;id;by;at;partOf;saw;settles;key`,
      ...lines,
      expect.stringMatching(/^called;ada;3;2020-02-09T12:00;ill;;;;d1-/),
      expect.stringMatching(/^called;ada;3;2021-02-09 12:00;Replaced;;;same row;d2-/),
      '',
    ]);
    undo(folder, read, edits, author);
    expect(read().extensions.map(({ source }) => source.at(-1))).toEqual(['2', '3']);
    const again = correct();
    writeInto(folder, extensions('3,ada,2020-02-10T12:00,ill'));
    expect(() => undo(folder, read, again, author)).toThrow('decided again since');
  });
});

it.each(['several-times', 'late-upload', 'upload-without-code'] as const)(
  'lists the problem %s once',
  (kind) => {
    const found = findingsIn(termWith(CASES[kind])).filter(({ category }) => category !== 'note');
    expect(found.map((one) => one.kind)).toEqual([VARIANTS[kind] ?? kind]);
  },
);

it('prints the file name of a student on one line', async () => {
  const text = (CASES['wrong-folder']['collected.json'] as string).replace('src/a.ts', 'a\\n  rm b');
  const folder = termWith({ 'collected.json': text });
  const { stdout } = await runCommand(folder, 'report', '--private', folder);
  expect(stdout).toContain('ada, lab3: a   rm b may be work');
});

describe('a form', () => {
  const pair = (name: string, more = {}) => ({
    ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
    ...groups(`3,${name},ada`, `3,${name},bob`),
    ...resultFiles({ owner: name, at: ON_TIME }, { owner: name, commit: B, at: ON_TIME }),
    ...more,
  });
  function served(files) {
    const folder = termWith(files);
    const history = new UndoLog(
      folder,
      () => termIn(folder).book,
      'ta',
      async () => true,
    );
    /** Returns the function that undoes it. */
    const send = (action: string, fields: Record<string, string>) => {
      const { id } = history.submit(action, new URLSearchParams({ lab: 'lab3', ...fields })).change;
      return () => history.submit('undo', new URLSearchParams({ change: id }));
    };
    const expectRefusal = (act: () => unknown, message: string) => {
      const before = tablesIn(folder);
      expect(act).toThrow(message);
      expect(tablesIn(folder)).toEqual(before);
    };
    return { folder, send, expectRefusal };
  }

  it('changes only the member after whom the group is named', () => {
    const until = '2021-02-20T12:00';
    const { folder, send, expectRefusal } = served(
      pair('ada', extensions(`3,ada,${until},ill`, `3,bob,${until},ill`)),
    );
    const { name, values } = findingsIn(folder, 'distant-extension')
      .flatMap(offersOf)
      .find((one) => one.values.remove && one.logins[0] === 'ada');
    send('extension', { owner: name, ...values });
    expect(termIn(folder).book.extensions.map(({ login }) => login)).toEqual(['bob']);
    expectRefusal(() => send('choose', { owner: name, commit: A }), 'all members');
    send('points', { owner: 'ada', points: '5', reason: 'why' });
    send('revoke', { lab: '', owner: 'ada', id: 'a1', reason: 'why' });
    expect(termIn(folder).book.adjustments.at(-1)).toMatchObject({ login: 'ada', kind: 'revoke' });
  });

  it('removes the choice of a group, and keeps that of a member', () => {
    const choices = `lab,owner,commit,reason\n3,bob,${B},own\n`;
    const { folder, send } = served(pair('north', { 'choices.csv': `${choices}3,north,${A},all\n` }));
    send('choose', { owner: 'north', remove: 'yes' });
    expect(termIn(folder).book.choices).toMatchObject([{ owner: 'bob', commit: B }]);
  });

  it('does not bring a choice back beside a later one', () => {
    const { send, expectRefusal } = served(pair('north'));
    send('choose', { owner: 'north', commit: A });
    const undoRemoval = send('choose', { owner: 'north', remove: 'yes' });
    send('choose', { owner: 'north', commit: B });
    expectRefusal(undoRemoval, 'decided again since');
  });

  it('does not move a table away with rows that were entered later', () => {
    const { send, expectRefusal } = served(CASES['unread-file']);
    const undoUse = send('use-file', { file: "extensions (Ada's).csv" });
    send('extension', { owner: 'ada', until: '2020-02-11T12:00', reason: 'still ill' });
    expectRefusal(undoUse, 'has changed since');
  });

  it('undoes a new login in both tables or in none', () => {
    const { folder, send, expectRefusal } = served({});
    const undoLogin = send('login', { lab: '', old: 'ada', new: 'alder' });
    writeInto(folder, roster('Ada Alder,1,birch,ada@example.org,'));
    expectRefusal(undoLogin, 'roster.csv has changed since');
    writeInto(folder, roster('Ada Alder,1,alder,ada@example.org,'));
    undoLogin();
    expect(termIn(folder).book.students).toMatchObject([{ login: 'ada', email: 'ada@example.org' }]);
  });

  it('keeps the old login if the rename cannot be written', () => {
    const workbook = write(utils.book_new(utils.aoa_to_sheet([['old', 'new']])), { type: 'buffer' });
    const { send, expectRefusal } = served({ 'renames.xlsx': workbook });
    expectRefusal(() => send('login', { lab: '', old: 'ada', new: 'alder' }), 'must change renames.xlsx');
  });

  it('takes only the path of a folder inside the private folder', () => {
    const { send, expectRefusal } = served({});
    const add = (repository: string) => () => send('submission', { owner: 'ada', repository, at: TYPED.at });
    expectRefusal(add(folderWith({ 'a.ts': '' })), 'outside the private folder');
    expectRefusal(add('.'), 'the whole private folder');
  });
});
