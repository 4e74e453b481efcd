import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { postAnswers } from '../../src/platforms/github/post-answers.ts';
import { previewOf } from '../../src/term/gradebook/decisions/remedies/preview.ts';
import { scoreDetails } from '../../src/term/gradebook/grades/score-details.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { resultFiles } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';
import {
  A,
  B,
  CASES,
  extensions,
  findingsIn,
  groups,
  LATE,
  NOW,
  ON_TIME,
  offersOf,
  roster,
  rows,
  termIn,
  termWith,
} from './cases.ts';
import { Desk, UNDO } from './desk.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

/** Ada and Bob share 80 points that are one day late. */
const pair = (more = {}) =>
  termWith({
    ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
    ...groups('3,north,ada', '3,north,bob'),
    ...rows(`3,north,clone,${A},${LATE},push,0`),
    ...resultFiles({ owner: 'north', at: LATE, points: 80 }),
    ...more,
  });
const run = (folder: string, words: string) =>
  runCommand(folder, ...words.split(' '), '--private', folder, '--by', 'ta');
const decide = async (folder: string, words: string) => {
  const { stdout, stderr, exitCode } = await run(folder, `${words} --lab 3 --reason why`);
  expect([exitCode, stderr]).toEqual([0, '']);
  return stdout;
};
const read = (folder: string, file: string) => readFileSync(join(folder, file), 'utf8');
const TWO_EXTENSIONS = extensions('3,ada,2020-03-20T12:00,ill', '3,ada,2020-02-20T12:00,travel');

describe('a command prints', () => {
  it('the deadline and the score before and after an extension, only for its student', async () => {
    const stdout = await decide(pair(), 'enter extension --student ada --until 2020-02-20T12:00');
    expect(stdout).toMatch(/^ada, lab3: deadline Thu 6 February 2020 \S+ → Thu 20 February 2020 12:00$/m);
    expect(stdout).toContain('ada, lab3: score 80 points, 1 late day → 80 points\n');
    expect(stdout).not.toMatch(/^bob.*→/m);
  });

  it("the effect of one member's time on her partner", async () => {
    const { stdout } = await run(pair(), `enter time --student ada --lab 3 --at ${ON_TIME}`);
    expect(stdout).toContain('ada, bob, lab3: score 80 points, 1 late day → 80 points\n');
  });

  it('each row that it removes', async () => {
    const folder = pair(extensions('3,ada,2020-02-20T12:00,ill', '3,bob,2020-02-20T12:00,away'));
    const stdout = await decide(folder, 'enter extension --student north --remove');
    expect(stdout).toContain(': extension until Thu 20 February 2020 12:00 in lab3 for ada (ill)\nRevoked ');
    expect(stdout).toContain(': extension until Thu 20 February 2020 12:00 in lab3 for bob (away)\n');
    expect(stdout).toContain('ada, bob, lab3: score 80 points → 80 points, 1 late day');
  });

  it('the adjustment that it revokes, and the lab grade', async () => {
    const folder = pair();
    await decide(folder, 'adjust --student ada --points=-40');
    const { stdout } = await run(folder, 'adjust --student ada --kind revoke --value a1 --reason wrong');
    expect(stdout).toMatch(/^Revoked a1-\S+: points -40 in lab3 for ada \(why\)$/m);
    expect(stdout).toContain('ada, lab3: score 40 points, 1 late day, not passed → 80 points, 1 late day');
    expect(stdout).toContain(
      'ada: lab grade 20.00 → 40.00; lab part not passed → not final; letter F → none',
    );
  });

  it('that a student who left gets no grades', async () => {
    expect((await run(pair(), 'enter left --login bob')).stdout).toContain('bob: no longer gets grades');
  });

  it('the score that a confirmation lets through', async () => {
    const stdout = await decide(termWith(CASES['distant-extension']), 'confirm --student ada');
    expect(stdout).toMatch(/^ada, lab3: state held back → not final, with /m);
  });

  it.each([
    [
      'adjust --kind carried-over --value 70',
      'adjust --points +10',
      /stays 70 points, because a1-\S+ \(carried-over\)/,
    ],
    [
      'adjust --kind misconduct --value 0',
      'adjust --points +10',
      /stays 0 points.*because a1-\S+ \(misconduct\)/,
    ],
    ['enter exemption', 'adjust --points +10', /stays exempt, because the student is exempt/],
    ['adjust --points +20', 'adjust --points +5', /stays 100 points.*between 0 and 100/],
    ['enter extension --until 2020-03-20T12:00', 'adjust --kind late-registration --value 2', /no late day/],
    [
      'enter extension --until 2020-03-20T12:00',
      'enter extension --until 2020-02-20T12:00',
      /stays Fri 20 March 2020 12:00, because the latest extension counts/,
    ],
  ])('why, after %s, %s has no effect', async (first, second, reason) => {
    const folder = pair();
    await decide(folder, `${first} --student ada`);
    const stdout = await decide(folder, `${second} --student ada`);
    expect(/^ada, lab3: no effect on the .*/m.exec(stdout)?.[0]).toMatch(reason);
  });
});

describe('a removal', () => {
  it.each([
    ['extension --student ada', TWO_EXTENSIONS, ['2020-03-20T12:00 (ill)', '2020-02-20T12:00 (travel)']],
    [
      'extension --student north',
      extensions('3,ada,2020-03-20T12:00,ill', '3,bob,2020-02-20T12:00,all'),
      ['ada, until 2020-03-20', 'bob, until 2020-02-20'],
    ],
    [
      `choice --student north --commit ${B}`,
      { 'choices.csv': `lab,owner,commit,reason\n3,north,${A},x\n` },
      [A],
    ],
    [
      'repository --student north --repository new',
      { 'repositories.csv': 'lab,owner,repository\n3,north,old\n' },
      ['north, old'],
    ],
  ])('of the %s is refused, and lists the rows', async (words, files, listed) => {
    const folder = pair(files);
    const { exitCode, stderr } = await run(folder, `enter ${words} --lab 3 --remove`);
    const [[file, text]] = Object.entries(files);
    expect([exitCode, read(folder, file)]).toEqual([2, text]);
    for (const row of listed) expect(stderr).toContain(row);
  });

  it.each(['until', 'replaces'])('with --%s takes only that extension', async (option) => {
    const folder = pair(TWO_EXTENSIONS);
    await decide(folder, `enter extension --student ada --${option} 2020-03-20T12:00 --remove`);
    expect(termIn(folder).book.extensions.map(({ reason }) => reason)).toEqual(['travel']);
  });
});

describe('a button', () => {
  it('says which of two extensions it removes or keeps', () => {
    const folder = pair(TWO_EXTENSIONS);
    const offers = offersOf(findingsIn(folder, 'idle-extension')[0]);
    expect(offers.map((one) => [one.label, previewOf(termIn(folder).book, one, 'lab3')])).toEqual([
      ['Remove the extension until Fri 20 March 2020 12:00', 'due Thu 20 February 2020 12:00, 80 points'],
      ['Remove the extension until Thu 20 February 2020 12:00', 'due Fri 20 March 2020 12:00, 80 points'],
      ['Keep the deadline of Fri 20 March 2020 12:00', '80 points'],
    ]);
  });

  it('shows its effect in plain words, and that of undoing it', () => {
    const folder = pair();
    const desk = new Desk(folder).send({ action: 'extension', until: '2020-02-20T12:00' });
    const activity = { ...desk.activity, ...desk.last };
    const { effects } = activity.change;
    expect(effects).toEqual([
      'Recorded for ada in Lab 3: extension until Thu 20 February 2020 12:00 (why)',
      expect.stringMatching(/^ada, Lab 3: deadline Thu 6 February 2020 \S+ → Thu 20 February 2020 12:00$/),
      'ada, Lab 3: score 80 points, 1 late day → 80 points',
    ]);
    const page = siteOf(termIn(folder), '', { isServed: true, activity }).get('index.html')();
    expect(page).toContain('ada, Lab 3: score 80 points, 1 late day → 80 points');
    expect(desk.send(UNDO).last.message).toContain('score 80 points → 80 points, 1 late day');
  });
});

describe('points without effect', () => {
  it('are marked on the page of their student', async () => {
    const folder = pair();
    for (const points of ['+20', '+5', '0']) await decide(folder, `adjust --student ada --points ${points}`);
    const { book, students } = termIn(folder);
    const { assessment } = students[0].labs.find(({ work }) => work.lab === 'lab3');
    expect(scoreDetails(book.course, assessment).reasons).toEqual([
      '+20: why',
      '+5, without effect on the score: why',
      '0: why',
    ]);
  });

  it.each([
    [[], '+10', '+10 points: why'],
    [[], '0', 'The score stays as it is: why'],
    [['ada'], '+10', 'Your personal page shows your score: why'],
    [['ada', 'bob'], '+10', 'The score stays as it is: why'],
  ])(
    'are not claimed in an answer, which waits for the release (fixed: %j, points: %s)',
    async (fixed, points, comment) => {
      const request = {
        lab: 'lab3',
        owner: 'north',
        issue: 1,
        by: 'ada',
        check: '',
        reason: 'Low',
        at: LATE,
        url: 'u',
      };
      const folder = pair({ 'regrade-requests.json': JSON.stringify([request]) });
      for (const login of fixed)
        await decide(folder, `adjust --student ${login} --kind misconduct --value 70`);
      await decide(folder, `adjust --student north --points ${points} --request 1`);
      const github = { comments: async () => [], issues: async () => [], answer: vi.fn() };
      const post = (term = termIn(folder)) =>
        postAnswers(
          github,
          'course',
          'lab3-north',
          term,
          term.labs.find(({ id }) => id === 'lab3').owners[0],
        );
      expect(await post()).toBe(0);
      await run(folder, 'release --lab 3');
      await post();
      expect(github.answer.mock.calls).toEqual([['course', 'lab3-north', 1, comment]]);
    },
  );
});
