import '../../term-model/mocks.ts';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { TOKEN } from '../../../bench/canvas/stand-in.ts';
import { DAY, DUE } from '../../term-model/world.ts';
import { canvasTerm, dueTerm } from './term.ts';

it('takes a term from an empty folder to scores in Canvas, and then has nothing to do', async () => {
  const term = await dueTerm();
  const { canvas, office } = term;
  canvas.state.latePercent = 10;
  term.lab3.points_possible = 20;
  const labGrade = canvas.assign({ name: 'Lab grade', submission_types: ['none'] });
  const { printed, exitCode } = await term.deadline();
  expect(printed).toMatch(/Scores for Canvas\n.*ann@example.edu {2}20 of 20.*wrote 2 scores and 3 comments/s);
  expect(exitCode, printed).toBe(0);
  expect(
    office
      .table('submissions.csv')
      .map(({ submittedAt, timeSource }) => [Date.parse(submittedAt), timeSource]),
  ).toEqual([-2, -1, 0.5].map((days) => [DUE.lab3 + days * DAY, 'canvas']));
  expect([term.scores(), term.scores(labGrade)]).toEqual([
    [20, 16, null],
    [100, 80, 0],
  ]);
  expect(term.comments(term.ann)).toMatchObject([
    { attempt: 2, page: expect.stringContaining('100 of 100 points') },
  ]);
  expect(JSON.stringify([office.files(), printed])).not.toMatch(
    new RegExp(`${TOKEN}|secret-verifier|secret-signature`),
  );

  canvas.requests.length = 0;
  expect((await term.run('deadline --yes')).exitCode).toBe(0);
  expect(
    canvas.requests.filter(({ method, url }) => method !== 'GET' || url.pathname.includes('files')),
  ).toEqual([]);
});

it('reads all pages, with at most one request for 50 students', async () => {
  const term = await canvasTerm();
  for (let index = 0; index < 297; index++) term.enroll(`s${index}`);
  term.upload(term.canvas.state.people.at(-1), 80, -1);
  await term.on(1).run(`collect --lab 3 --canvas ${term.canvas.address}`);
  expect(term.office.table('roster.csv').map(({ canvasId }) => canvasId)).toEqual(
    term.canvas.state.people.map(({ id }) => id),
  );
  expect(term.office.table('submissions.csv')).toMatchObject([{ owner: 's296@example.edu' }]);
  term.canvas.requests.length = 0;
  await term.run('collect --lab 3');
  expect(term.canvas.requests.length).toBeLessThanOrEqual(300 / 50 + 5);
});

it('tells each student of a broken upload, her verdict and her score, once', async () => {
  const term = await canvasTerm();
  const { canvas, ann, bob, cyd } = term;
  term.upload(ann, 100, -1);
  canvas.submit(term.lab3, bob, DUE.lab3 - DAY, { '<b>report.pdf': Buffer.from('%PDF') });
  term.upload(cyd, 0, -1);
  for (const day of [0.3, 0.4]) await term.on(day).deadline();
  expect(term.comments(ann)).toMatchObject([
    { text: expect.stringContaining('passes so far'), page: expect.not.stringContaining('100 of 100') },
  ]);
  expect(term.comments(bob)).toMatchObject([
    { text: expect.stringContaining("can't grade"), page: expect.stringContaining('report.pdf') },
  ]);
  expect(term.comments(cyd)).toMatchObject([{ page: expect.stringContaining('only the starter code') }]);
  expect(term.scores()).toEqual([null, null, null]);
  term.upload(bob, 80, 0.5);
  for (const day of [1, 3, 4]) await term.on(day).deadline();
  expect(
    term.comments(bob).map(({ text, attempt }) => [/can't grade|passes|score/.exec(text)[0], attempt]),
  ).toEqual([
    ["can't grade", 1],
    ['passes', 2],
    ['score', 2],
  ]);
});

it('tells of a broken upload also in a course without early verdicts', async () => {
  const term = await canvasTerm({ rules: { earlyVerdict: false } });
  term.upload(term.ann, 100, -1);
  term.canvas.submit(term.lab3, term.bob, DUE.lab3 - DAY, {});
  await term.on(0.5).deadline();
  expect([term.ann, term.bob].map((one) => term.comments(one).length)).toEqual([0, 1]);
});

it('gives each partner her own page and score', async () => {
  const term = await canvasTerm({ labs: ['lab4'] });
  term.upload(term.bob, 80, 1, 'lab4');
  await term.on(1.5).deadline();
  await term.run('adjust --student s-ann --lab 4 --points=+5 --reason hospital --by ta');
  await term.on(5).deadline();
  expect(term.scores(term.lab4)).toEqual([85, 80, null]);
  expect(
    [term.ann, term.bob].map((one) => term.comments(one, term.lab4).at(-1).page.includes('hospital')),
  ).toEqual([true, false]);
  expect(term.office.table('submissions.csv')).toMatchObject([{ owner: 'north' }]);
});

it('keeps a corrected time, and a copy that Canvas has lost', async () => {
  const term = await dueTerm();
  await term.deadline();
  await term.run("enter time --student s-bob --lab 3 --at '2020-02-06 20:00' --by ta");
  for (const file of term.canvas.state.files.values()) if (file.name === 'work.zip') file.bytes = undefined;
  expect((await term.deadline()).exitCode).toBe(0);
  expect(term.play.lab('bob@example.edu', 'lab3')).toMatchObject({ released: '80.00', daysLate: '0' });
});

it("gives a download's copy its time, and goes back to downloads", async () => {
  const term = await canvasTerm();
  term.canvas.state.lastId = 1000n;
  const dee = term.enroll('dee');
  term.upload(dee, 80, 0.5);
  await term.deadline();
  const [[id, { bytes }]] = term.canvas.state.files;
  const from = join(term.office.write(`../in/exampledee_LATE_${dee.id}_${id}_work.zip`, bytes), '..');
  await term.on(3).run(`collect --lab 3 --from ${from} --downloaded now`);
  await term.deadline();
  expect(term.office.table('submissions.csv')).toMatchObject([{ timeSource: 'canvas' }]);
  expect(term.scores().at(-1)).toBe(80);
  vi.stubEnv('CANVAS_TOKEN', '');
  const again = await term.run(`deadline --lab 3 --from ${from} --downloaded now --yes`);
  expect(again.printed).toContain('Nothing new to release');
  expect(term.office.table('submissions.csv')).toHaveLength(1);
});

it.each([
  ['a token for other sections', ({ canvas }) => Object.assign(canvas, { visibleSections: ['B'] })],
  [
    'a file that fails',
    ({ canvas }) =>
      Object.assign(canvas, {
        intercept: ({ url }, carryOut) =>
          url.search.includes('signature') && url.pathname.endsWith(String([...canvas.state.files.keys()][2]))
            ? [200, 'Log in']
            : carryOut(),
      }),
  ],
])('holds back work that %s hides, until a later run has it', async (_, hide) => {
  const term = await dueTerm();
  term.upload(term.cyd, 100, -1);
  await term.on(-3).deadline();
  hide(term);
  expect((await term.on(3).deadline()).exitCode).toBe(1);
  expect([
    term.play.lab('bob@example.edu', 'lab3').released,
    term.comments(term.bob),
    term.scores()[2],
  ]).toEqual(['', [], 100]);
  expect(term.office.read('left.csv')).toBe('');
  Object.assign(term.canvas, { visibleSections: undefined, intercept: (_, carryOut) => carryOut() });
  expect((await term.deadline()).exitCode).toBe(0);
  expect(term.scores()).toEqual([100, 80, 100]);
});

it('writes the scores of work on GitHub, and no comments', async () => {
  const term = await canvasTerm({ platform: 'github' });
  term.bob.sisId = 's-Bob';
  term.cyd.section = 'A';
  term.canvas.submit(term.lab3, term.ann, DUE.lab3 - DAY, { 'report.pdf': Buffer.from('%PDF') });
  await term.play.now('lab3', { kind: 'work', who: 'ann', code: 3 });
  const { printed } = await term.on(3).deadline('--org course');
  expect([term.scores(), term.comments(term.ann)], printed).toEqual([[80, null, null], []]);
  expect(term.play.repositoryOf({ who: 'ann', lab: 'lab3' }).pages.get('lab3.md')).toContain('80 of 100');
});

it('posts a verdict that changes back, and a resit', async () => {
  const term = await canvasTerm();
  term.upload(term.ann, 80, -1);
  await term.on(0.5).deadline();
  for (const points of ['-30', '+30']) {
    await term.run(`adjust --student s-ann --lab 3 --points=${points} --reason why --by ta`);
    await term.deadline();
  }
  expect(term.comments(term.ann).map(({ text }) => text.includes('passes'))).toEqual([true, false, true]);
  await term.on(9).deadline();
  await term.run("resit --student s-bob --lab 3 --until '2020-02-25 12:00' --reason ill --by ta");
  await term.deadline();
  expect(term.comments(term.bob).at(-1).page).toContain('25 February');
});

it('goes on when an assignment is renamed, or a later one has a bad setting', async () => {
  const term = await dueTerm({
    labs: ['lab3', 'lab4'],
    rules: { slipDays: { free: 0, percentPerExtraDay: 10 } },
  });
  await term.on(-3).deadline();
  term.lab3.name = 'Elections (closed)';
  term.lab4.grade_group_students_individually = false;
  expect(await term.on(1).deadline()).toMatchObject({
    exitCode: 1,
    errors: expect.stringContaining('Individually'),
  });
  expect(term.scores()[0]).toBe(100);
});

it('releases work on GitHub from cron while Canvas is down, and writes the scores later', async () => {
  const term = await canvasTerm({ platform: 'github' });
  await term.play.now('lab3', { kind: 'work', who: 'ann', code: 3 });
  await term.on(0.5).deadline('--org course');
  term.canvas.intercept = () => [503, ''];
  expect((await term.on(3).deadline()).exitCode).toBe(2);
  expect(term.play.repositoryOf({ who: 'ann', lab: 'lab3' }).pages.get('lab3.md')).toContain('80 of 100');
  term.canvas.intercept = (_, carryOut) => carryOut();
  await term.deadline();
  expect(term.scores()[0]).toBe(80);
});
