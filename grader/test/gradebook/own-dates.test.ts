import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { slipText } from '../../src/cli/staff/term/slip.ts';
import { readCourse } from '../../src/course/policy/course.ts';
import { readAnnouncedCourse } from '../../src/course/rules/announced-course.ts';
import { courseRules } from '../../src/course/rules/rules.ts';
import { formatDeadline } from '../../src/feedback/terminal/score-text.ts';
import { latenessNow } from '../../src/judging/score/lateness-now.ts';
import { decideTime } from '../../src/platforms/downloads/times.ts';
import { labPages, verdictPage } from '../../src/platforms/feedback/lab-pages.ts';
import { needsAttention } from '../../src/term/gradebook/cases/finding.ts';
import { knowsDeadline } from '../../src/term/gradebook/cases/people/sections.ts';
import { changeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { personJson } from '../../src/term/report/person.ts';
import { scoresPage } from '../../src/term/status/personal/scores-page.ts';
import { course, findingsIn, offersOf, result, roster, rows, termIn, termWith } from '../remedies/cases.ts';
import { Desk, scoreIn, UNDO } from '../remedies/desk.ts';
import { COURSE } from './doubt.ts';
import { writeInto } from './folders.ts';
import { oslo } from './records.ts';

const on = (day: string, time = '12:00') => vi.setSystemTime(oslo(`2020-02-${day}T${time}`));
beforeEach(() => on('01'));
afterEach(() => vi.useRealTimers());

const LABS = [
  { ...COURSE.labs[0], work: 'group', deadline: { Tue: '2020-02-04T23:59', Thu: '2020-02-06T23:59' } },
  { ...COURSE.labs[1], work: 'group', deadline: { Tue: '2020-02-18T23:59', Thu: '2020-02-20T23:59' } },
];
const inSections = (ada: string, bob = 'Tue', eve = 'Tue') =>
  roster(`Ada,1,ada,,"${ada}"`, `Bob,2,bob,,${bob}`, `Eve,3,eve,,${eve}`);
const NORTH = { 'groups.csv': 'group,login\nNorth,ada\nNorth,bob\n' };
const typed = (...rows: string[]) => ({
  'extensions.csv': `lab,login,until,days,from,reason\n${rows.join('\n')}\n`,
});
const collected = (...searches) => ({
  'collected.json': JSON.stringify({
    accounts: [],
    searches: searches.map((one) => ({
      owner: 'North',
      authors: ['ada', 'bob'],
      names: '',
      findings: [],
      ...one,
    })),
  }),
});
function uploaded(owner: string, authors: string[], at = oslo('2020-02-03T12:00')) {
  const repository = `uploads/lab3/${owner}/000000000000`;
  const note = { lab: 'lab3', repository, key: 'k', uploader: 'u', authors, times: [], at };
  const uploads = [{ ...note, isTimeAssumed: false, isLate: false, isDraft: false }];
  return {
    'uploads.json': JSON.stringify({ uploads, recipients: [] }),
    [`${repository}/a.ts`]: '',
    ...rows(`3,${owner},${repository},,${at},push,0`),
    ...result({ owner, folder: repository, at, files: 'k' }),
  };
}
const term = (files = {}) => termWith({ ...course({ labs: LABS }), ...inSections('Tue'), ...files });

/** The days of February on which Labs 3 and 4 are due. */
const dueDays = (folder: string, login = 'ada') =>
  termIn(folder)
    .students.find(({ student }) => student.login === login)
    .labs.map(({ assessment }) => Number(assessment.dueDates.deadline.local.slice(8, 10)));
const extend = (folder: string, values) => new Desk(folder).send({ action: 'extension', ...values });

describe('a section', () => {
  it.each(['tue', ' TUE ', 'Lecture, Tue', 'Lecture and Tue', 'Tue; Lecture'])('is found in "%s"', (cell) => {
    const folder = term(inSections(cell));
    expect([dueDays(folder), findingsIn(folder, 'unknown-section')]).toEqual([[4, 18], []]);
  });

  it.each([
    ['', 'has no section'],
    ['Tues', 'is in “Tues”, which has no deadline'],
    ['Tue and Thu', 'is in “Tue and Thu”, which is more than one section'],
  ])('"%s" holds its student back, and names her row', (cell, problem) => {
    on('07');
    const folder = term({ ...course({ labs: LABS, earlyVerdict: true }), ...inSections(cell), ...result() });
    expect(findingsIn(folder, 'unknown-section')).toMatchObject([
      {
        owners: ['ada'],
        isBlocking: true,
        text: `roster.csv, row 2: ada ${problem}; write Tue or Thu in the column section`,
      },
    ]);
    const { book, students } = termIn(folder);
    expect(scoresPage(book, students[0])).not.toContain('February');
  });

  it('that is unknown holds a partner back only if his work is late', () => {
    const heldWith = (day: string) => {
      const work = result({ owner: 'North', at: oslo(`2020-02-${day}T12:00`) });
      const { students } = termIn(term({ ...inSections(''), ...NORTH, ...work }));
      return students[1].labs[0].blockers.map(({ kind }) => kind);
    };
    on('12');
    expect([heldWith('04'), heldWith('05')]).toEqual([[], ['unknown-section']]);
  });

  it('that is unknown leaves the date open for a partner, unless his own is the last', () => {
    const isKnownIn = (section: string) =>
      knowsDeadline(termIn(term({ ...inSections('', section), ...NORTH })).book, 'bob', 'lab3');
    expect([isKnownIn('Tue'), isKnownIn('Thu')]).toEqual([false, true]);
  });

  it("that is unknown doesn't make a punctual upload late once it is known", () => {
    on('10');
    const { book } = termIn(term(inSections('')));
    const found = {
      upload: { platform: 'Canvas' },
      author: { work: book.workOf('ada')[0] },
      isPunctual: true,
    };
    const { at } = decideTime(book, 'lab3', found, { given: [], seenAt: book.now });
    expect(Date.parse(at)).toBe(Date.parse(oslo('2020-02-04T23:59')));
  });

  it("gives a mixed group the latest of its members' deadlines", () => {
    const folder = term({ ...inSections('Tue', 'Thu'), ...NORTH });
    expect(['ada', 'bob', 'eve'].map((login) => dueDays(folder, login))).toEqual([
      [6, 20],
      [6, 20],
      [4, 18],
    ]);
  });

  it.each([
    ['Thu', 'Tue', '03', [4, 18]],
    ['Thu', 'Tue', '05', [6, 18]],
    ['Tue', 'Thu', '10', [6, 20]],
    ['Typo', 'Tue', '10', [4, 18]],
  ])('that changes from %s to %s on day %s gives the deadlines %j for good', (from, to, day, expected) => {
    const folder = term(inSections(from));
    changeFolder(folder, () => {});
    on(day);
    writeInto(folder, inSections(to));
    expect(dueDays(folder)).toEqual(expected);
    changeFolder(folder, () => {});
    on('26');
    expect(dueDays(folder)).toEqual(expected);
  });

  it("needs no attention for work that isn't due yet", () => {
    const missing = { authors: [], findings: [{ kind: 'missing-repository', name: 'x' }] };
    const folder = term({
      ...inSections('Tue', 'Thu'),
      ...collected(...['ada', 'bob', 'eve'].map((owner) => ({ ...missing, lab: 'lab3', owner }))),
    });
    const open = () =>
      findingsIn(folder)
        .filter(needsAttention)
        .flatMap(({ owners }) => owners)
        .sort();
    on('05');
    expect(open()).toEqual(['ada', 'eve']);
    on('07');
    expect(open()).toEqual(['ada', 'bob', 'eve']);
  });

  it('has its date in the rules and in the feedback of a push', () => {
    const text = JSON.stringify({ ...COURSE, labs: LABS });
    expect(courseRules(readAnnouncedCourse(text, 'x'))[0].table.rows[0][1]).toBe(
      'Tue 4 February 2020 23:59 (section Tue), Thu 6 February 2020 23:59 (section Thu)',
    );
    const now = Temporal.Instant.from(oslo('2020-02-05T12:00'));
    expect(formatDeadline(latenessNow(readCourse(text, 'x'), 'lab3', now))).toMatch(
      /^In section Tue: Submitting now would be 1 day late .*In section Thu: Due tomorrow .*slip days/,
    );
  });

  it.each([
    [{}, 'must name each section'],
    [{ Tue: '2020-02-04T23:59', TUE: '2020-02-05T23:59' }, 'is listed twice'],
    [{ Tue: '2020-02-30T23:59' }, 'deadline.Tue'],
    [{ Tue: '2020-03-30T23:59' }, 'is after this day'],
    [['2020-02-04T23:59'], 'one for each section'],
  ])('with the deadline %j is refused', (deadline, message) => {
    const text = JSON.stringify({ ...COURSE, labs: [{ ...LABS[0], deadline }] });
    expect(() => readCourse(text, 'x')).toThrow(message);
  });
});

describe('an extension in days', () => {
  it('follows the deadline of her section, and is for her alone in one lab', () => {
    const folder = term(NORTH);
    extend(folder, { owner: '@ada', days: '3' });
    expect([dueDays(folder), dueDays(folder, 'bob')]).toEqual([
      [7, 18],
      [4, 18],
    ]);
    writeInto(folder, inSections('Thu'));
    expect(dueDays(folder)).toEqual([9, 20]);
  });

  it('covers the labs from its day on, and their groups, if it has no lab', () => {
    const folder = term(NORTH);
    on('05');
    const desk = extend(folder, { lab: '', days: '2', reason: 'migraine' });
    extend(folder, { lab: '', days: '2' });
    expect(termIn(folder).book.extensions).toMatchObject([{ login: 'ada', days: 2, from: '2020-02-05' }]);
    expect([dueDays(folder), dueDays(folder, 'bob')]).toEqual([
      [4, 20],
      [4, 20],
    ]);
    const { book, students } = termIn(folder);
    expect(scoresPage(book, students[1])).toContain('Thu 20 February 2020 23:59 (extended for your group)');
    expect(scoresPage(book, students[1]) + personJson(book, 'bob')).not.toContain('migraine');
    desk.send(UNDO);
    expect(dueDays(folder, 'bob')).toEqual([4, 18]);
  });

  it('covers all labs if it is typed without a day, and the latest date counts', () => {
    expect(dueDays(term(typed(',ada,,2,,why', '3,ada,,1,,why', '4,ada,2020-02-21 23:59,,,why')))).toEqual([
      6, 21,
    ]);
    expect(dueDays(term({ 'extensions.csv': 'login,days,reason\nada,1,why\n' }))).toEqual([5, 19]);
  });

  it.each([
    [',ada,,0,,why', 'is not a number of days'],
    [',ada,,1.5,,why', 'is not a number of days'],
    [',ada,,2,soon,why', 'from "soon"'],
    [',ada,2020-02-21 23:59,,,why', 'the lab is missing'],
    [',North,,2,,why', 'North is a group'],
    ['3,South,,2,,why', 'is not in the roster'],
    ['3,eve?,,2,,why', 'is not in the roster'],
    ['3,ada,,,,why', 'fill in until or days'],
  ])('is refused in the row %s', (row, message) => {
    expect(() => termIn(term({ ...NORTH, ...typed(row) }))).toThrow(message);
  });

  it('can name a group, and be removed for one member', () => {
    const folder = term({ ...NORTH, ...typed('3,north,,2,,why') });
    expect([dueDays(folder)[0], dueDays(folder, 'bob')[0]]).toEqual([6, 6]);
    extend(folder, { remove: 'yes' });
    expect([dueDays(folder)[0], dueDays(folder, 'bob')[0]]).toEqual([4, 6]);
  });

  it("stays with a group's collected work when its student drops out", () => {
    const folder = term({
      ...inSections('Thu'),
      ...NORTH,
      ...typed(',ada,,2,,why'),
      ...collected({ lab: 'lab3' }),
    });
    writeInto(folder, { 'left.csv': 'login\nada\n' });
    expect(dueDays(folder, 'bob')).toEqual([8, 18]);
  });
});

describe("a student's first score", () => {
  const work = {
    ...result({ owner: 'North', at: oslo('2020-02-03T12:00') }),
    ...result({ owner: 'eve', at: oslo('2020-02-03T12:00') }),
  };
  const released = (folder: string, early = false) => {
    const row = { lab: 'lab3', by: 'ta', at: new Date().toISOString(), reveal: false };
    return Object.keys(release(termIn(folder).book, row, { early }).release.scores);
  };
  const pageOf = (folder: string, name: string) => {
    const all = termIn(folder);
    const owner = all.labs[0].owners.find((one) => one.work.owner === name);
    return labPages(all, all.labs[0], owner, { type: 'folder', isTimeKnown: () => true }).get('lab3.md');
  };

  it('waits for the slip days of the last section', () => {
    const folder = term({ ...NORTH, ...work });
    on('08', '23:59');
    expect(() => released(folder)).toThrow("isn't released until Sat 8 February");
    on('09');
    expect(released(folder)).toEqual(['ada', 'bob', 'eve']);
    expect(pageOf(folder, 'eve')).toContain('Due Tue 4 February 2020 23:59. Submitted');
  });

  it("waits for her own slip days, and only her group's page waits with her", () => {
    const folder = term({ ...NORTH, ...work, ...typed('3,ada,,4,,why') });
    on('10', '23:59');
    expect([released(folder), pageOf(folder, 'North')]).toEqual([['bob', 'eve'], undefined]);
    on('11');
    expect(released(folder)).toEqual(['ada', 'bob', 'eve']);
    expect(pageOf(folder, 'North')).not.toMatch(/[48] February/);
  });

  it('leaves her group its early verdict, without the date of her wait', () => {
    on('07');
    const files = {
      ...course({ labs: LABS, earlyVerdict: true }),
      ...NORTH,
      ...work,
      ...typed('3,ada,,1,,why'),
    };
    const all = termIn(term(files));
    const north = all.labs[0].owners.find((one) => one.work.owner === 'North');
    expect(verdictPage(all, all.labs[0], north, { type: 'folder' }, undefined)).toMatch(
      /passes so far.*follow from Sun 9 February/,
    );
  });

  it("doesn't wait for them with --early", () => {
    on('09');
    expect(released(term({ ...NORTH, ...work, ...typed('3,ada,,4,,why') }), true)).toContain('ada');
  });
});

describe('slip', () => {
  const textAt = (folder: string, time: string) =>
    slipText(termIn(folder).book, 'ada', Temporal.Instant.from(oslo(time))).join('\n');

  it("doesn't tie a lab that isn't due to the repair of an earlier one", () => {
    const text = textAt(term(result({ points: 20, at: oslo('2020-02-03T12:00') })), '2020-02-05T12:00');
    expect(text).toContain('| Wed 19 February 23:59 | 1 slip day |');
    expect(text).not.toContain('no longer pass');
  });

  it('offers the last hours of two repairs whose days end at different times', () => {
    const labs = ['2020-02-02T12:00', '2020-02-04T23:59'].map((deadline, i) => ({
      ...COURSE.labs[i],
      deadline,
    }));
    const failed = ['lab3', 'lab4'].map((lab) => result({ lab, points: 20, at: oslo('2020-02-01T12:00') }));
    const folder = term(Object.assign(course({ labs }), ...failed));
    const [, ofLab4] = textAt(folder, '2020-02-09T10:00').split('Lab 4: lab4');
    expect(ofLab4).toContain('| Sun 9 February 12:00 |');
  });
});

describe('a student who leaves a group', () => {
  const split = () => {
    on('25');
    const at = oslo('2020-02-03T12:00');
    return term({
      'groups.csv': 'group,login\nNorth,ada\nSouth,bob\nSouth,eve\n',
      ...collected(
        { lab: 'lab3', members: [{ login: 'bob', since: oslo('2020-02-24T12:00') }] },
        { lab: 'lab4' },
      ),
      ...Object.assign({}, ...['lab3', 'lab4'].map((lab) => result({ lab, owner: 'North', at }))),
    });
  };
  const groupsOf = (folder: string) =>
    termIn(folder)
      .book.workOf('bob')
      .map(({ owner }) => owner);

  it('keeps it for all labs that are over with one button, also after groups.csv is replaced', () => {
    const folder = split();
    const [{ type, lab, name, values, label }] = offersOf(findingsIn(folder, 'group-changed')[0]);
    expect(label).toBe('Keep the old group North for Labs 3 and 4');
    const desk = new Desk(folder).send({ action: type, lab, owner: name, ...values });
    expect([groupsOf(folder), findingsIn(folder, 'group-changed')]).toEqual([['North', 'North'], []]);
    const groups = readFileSync(join(folder, 'groups.csv'));
    writeInto(folder, { 'groups.csv': 'group,login\nSouth,bob\nSouth,eve\n' });
    expect(groupsOf(folder)).toEqual(['North', 'North']);
    writeInto(folder, { 'groups.csv': groups });
    desk.send(UNDO);
    expect(groupsOf(folder)).toEqual(['South', 'South']);
  });

  it('keeps uploaded work and a typed extension of a group that has dissolved', () => {
    on('12');
    const covered = {
      'seen.jsonl': `{"lab":"lab3","what":"download","at":"2020-02-11T10:00:00Z","hash":"h"}\n`,
    };
    const folder = term({ ...uploaded('North', ['ada', 'bob']), ...typed('3,North,,2,,why'), ...covered });
    expect(findingsIn(folder, 'no-upload').flatMap(({ owners }) => owners)).toEqual(['eve']);
    const findings = findingsIn(folder, 'group-changed');
    expect(findings.map(({ owners, isBlocking }) => [owners, isBlocking])).toEqual([
      [['ada'], true],
      [['bob'], true],
    ]);
    const [{ type, lab, name, values }] = offersOf(findings[0]);
    new Desk(folder).send({ action: type, lab, owner: name, ...values });
    expect([groupsOf(folder), dueDays(folder, 'bob'), scoreIn(folder, 'bob')]).toEqual([
      ['North', 'bob'],
      [6, 18],
      '80 points',
    ]);
  });

  it("doesn't move the deadline of her new group in a collected lab", () => {
    on('12');
    const folder = term({
      ...inSections('Thu'),
      'groups.csv': 'group,login\nSouth,ada\nNorth,bob\nSouth,eve\n',
      ...collected({ lab: 'lab3' }, { lab: 'lab3', owner: 'South', authors: ['eve'] }),
    });
    expect([dueDays(folder, 'eve'), dueDays(folder, 'bob')]).toEqual([
      [4, 20],
      [6, 18],
    ]);
  });

  it("is shown as her partner's former partner if they have common code later", () => {
    const hashes = { files: 'f', code: 'c', checks: 'c'.repeat(64), tool: 't'.repeat(64) };
    const folder = term({
      ...collected({ lab: 'lab3' }),
      ...Object.assign(
        {},
        ...['ada', 'bob'].map((owner) => result({ lab: 'lab4', owner, grading: { hashes } })),
      ),
    });
    expect(findingsIn(folder, 'identical-code')[0].text).toContain('ada and bob were partners in Lab 3');
  });
});
