import { afterEach, expect, it, vi } from 'vitest';
import { changesIn } from '../../../src/cli/staff/term/changes.ts';
import { publishToFolder } from '../../../src/platforms/downloads/publish.ts';
import { writePersonalFiles } from '../../../src/platforms/feedback/personal-files.ts';
import { feedbackPages } from '../../../src/platforms/github/feedback-pages.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { release } from '../../../src/term/gradebook/release/release.ts';
import { canRepair } from '../../../src/term/status/personal/last-chance.ts';
import { isUnpublished, recordPublished, untold } from '../../../src/term/status/published.ts';
import { COURSE, Uploads } from '../../gradebook/doubt.ts';
import { ROSTER, resultFiles, resultOf, writeInto } from '../../gradebook/folders.ts';
import { oslo } from '../../gradebook/records.ts';
import { cellsOn, costIn } from './named-cost.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const RULES = {
  ...{ earlyVerdict: true, passAt: undefined, passAbove: 60, letters: undefined },
  slipDays: { free: 5, pointsPerExtraDay: 5, mode: 'lab-grade' },
};
const EXTENSION = 'lab,login,until,reason\nlab3,ada,2020-02-16T23:59,Ill\n';
const { checks } = resultOf({ points: 20 });

/** The morning after the deadline of Lab 3. All results have the same public checks. */
class Class extends Uploads {
  constructor(settings = {}, files = {}) {
    super({ ...RULES, ...settings }, files);
    this.at('2020-02-07T08:00');
  }

  get term() {
    return termOf(this.book());
  }

  push(day: string, points: number, owner = 'ada', more = {}) {
    const at = oslo(`2020-02-${day}T07:00`);
    writeInto(
      this.folder,
      resultFiles({ owner, points, at, commit: day.repeat(20), more: { checks, ...more } }),
    );
    return this;
  }

  release(lab = 'lab3') {
    release(this.book(), { lab, by: 'ta', at: new Date().toISOString(), reveal: false }, { early: true });
    return this;
  }

  pages(owner = 'ada', published = {}) {
    return Object.fromEntries(
      feedbackPages(this.term, ['lab3', 'lab4'], owner, '', (path) => published[path]),
    );
  }
}

it('tells a student that she fails, what a repair costs and until when, and when that time is over', () => {
  const one = new Class().push('05', 40);
  const pages = one.pages();
  expect(pages['scores.md']).toMatchInlineSnapshot(`
    "# All scores and late days

    **Lab 3: your work doesn't pass.** You need more than 60 points. It has 20 of the 20 public points. To see the public checks, run \`npm run lab3 -- --check\`. Your score and the details follow from Wed 12 February.

    Going back to an earlier version restores that version's time, but also its old points.

    A repair by Tue 11 February 23:59 costs no points. You can repair it until Tue 18 February 23:59. The table shows the points with which you still pass the labs.

    | if you submit by | it costs | points needed in this lab | in other labs |
    | --- | --- | --- | --- |
    | Fri 7 February 23:59 | 1 slip day | 61 | 61 |
    | Sat 8 February 23:59 | 2 slip days | 61 | 61 |
    | Sun 9 February 23:59 | 3 slip days | 61 | 61 |
    | Mon 10 February 23:59 | 4 slip days | 61 | 61 |
    | Tue 11 February 23:59 | all 5 slip days | 61 | 61 |
    | Wed 12 February 23:59 | all 5 slip days and 5 points of your lab grade | 66 | 66 |
    | Thu 13 February 23:59 | all 5 slip days and 10 points of your lab grade | 71 | 71 |
    | Fri 14 February 23:59 | all 5 slip days and 15 points of your lab grade | 76 | 76 |
    | Sat 15 February 23:59 | all 5 slip days and 20 points of your lab grade | 81 | 81 |
    | Sun 16 February 23:59 | all 5 slip days and 25 points of your lab grade | 86 | 86 |
    | Mon 17 February 23:59 | all 5 slip days and 30 points of your lab grade | 91 | 91 |
    | Tue 18 February 23:59 | all 5 slip days and 35 points of your lab grade | 96 | 96 |

    "Other labs" means Lab 4. The table assumes that you get those points too, and use no further late days.

    After Tue 18 February 23:59, a repair costs so much that you can't pass the labs, even with full points. Talk to us before then.

    ## Your deadlines

    - Lab 3: Thu 6 February 2020 23:59
    - Lab 4: Thu 20 February 2020 23:59

    You have 5 free slip days for the whole term.
    "
  `);
  expect(pages['lab3.md']).toMatch(/doesn't pass.*scores\.md/s);
  expect(one.at('2020-02-11T23:59').pages()).toEqual(pages);
  const costly = one.at('2020-02-12T00:00').pages();
  expect(costly['scores.md']).not.toMatch(/11 February|costs no points/);
  expect(one.at('2020-02-18T23:59').pages()).toEqual(costly);
  const over = one.at('2020-02-19T00:00').pages()['scores.md'];
  expect(over).toContain(
    'The time for a repair is over: work after Tue 18 February 23:59 is too late to pass. Talk to us.',
  );
  expect(over).not.toMatch(/You can repair|it costs/);
  expect(one.at('2020-02-06T23:59').pages()).toEqual({});
});

it.each(['last', 'best'])(
  'shows one bit of hidden points, and none without the setting, if the %s push counts',
  (counts) => {
    const pages = (earlyVerdict: boolean, first: number, second: number) =>
      new Class({ counts, earlyVerdict }).push('05', first).push('13', second).at('2020-02-14T08:00').pages();
    expect(pages(true, 20, 61)['scores.md']).toContain('passes so far');
    expect(pages(true, 20, 61)).toEqual(pages(true, 61, 100));
    expect(pages(true, 20, 45)).toEqual(pages(true, counts === 'best' ? 55 : 21, 60));
    expect(pages(false, 20, 45)['scores.md']).toMatch(/no score yet.*it costs/s);
    expect(pages(false, 20, 45)).toEqual(pages(false, 100, 61));
  },
);

it("doesn't show that a public check failed with a secret seed", () => {
  const failed = (seed: number) => ({
    checks: [{ ...checks[0], verdict: 'fail', earned: 0, failure: { ...checks[1].failure, seed } }],
  });
  expect(new Class().push('05', 0, 'ada', failed(17)).pages()).toEqual(new Class().push('05', 40).pages());
  expect(new Class().push('05', 0, 'ada', failed(3)).pages()['scores.md']).toContain('0 of the 20 public');
});

it('says only that there is no result to a student who is held back', () => {
  const one = new Class().push('05', 40);
  one.decide('misconduct', 'lab3', '');
  expect(one.pages()['scores.md']).toContain('late days\n\n**Lab 3: no score yet.**\n\n## Your deadlines');
  expect(untold(one.term, 'lab3')).toEqual([]);
});

it('publishes again only after a new fact', () => {
  const one = new Class().push('05', 40);
  const state = ({ term }: Class) => [
    untold(term, 'lab3').length,
    isUnpublished(term, term.labs[0].owners[0]),
  ];
  const publish = ({ term }: Class) => recordPublished(term, term.labs[0].owners);
  expect(state(one)).toEqual([1, true]);
  publish(one);
  expect(state(one.at('2020-02-10T08:00'))).toEqual([0, false]);
  expect(state(one.push('09', 90))).toEqual([1, true]);
  publish(one);
  expect(state(one.write('extensions.csv', EXTENSION))).toEqual([0, true]);
});

it('can be repaired until the day that the page names', () => {
  const one = new Class().push('05', 40);
  const canAt = (time: string) => canRepair(one.at(time).book(), one.ada().labs[0]);
  expect([canAt('2020-02-18T23:59'), canAt('2020-02-19T00:00')]).toEqual([true, false]);
  one.push('07', 61);
  expect(canAt('2020-02-08T12:00')).toBe(false);
});

it('tells staff and the student when late days fail the labs', () => {
  const changes = ({ term }: Class) => changesIn(term, ['lab3']).rows.join('\n');
  const repaired = (day: string) =>
    new Class().push('05', 40).release().push(day, 100).at('2020-02-20T08:00');
  expect(changes(repaired('18'))).not.toContain('fails the labs');
  expect(changes(repaired('19'))).toContain('now passed, but fails the labs because of late days');
  expect(changes(new Class().push('19', 100).at('2020-02-20T08:00'))).toMatch(/ada.*fails the labs/);
  const pages = repaired('19').release().pages();
  for (const path of ['lab3.md', 'scores.md']) expect(pages[path]).toContain("you don't pass the labs");
});

it('names the last day and the total cost of repairing two labs', () => {
  const labs = [COURSE.labs[0], { ...COURSE.labs[1], deadline: '2020-02-08T23:59' }];
  const failed = () => new Class({ labs }).push('05', 40).upload('lab4', '2020-02-08T12:00', 30);
  const page = failed().at('2020-02-09T08:00').pages()['scores.md'];
  expect(page.match(/(?<=repair it until )[^.]*/g)).toEqual(Array(2).fill('Thu 13 February 23:59'));
  const repaired = (day: string) =>
    failed().push(day, 100).upload('lab4', `2020-02-${day}T12:00`, 100).at('2020-02-15T08:00').ada().grades
      .grade;
  expect([repaired('13').passed, repaired('14').passed]).toEqual([true, false]);
  expect(costIn(cellsOn(page, '2020-02-13T12:00').at(-1))).toEqual({
    'slip days': 5,
    'lab grade': repaired('13').slipCost.toNumber(),
  });
});

it("doesn't fail a student with late days that may never be charged", () => {
  const worse = (settings = {}) =>
    new Class(settings).push('05', 90).push('20', 70).at('2020-02-20T08:00').pages()['scores.md'];
  expect(worse()).toMatch(/days\n\n\*\*Lab 3: no score yet.*You have 5 free slip days/s);
  for (const page of [worse({ counts: 'best' }), worse({ earlyVerdict: false })]) {
    expect(page).toContain('If your last submissions count');
    expect(page).not.toContain("you don't pass");
  }
});

it('publishes again when an adjustment changes the last day', () => {
  const one = new Class().push('05', 40);
  const [before, { term }] = [one.pages(), one];
  recordPublished(term, term.labs[0].owners);
  one.decide('points', 'lab3', '-30');
  expect(one.pages()).not.toEqual(before);
  const { term: adjusted } = one;
  expect(isUnpublished(adjusted, adjusted.labs[0].owners[0])).toBe(true);
});

it('gives verdicts during a resit, and names its end', () => {
  const inResit = (one: Class) => {
    one.at('2020-03-01T08:00').decide('resit', 'lab3', '2020-03-15T23:59');
    return one.upload('lab3', '2020-03-02T12:00', 50).at('2020-03-03T08:00');
  };
  const one = inResit(new Class().push('05', 40).release());
  expect(one.pages()['scores.md']).toMatch(/Lab 3: your work doesn't pass.*until Sun 15 March/s);
  expect(one.upload('lab3', '2020-03-03T07:00', 90).pages()['scores.md']).toContain('passes so far');
  expect(inResit(new Class({ earlyVerdict: false })).pages()['scores.md']).toContain(
    'deadline is Sun 15 March',
  );
});

it('says what a late pass uses, and that the labs are passed only once all are released', () => {
  const one = new Class().push('08', 90).upload('lab4', '2020-02-19T12:00', 90).at('2020-02-28T08:00');
  expect(one.pages()['scores.md']).toContain('Lab 3 counts as 2 days late, and uses 2 free slip days.');
  expect(one.release().pages()['scores.md']).not.toContain('passed the labs');
  expect(one.release('lab4').pages()['scores.md']).toContain('days\n\n**You have passed the labs.**');
});

it('shows an extension that is granted after a pass', () => {
  const one = new Class().push('05', 90).release().write('extensions.csv', EXTENSION);
  one.decide('points', 'lab3', '+5');
  expect(one.pages()['scores.md']).toContain('16 February 2020 23:59 (your extension)');
});

it('keeps the released reasons and days of a score while it has a draft', () => {
  const one = new Class().push('07', 90);
  one.decide('points', 'lab3', '+5');
  const row = '| Lab 3 | 95 points, 1 late day | 1 day late | 1 free | +5: why |';
  expect(one.release().pages()['scores.md']).toContain(row);
  one.at('2020-02-09T08:00').push('09', 100).decide('points', 'lab3', '-20');
  expect(one.pages()['scores.md']).toContain(row);
});

it('names late days as the reason when they fail a lab', () => {
  const labs = [{ ...COURSE.labs[0], grading: 'pass-fail', weight: undefined }, COURSE.labs[1]];
  const one = new Class({ labs, slipDays: { ...RULES.slipDays, free: 0, passFail: 'fail' } }).push('07', 100);
  expect(one.pages()['scores.md']).toMatch(/doesn't pass.*too many late days/s);
  expect(Object.values(one.pages()).join()).not.toMatch(/doesn't pass.*You need/);
});

const inGroup = (...kinds: string[]) =>
  new Class(
    { labs: COURSE.labs.map((lab, index) => ({ ...lab, work: kinds[index] })) },
    { 'roster.csv': ROSTER, 'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,north,bob\n' },
  ).push('05', 40, 'north');

it('shows an extension only to its student, and gives her no verdict while it runs', () => {
  const one = inGroup('group', 'individual').write('extensions.csv', EXTENSION);
  expect(one.pages()['scores.md']).toMatch(/no score yet.*16 February.*17 February 23:59 \| 1 slip day/s);
  expect(one.pages('bob')['scores.md']).toContain("doesn't pass");
  expect(one.pages('bob')).toEqual(inGroup('group', 'individual').pages('bob'));
  expect(one.pages('north')['lab3.md']).not.toMatch(/pass|February|extension|slip/);
});

it('withdraws an outdated verdict from the page of a lab, but never a released result', () => {
  const group = inGroup('group', 'individual');
  const told = group.pages('north');
  group.push('07', 90, 'north').write('extensions.csv', EXTENSION).release();
  expect(group.pages('north', told)['lab3.md']).not.toContain('pass');

  const exempt = new Class().push('05', 40);
  const failed = exempt.pages();
  exempt.write('exemptions.csv', 'lab,login,reason\nlab3,ada,Ill\n');
  expect(exempt.pages('ada', failed)['lab3.md']).not.toContain('pass');

  const held = new Class().push('05', 40).release();
  const released = held.pages();
  held.decide('misconduct', 'lab3', '');
  expect(held.pages('ada', released)['lab3.md']).toBeUndefined();
});

it('gives a group its verdict, and writes personal pages to files if there is no individual lab', () => {
  const one = inGroup('group', 'group');
  expect(Object.keys(one.pages('north')).sort()).toEqual(['README.md', 'lab3.md', 'rules.md']);
  expect(one.pages('north')['lab3.md']).toMatch(/group's work doesn't pass.*staff send you/s);
  const write = ({ term }: Class) => writePersonalFiles(term.book, term.students.slice(0, 2));
  expect([write(one), write(one)]).toEqual([['ada', 'bob'], []]);
  expect(one.read('feedback/personal/bob.html')).toContain('all 5 slip days');
});

it('writes the verdict to her file in a course without GitHub', () => {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  const one = new Class().push('05', 90);
  publishToFolder(one.term, ['lab3']);
  expect(one.read('feedback/lab3/students/ada/lab3.html')).toContain('passes so far');
});
