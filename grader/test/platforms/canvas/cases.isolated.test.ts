import '../../term-model/mocks.ts';
import { expect, it } from 'vitest';
import { canvasTerm, dueIn, dueTerm } from './term.ts';

it('makes one case of a section with a later date, and one button ends it', async () => {
  const term = await dueTerm();
  term.lab3.overrides.A = dueIn('lab3', 1);
  term.upload(term.cyd, 100, -1);
  const ran = await term.on(4).deadline();
  const shown = ran.printed.slice(0, ran.printed.indexOf('— Changes'));
  expect(shown.match(/Canvas has the due date|enter -- canvas-date|confirm -- --lab/g)).toHaveLength(3);
  expect(term.scores()).toEqual([null, null, 100]);
  await term.office.tryOut(async () => {
    await term.press(ran, 'Keep our deadline');
    await term.run('report');
    expect(term.play.lab('bob@example.edu', 'lab3')).toMatchObject({ open: '', daysLate: '1' });
  });
  await term.press(ran, 'for all of them');
  expect((await term.deadline()).exitCode).toBe(0);
  expect(term.play.lab('bob@example.edu', 'lab3')).toMatchObject({ released: '80.00', daysLate: '0' });
});

it('holds no one back for an earlier date', async () => {
  const term = await dueTerm();
  term.lab3.due_at = dueIn('lab3', -1);
  const ran = await term.deadline();
  expect([ran.exitCode, term.scores()]).toEqual([1, [100, 80, null]]);
  await term.press(ran, 'Keep our deadline');
  expect((await term.deadline()).exitCode).toBe(0);
});

it('asks about a student whom Canvas has excused', async () => {
  const term = await dueTerm();
  term.canvas.grade(term.lab3, term.bob, 'EX');
  const ran = await term.deadline();
  expect(term.play.lab('bob@example.edu', 'lab3').released).toBe('');
  await term.press(ran, 'Exempt from the lab');
  expect((await term.deadline()).exitCode).toBe(0);
  expect(term.canvas.submission(term.lab3, term.bob).excused).toBe(true);
});

it.each([
  ['Replace it with our grade', 80],
  ['Add 10 points here too', 90],
])('keeps a grade that staff changed, until they press "%s"', async (label, score) => {
  const term = await dueTerm();
  await term.deadline();
  term.canvas.grade(term.lab3, term.bob, '90');
  const ran = await term.deadline();
  expect([ran.exitCode, term.scores()[1]]).toEqual([1, 90]);
  await term.press(ran, label);
  expect([(await term.deadline()).exitCode, term.scores()[1]]).toEqual([0, score]);
  term.play.wait();
  term.canvas.grade(term.lab3, term.bob, '95');
  expect([(await term.deadline()).exitCode, term.scores()[1]]).toEqual([1, 95]);
});

it('keeps a grade that staff enter during the run', async () => {
  const term = await dueTerm();
  term.canvas.intercept = ({ method }, carryOut) => {
    if (method === 'PUT') term.canvas.grade(term.lab3, term.bob, '55', 'none');
    return carryOut();
  };
  expect([(await term.deadline()).exitCode, term.scores()]).toEqual([1, [100, 55, null]]);
});

it("replaces Canvas's score for missing work, and undoes its deduction after a new attempt", async () => {
  const term = await dueTerm({ rules: { slipDays: { free: 2, maxLateDays: 2 } } });
  term.canvas.state.latePercent = 10;
  term.canvas.submission(term.lab3, term.bob).entered = 0;
  await term.deadline();
  term.upload(term.bob, 60, 3.5);
  expect(term.scores()[1]).toBe(40);
  await term.on(4).deadline();
  expect(term.scores()[1]).toBe(80);
});

it('reports a score that Canvas did not keep, or refuses, and writes the others', async () => {
  const term = await dueTerm();
  term.upload(term.cyd, 60, -1);
  await term.on(-3).deadline();
  term.cyd.state = 'completed';
  term.canvas.intercept = ({ body }, carryOut) =>
    body.includes('posted_grade%5D=80') ? [200, {}] : carryOut();
  const { exitCode, errors } = await term.on(3).deadline();
  expect([exitCode, term.scores()]).toEqual([1, [100, null, null]]);
  expect(errors).toMatch(/bob@example.edu: Canvas shows another score.*cyd@example.edu: Canvas refused/s);
});

it('adds students with --yes, but removes none and changes no past group', async () => {
  const term = await canvasTerm({ labs: ['lab4'] });
  const { office } = term;
  const groups = () =>
    office.table('groups.csv').map(({ group, login }) => `${group} ${login.split('@')[0]}`);
  await term.deadline();
  term.enroll('dee', { group: 'South', name: '=Dee()' });
  term.enroll('eve', { state: 'inactive' });
  await term.deadline();
  expect(groups()).toEqual(['north ann', 'north bob', 'south cyd', 'south dee']);
  expect(office.table('roster.csv').at(-1)).toMatchObject({ name: "'=Dee()", section: 'A' });
  term.upload(term.ann, 80, 1, 'lab4');
  term.bob.group = 'South';
  term.cyd.state = 'inactive';
  const before = [office.read('roster.csv'), groups()];
  expect(await term.on(2.5).deadline()).toMatchObject({
    exitCode: 1,
    errors: expect.stringContaining('has dropped the course'),
  });
  expect([office.read('roster.csv'), groups(), office.read('left.csv')]).toEqual([...before, '']);
  await term.answering((question) => !question.includes('groups'));
  expect([office.table('left.csv'), groups()]).toMatchObject([[{ login: 'cyd@example.edu' }], before[1]]);
  expect((await term.deadline()).printed).not.toContain('In Canvas:');
});

it('holds back a student whose upload Canvas shares with another group', async () => {
  const term = await canvasTerm({ labs: ['lab4'] });
  await term.deadline();
  term.cyd.group = 'North';
  term.upload(term.ann, 80, 1, 'lab4');
  expect((await term.on(5).deadline()).printed).toContain(
    'also belongs to a student who is not in this group',
  );
  expect(term.scores(term.lab4)).toEqual([null, null, null]);
  await term.answering(() => true);
  expect(term.scores(term.lab4)).toEqual([80, 80, 80]);
});

it('matches a roster by ids, and asks about a name', async () => {
  const term = await dueTerm();
  term.office.write('roster.csv', [
    'name;login;studentId;note',
    'A. E.;ann;s-ann;x',
    'bob Example;bob;;y',
    'Cyd;cyd;s-cyd;z',
  ]);
  await term.deadline();
  expect([term.office.read('roster.csv').split('\n').length, term.scores()]).toEqual([5, [100, null, null]]);
  await term.answering(() => true);
  expect(term.office.read('roster.csv')).toContain(`bob Example;bob;;y;;${term.bob.id}`);
  expect(term.scores()).toEqual([100, 80, null]);
});

it('gives groups with unusable names their id, and keeps the groups of a table for all labs', async () => {
  const term = await canvasTerm({ labs: ['lab4'] });
  await term.deadline();
  term.office.write('groups.csv', ['group,login', 'Team 1,s-ann', 'Team 1,s-bob']);
  term.cyd.group = 'None';
  expect((await term.deadline()).exitCode).toBe(0);
  expect(term.office.table('groups.csv').map(({ group }) => group)).toEqual([
    'team-1',
    'team-1',
    `none-${term.canvas.idOf('None')}`,
  ]);
});

it.each([
  ['before the deadline', 1.5],
  ['and cron learns of it only afterwards', 5],
])("doesn't give a group's score to a student who left it %s", async (_, day) => {
  const term = await canvasTerm({ labs: ['lab4'] });
  await term.deadline();
  term.bob.group = undefined;
  term.upload(term.ann, 80, 1, 'lab4');
  await term.on(day).deadline();
  await term.on(5).deadline();
  expect(term.scores(term.lab4)).toEqual([80, null, null]);
});

it('asks about each leaver, and then accepts that Canvas takes no score for one who stays', async () => {
  const term = await dueTerm();
  await term.on(-3).deadline();
  term.bob.state = term.cyd.state = 'completed';
  const answers = [false, true];
  await term.on(3).answering(() => answers.shift() ?? true);
  expect(term.office.table('left.csv')).toMatchObject([{ login: 'cyd@example.edu' }]);
  expect((await term.deadline()).exitCode).toBe(0);
  term.cyd.state = 'active';
  expect((await term.deadline()).errors).toContain('cyd@example.edu is in left.csv, but enrolled');
});

it.each([30, 7, 250])('takes over a grade of an assignment with %i points', async (points) => {
  const term = await dueTerm();
  term.lab3.points_possible = points;
  await term.deadline();
  term.canvas.grade(term.lab3, term.bob, '5.01');
  await term.press(await term.deadline(), 'here too');
  expect([(await term.deadline()).exitCode, term.scores()[1]]).toEqual([0, 5.01]);
});

it('replaces a changed grade only if the confirmation names it, and `publish` says that it stays', async () => {
  const term = await dueTerm();
  await term.run(`collect --lab 3 --canvas ${term.canvas.address}`);
  await term.deadline();
  term.canvas.grade(term.lab3, term.bob, '90');
  const ran = await term.run(`publish --lab 3 --canvas ${term.canvas.address}`);
  expect(ran).toMatchObject({ exitCode: 1, printed: expect.stringContaining('has entered 90 of 100') });
  expect((await term.run('confirm --student s-bob --lab 3 --reason why --by ta')).exitCode).toBe(2);
  await term.press(ran, 'Replace it with our grade');
  expect([(await term.run('publish --lab 3')).exitCode, term.scores()]).toEqual([0, [100, 80, null]]);
});
