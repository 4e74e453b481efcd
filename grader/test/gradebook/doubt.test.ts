import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { rulesPage } from '../../src/feedback/formats/rules-page.ts';
import { canBeSettled } from '../../src/term/gradebook/cases/finding.ts';
import { runCommand } from '../run-command.ts';
import { confirm } from './confirm.ts';
import { Uploads } from './doubt.ts';
import { resultFiles, writeInto } from './folders.ts';
import { oslo } from './records.ts';

beforeEach(() => vi.setSystemTime(oslo('2020-03-10T12:00')));
afterEach(() => vi.useRealTimers());

const [ON_TIME, LATE] = ['2020-02-06T12:00', '2020-02-11T12:00'];
const exam = (mark) => ({ 'marks.csv': `login,exam\nada,${mark}\n` });
const passedLab4 = (settings = {}, files = exam(90)) =>
  new Uploads(settings, files).upload('lab4', ON_TIME, 100);
const outcome = (term) => {
  const { labPartPassed, finalPassed, letter } = term.ada().grades;
  return [labPartPassed, finalPassed, letter];
};
const score = (term) => Number(term.ada().grades.labs[0].line.counted.toDecimal());
const run = (term, ...args) => runCommand(term.folder, ...args, '--private', term.folder);

describe('a finding that could change a score', () => {
  it('holds back a late version that is worse, until staff decide', () => {
    const term = passedLab4().upload('lab3', ON_TIME, 100).upload('lab3', '2020-02-07T12:00', 80);
    expect(term.held('lab3')).toEqual(['worse-late-version']);
    confirm(term.book(), ['ada'], { lab: 'lab3', reason: 'r', by: 'ta', at: '2020-03-10' });
    expect(term.held('lab3')).toEqual([]);
  });

  it('holds back whoever an unread file may be about', () => {
    const term = passedLab4().upload('lab3', LATE, 100);
    term.write('roster.csv', `${term.read('roster.csv')}Bob Birch,2,bob,bob@example.org,A\n`);
    const file = (login) =>
      term.write('extensions (1).csv', `lab,login,until,reason\n3,${login},2020-02-12T12:00,ill\n`);
    expect(['ada', 'bob', 'typo'].map((login) => file(login).held('lab3'))).toEqual([
      ['unread-file'],
      [],
      ['unread-file'],
    ]);
  });

  it('holds back a student while her extension runs', () => {
    const term = passedLab4().upload('lab3', ON_TIME, 30);
    term.write('extensions.csv', 'lab,login,until,reason\n3,ada,2020-03-20T12:00,ill\n');
    expect([term.held('lab3'), outcome(term)]).toEqual([
      ['running-attempt'],
      [undefined, undefined, undefined],
    ]);
    expect([term.at('2020-03-21T12:00').held('lab3'), outcome(term)]).toEqual([[], [false, false, 'F']]);
  });

  it('is not a compile error, which no one can settle', () => {
    const term = passedLab4();
    const problems = [{ kind: 'syntax', path: 'a.ts', line: 1, column: 1, message: 'Unexpected token' }];
    writeInto(term.folder, resultFiles({ at: oslo(ON_TIME), points: 0, more: { problems } }));
    const { findings } = term.ada().labs[0];
    expect(findings.map(canBeSettled)).toEqual([false]);
  });
});

describe('a result', () => {
  it('is open until the work is graded', () => {
    const term = passedLab4().upload('lab3', ON_TIME);
    expect(outcome(term)).toEqual([undefined, undefined, undefined]);
    expect(outcome(term.grade(term.uploads[1], 100))).toEqual([true, true, 'A']);
  });

  it('is failed if nothing unknown can save it', () => {
    expect(outcome(passedLab4({}, exam(10)).upload('lab3', ON_TIME))).toEqual([undefined, false, 'F']);
    expect(outcome(passedLab4({}, {}).upload('lab3', ON_TIME, 10))).toEqual([false, false, 'F']);
  });

  it('is open while a lab is not collected, or marks are not read', () => {
    expect(outcome(passedLab4())).toEqual([undefined, undefined, undefined]);
    const term = passedLab4({}, exam(10)).upload('lab3', ON_TIME, 100);
    expect(outcome(term.write('marks (1).csv', 'login,exam\nada,90\n'))[1]).toBe(undefined);
  });

  it('can have one of several failing letters', () => {
    const letters = { 12: 90, '02': 50, '00': 20, '-3': 0 };
    const graded = (points) =>
      new Uploads({ letters }, exam(points)).upload('lab3', ON_TIME, points).upload('lab4', ON_TIME, points);
    expect([10, 40, 50].map((points) => outcome(graded(points)).slice(1))).toEqual([
      [false, '-3'],
      [false, '00'],
      [true, '02'],
    ]);
  });
});

describe('a decision', () => {
  it('is asked about when its result changes, but not when grading repeats it', () => {
    const term = passedLab4().upload('lab3', ON_TIME, 59);
    const { id } = term.decide('points', 'lab3', '1');
    expect(term.grade(term.uploads[1], 59).held('lab3')).toEqual([]);
    expect(term.grade(term.uploads[1], 60).held('lab3')).toEqual(['outdated-points']);
    term.decide('revoke', undefined, id);
    expect([term.held('lab3'), score(term)]).toEqual([[], 60]);
  });

  it('is asked about when two assistants made it, but not when one made two', () => {
    const term = passedLab4().upload('lab3', ON_TIME, 50);
    const { id } = term.merge('lab3', '10');
    expect(term.held('lab3')).toEqual(['double-decision']);
    term.decide('revoke', undefined, id);
    term.decide('points', 'lab3', '5');
    expect([term.held('lab3'), score(term)]).toEqual([[], 65]);
  });

  it('keeps its effect if an earlier release recorded it', () => {
    const rows = ['a1-0123abcd', 'a1-4567abcd'].map((id) => `${id},ada,lab3,points,5,r,ta,2020-03-01\n`);
    const term = passedLab4()
      .upload('lab3', ON_TIME, 50)
      .write('adjustments.csv', `id,login,lab,kind,value,reason,by,at\n${rows.join('')}`);
    expect([term.held('lab3'), score(term)]).toEqual([[], 60]);
  });
});

it('leaves a lab that nobody collected open, unless it is marked by hand', () => {
  const term = passedLab4();
  expect(outcome(term)[0]).toBe(undefined);
  term.decide('points', 'lab3', '20');
  expect(outcome(term)[0]).toBe(false);
});

it.each([
  [3, false],
  [4, undefined],
  [5, undefined],
  [6, undefined],
])('keeps what an archive of version %i says about a lab that nobody collected', (version, isPassed) => {
  const term = passedLab4();
  writeInto(term.folder, { SHA256SUMS: '', 'format.json': `{"schema":"lab-private-folder/${version}"}` });
  expect(outcome(term)[0]).toBe(isPassed);
});

describe('a resit', () => {
  const resit = async (term, ...more) =>
    run(
      term,
      'resit',
      ...'--student ada --lab 3 --until 2020-03-20T23:59 --reason r --by ta'.split(' '),
      ...more,
    );

  it('counts new work up to its cap, if that is better', async () => {
    const term = passedLab4().upload('lab3', ON_TIME, 40);
    expect((await resit(term, '--cap', '70')).stdout).toMatch(
      /ada, lab3: resit none → from .* until .*20 March 2020 23:59, for at most 70/,
    );
    expect(outcome(term)[0]).toBe(undefined);
    term.at('2020-03-22T12:00').upload('lab3', '2020-03-15T12:00', 30);
    expect(score(term)).toBe(40);
    term.upload('lab3', '2020-03-20T12:00', 95).upload('lab3', '2020-03-21T12:00', 10);
    expect([score(term), term.held('lab3'), outcome(term)]).toEqual([70, [], [true, true, 'A']]);
  });

  it('leaves the penalty of the first attempt', async () => {
    const term = passedLab4().upload('lab3', LATE, 100);
    await resit(term);
    expect(score(term.at('2020-03-22T12:00'))).toBe(70);
  });

  it('is settled when its last push is graded, unless that result is in doubt', async () => {
    const term = passedLab4().upload('lab3', ON_TIME, 40);
    await resit(term);
    term.at('2020-03-22T12:00').upload('lab3', '2020-03-15T12:00').upload('lab3', '2020-03-16T12:00', 30);
    expect(outcome(term)).toEqual([false, false, 'F']);
    const last = term.uploads.at(-1);
    term.grade(Object.assign(last, { more: { provisional: true } }), 30);
    expect([term.held('lab3'), outcome(term)[0]]).toEqual([['unofficial'], undefined]);
  });

  it('stays open while a later push can replace a passing one', async () => {
    const term = passedLab4().upload('lab3', ON_TIME, 40);
    await resit(term);
    term.at('2020-03-16T12:00').upload('lab3', '2020-03-15T12:00', 95);
    expect([score(term), outcome(term)[0]]).toEqual([95, undefined]);
  });

  it('is refused while the first attempt runs', async () => {
    expect((await resit(passedLab4().at(ON_TIME))).stderr).toContain('the first attempt runs until');
  });

  it('is refused if it has already ended', async () => {
    const { exitCode, stderr } = await resit(passedLab4().at('2020-04-01T12:00'));
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('before it begins')]);
  });

  it('is described in the rules of a course that has them', () => {
    const rules = (settings) => rulesPage(new Uploads(settings).course);
    expect(rules({ resits: { cap: 70 } })).toMatch(/## Resits[^#]*at most 70 points/);
    expect(rules({})).not.toMatch(/resit/i);
  });

  it('of the exam is a second mark, out of its own maximum', () => {
    const settings = { finalGrade: { labs: 50, exam: { share: 50, outOf: 60 } } };
    const term = passedLab4(settings, { 'marks.csv': 'login,exam,exam resit\nada,20,57\n' });
    term.decide('carried-over', 'lab3', '80');
    expect([term.ada().grades.final.toDecimal(), ...outcome(term)]).toEqual(['92.5', true, true, 'A']);
  });
});

describe('a file from another program', () => {
  const studentIn = (roster) => new Uploads({}, { 'roster.csv': roster }).book().students[0];

  it("can be Moodle's list of participants, with usernames as logins", () => {
    const student = studentIn(
      'First name,Last name,ID number,Email address,login\nAnn,Alder,7,a@example.org,ann.alder\n',
    );
    expect(student).toMatchObject({
      name: 'Ann Alder',
      studentId: '7',
      email: 'a@example.org',
      login: 'ann.alder',
    });
  });

  it('has its unused columns named', async () => {
    const term = new Uploads().write('exemptions.csv', 'lab,login,reason,until\n3,ada,ill,May\n');
    const { stdout, stderr } = await run(term, 'report');
    expect(stdout + stderr).toContain('exemptions.csv: these columns are not used: until');
  });

  it('keeps the joiners in names', async () => {
    const name = 'علی\u200cرضا';
    const term = new Uploads({}, { 'roster.csv': `name,studentId,login,email,section\n${name},1,ada,,\n` });
    await run(term, 'report');
    expect(term.read('report/csv/grades.csv')).toContain(name);
  });

  it("has a time that occurs twice read in the student's favor", () => {
    const labs = [
      {
        id: 'lab3',
        title: 't',
        hours: [1, 2],
        deadline: '2026-04-04T23:59',
        weight: 1,
        work: 'individual',
        grading: 'points',
      },
    ];
    const term = new Uploads({ timeZone: 'America/Santiago', year: 2026, lastDay: '2026-05-01T23:59', labs });
    writeInto(term.folder, resultFiles({ at: '2026-04-05T03:30:00Z' }));
    expect(term.ada().grades.labs[0].daysLate).toBe(0);
  });
});
