import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { BRANCH_RULE, GOING_BACK, TIME_RULE } from '../../src/course/rules/time-rule.ts';
import { feedbackPages } from '../../src/platforms/github/feedback-pages.ts';
import { newsLines } from '../../src/platforms/github/news-text.ts';
import { upgradeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { storeCollected } from '../../src/term/gradebook/facts/store/from-github.ts';
import { recordSeen } from '../../src/term/gradebook/facts/store/seen.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { Agenda } from '../../src/term/status/agenda.ts';
import { heardLine, newsFor, startRecords } from '../../src/term/status/heard.ts';
import { knownTo } from '../../src/term/status/personal/known.ts';
import { lateWorkText } from '../../src/term/status/personal/late-work-text.ts';
import { isUnpublished, recordPublished } from '../../src/term/status/published.ts';
import { resultFiles, resultOf, writeInto } from '../gradebook/folders.ts';
import { NewsTerm } from './news-term.ts';

afterEach(() => vi.useRealTimers());

/** Records what a run would publish. Returns the kinds of news for each repository that it would visit. */
function run({ term, folder, course }: NewsTerm): Record<string, string> {
  const steps = new Agenda(course, undefined, Date.now()).stepsIn(term);
  const planned = steps.flatMap(({ task, owners }) => (task === 'publish' || task === 'tell' ? owners : []));
  const owners = term.labs[0].owners.filter(({ work }) => planned.includes(work.owner));
  const topicsOf = (owner) => newsFor(term, owner)?.topics ?? [];
  startRecords(term);
  recordPublished(term, owners);
  recordSeen(
    folder,
    owners.map((owner) => heardLine(term, owner, topicsOf(owner))),
  );
  return Object.fromEntries(
    owners.map((owner) => [
      owner.work.owner,
      topicsOf(owner)
        .map(({ kind }) => kind)
        .join(),
    ]),
  );
}

const branch = (commit: string) => [{ kind: 'other-branch', name: '<b>work', commit, clone: 'clone' }];
const misplaced = (name: string) => [{ kind: 'second-repository', name, commit: 'a' }];

/** The lines that a run would post in any repository, which then count as heard. */
function mentions({ term, folder }: NewsTerm): Record<string, string> {
  startRecords(term);
  const posts = term.labs
    .flatMap(({ owners }) => owners)
    .flatMap((owner) => {
      const news = newsFor(term, owner);
      if (news === undefined) return [];
      recordSeen(folder, [heardLine(term, owner, news.topics)]);
      return [[`${owner.work.lab}-${owner.work.owner}`, newsLines(term.book, news).join('\n')]];
    });
  return Object.fromEntries(posts);
}

it.each([
  [90, '07', 'No repair is needed.'],
  [
    40,
    '07',
    '**Please act: your work needs a repair.** A push by Tue 11 February 2020 23:59 costs no points.',
  ],
  [40, '12', '**Please act: your work needs a repair.** New code now costs points.'],
  [40, '19', '**Please act: read your page, and talk to us.**'],
])('says whether to act with %i points on day %s, before and after the release', (points, day, advice) => {
  const one = new NewsTerm().push('05', points).on(day);
  expect(mentions(one)).toEqual({
    'lab3-ada': `- Lab 3: your page now says whether you pass so far. ${advice}`,
  });
  expect(mentions(one.release())).toEqual({
    'lab3-ada': `- Lab 3: you have a new score. ${advice}\n- Your lab grade has changed.`,
  });
});

it('tells her to act if she passes a lab with late days that fail the labs', () => {
  expect(mentions(new NewsTerm().on('20').push('19', 100))['lab3-ada']).toContain('talk to us');
});

it("tells a group to act, but names no member's free days", () => {
  expect(mentions(NewsTerm.ofGroup().push('05', 40, 'north'))).toEqual({
    'lab3-north':
      '- Lab 3: your page now says whether you pass so far. **Please act: your work needs a repair.**',
  });
});

it('announces a lab grade that changes without a new score, but not the one from before an upgrade', () => {
  const one = new NewsTerm().on('14').push('13', 90).release();
  mentions(one);
  one.write('seen.jsonl', one.read('seen.jsonl').replace(/ all\/grade=\w+/, ''));
  expect(one.read('seen.jsonl')).not.toContain('grade');
  expect(mentions(one)).toEqual({});
  one.write('course.json', one.read('course.json').replace(/("pointsPerExtraDay": ?)5/, '$14'));
  expect(mentions(one)).toEqual({ 'lab3-ada': '- Your lab grade has changed.' });
});

it.each(['invited', 'expired', 'none'] as const)(
  'skips a repository whose access is %s, and repeats nothing when she joins it',
  (state) => {
    const one = new NewsTerm().push('05', 40).release().collect([], 'lab4').access('lab3-ada', state);
    const page = (lab: string) => feedbackPages(one.term, [lab], 'ada', '', () => 'old').get('scores.md');
    expect(Object.keys(mentions(one))).toEqual(['lab4-ada']);
    expect(page('lab4')).toContain("doesn't pass");
    expect(mentions(one.on('08').access('lab3-ada', 'accepted'))).toEqual({});
    expect(page('lab3')).toContain("doesn't pass");
    expect(page('lab4')).toMatch(/^This page is now .* Lab 3/);
  },
);

it("repeats the news that went to a repository that she couldn't read", () => {
  const one = new NewsTerm().push('05', 40).collect([], 'lab4');
  const lost = mentions(one)['lab3-ada'];
  expect(mentions(one.access('lab3-ada', 'expired'))).toEqual({ 'lab4-ada': lost });
});

it.each([40, 90])("says that a branch doesn't count, and how to merge it (%i)", (points) => {
  const one = new NewsTerm().push('05', points).collect(branch('a'));
  expect(run(one)).toEqual({ ada: 'verdict,branch' });
  expect(run(one.collect(branch('b')))).toEqual({});
  const pagesNow = () =>
    ['lab3.md', 'scores.md'].map((path) => feedbackPages(one.term, ['lab3'], 'ada', '').get(path));
  const early = pagesNow();
  one.release();
  for (const page of [...early, ...pagesNow()]) {
    expect(page).toContain(`“\\<b>work” doesn't count. ${BRANCH_RULE}`);
    expect(page).toContain(TIME_RULE);
    expect([page.includes('merge it'), page.includes(GOING_BACK)]).toEqual([true, true]);
  }
  run(one);
  expect(run(one.collect())).toEqual({ ada: '' });
});

it('announces each verdict, score and deadline once', () => {
  const one = new NewsTerm().push('05', 40);
  expect([run(one), run(one)]).toEqual([{ ada: 'verdict' }, {}]);
  expect(run(one.on('08').push('08', 40))).toEqual({ ada: 'verdict,late' });
  expect(run(one.extend('09'))).toEqual({ ada: 'deadline,late' });
  expect(run(one.on('10'))).toEqual({ ada: 'verdict' });
  expect([run(one.release()), run(one.release())]).toEqual([{ ada: 'score,grade' }, {}]);
  one.decide('points', 'lab3', '5');
  expect(run(one).ada).toBeFalsy();
  expect(run(one.release())).toEqual({ ada: 'score,grade' });
});

it('announces a deadline that moves before the first result, with a page', () => {
  const one = new NewsTerm().on('01');
  expect(run(one)).toEqual({});
  one.write('course.json', one.read('course.json').replace('02-06', '02-08'));
  expect(feedbackPages(one.term, ['lab3'], 'ada', '').get('scores.md')).toContain('Lab 3: Sat 8 February');
  expect([run(one), run(one)]).toEqual([{ ada: 'deadline' }, {}]);
});

it('announces nothing without earlyVerdict', () => {
  expect(run(new NewsTerm(['ada'], { earlyVerdict: false }).push('05', 40).release())).toEqual({ ada: '' });
});

it('tells her of a hold only if she can end it', () => {
  const one = new NewsTerm().push('05', 40).collect(misplaced('a'));
  expect(feedbackPages(one.term, ['lab3'], 'ada', '').get('lab3.md')).toMatch(/Please check.*If it is yours/);
  expect(run(one)).toEqual({ ada: 'hold' });
  expect(run(one.collect(misplaced('b'))).ada).toBeFalsy();
  one.collect().decide('misconduct', 'lab3', '');
  expect(run(one)).toEqual({ ada: '' });
});

it.each([40, 90])(
  'names her last chance during a hold that she can end, whatever her points (%i)',
  (points) => {
    const one = new NewsTerm().push('05', points).collect(misplaced('a'));
    const page = feedbackPages(one.term, ['lab3'], 'ada', '').get('scores.md');
    expect(page).toContain('If it needs a repair, you have until Tue 18 February');
    expect([run(one), run(one.on('17'))]).toEqual([{ ada: 'hold' }, { ada: 'last-chance' }]);
  },
);

it('keeps a released page during a hold, even if it quotes the mark of an unreleased one', () => {
  const one = new NewsTerm().push('05', 40).release();
  one.decide('misconduct', 'lab3', '');
  const published = () => '```\n<!-- unreleased -->\n```';
  expect(feedbackPages(one.term, ['lab3'], 'ada', '', published).has('lab3.md')).toBe(false);
});

it.each([false, true])(
  'announces only what an earlier version has not published (released: %s)',
  (isReleased) => {
    const one = new NewsTerm(['ada', 'bob']).push('05', 40).push('05', 40, 'bob').extend('22', 'lab4');
    const { term } = isReleased ? one.release() : one;
    recordPublished(term, term.labs[0].owners);
    one.on('08').push('08', 90, 'bob');
    expect(run(isReleased ? one.release() : one)).toEqual({
      bob: isReleased ? 'score,late' : 'verdict,late',
    });
  },
);

it('gives a group without personal repositories only the news of all members', () => {
  const one = NewsTerm.ofGroup().push('05', 40, 'north');
  expect(run(one)).toEqual({ north: 'verdict' });
  expect(run(one.release())).toEqual({ north: 'release,score' });
  expect(run(one.on('08').push('08', 40, 'north').release())).toEqual({ north: 'verdict,late' });
  one.decide('points', 'lab3', '5');
  expect(run(one.release()).north).toBeFalsy();
  expect(run(one.on('17')).north).toBeFalsy();
  expect(run(one.extend('19')).north).toBeFalsy();
});

it('visits a repository of 300 only when time brings news, or makes its page untrue', () => {
  const logins = Array.from({ length: 300 }, (_, index) => `s${index}`);
  const one = new NewsTerm(logins);
  for (const login of logins) one.push('05', login === 's7' ? 40 : 90, login);
  expect(Object.keys(run(one))).toHaveLength(300);
  expect(['11', '12', '17', '18', '19'].map((day) => run(one.on(day)))).toEqual([
    {},
    { s7: '' },
    { s7: 'last-chance' },
    {},
    { s7: '' },
  ]);
});

it('publishes her personal page whenever its text changes', () => {
  const changes = {
    wait: () => {},
    fail: (one, day) => one.push(day, 40),
    pass: (one, day) => one.push(day, 90),
    release: (one) => one.release(),
    extend: (one) => one.extend('25', 'lab4'),
    adjust: (one) => one.decide('points', 'lab3', '-5'),
    branch: (one) => one.collect(branch('a')),
  };
  const names = fc.array(fc.constantFrom(...Object.keys(changes)), { minLength: 5, maxLength: 5 });
  fc.assert(
    fc.property(names, (chosen) => {
      const one = new NewsTerm().push('05', 40);
      let published: string | undefined;
      for (const [index, name] of chosen.entries()) {
        const day = `${10 + 2 * index}`;
        changes[name](one.on(day), day);
        const { term } = one;
        const page = feedbackPages(term, ['lab3'], 'ada', '').get('scores.md') ?? published;
        if (page !== published) expect(isUnpublished(term, term.labs[0].owners[0])).toBe(true);
        recordPublished(term, term.labs[0].owners);
        published = page;
      }
    }),
    { seed: 1, numRuns: 8 },
  );
});

const POLICIES = [{}, { counts: 'best' }, { slipDays: { free: 0, pointsPerExtraDay: 1, mode: 'lab-grade' } }];
const HARD_DEADLINE = { slipDays: { free: 0, maxLateDays: 0 } };
const pageOf = ({ term }: NewsTerm, path = 'scores.md', owner = 'ada') =>
  feedbackPages(term, ['lab3'], owner, '').get(path);

it.each([...POLICIES, HARD_DEADLINE])('gives every group the same facts about a branch: %j', (policy) => {
  const [text, ...others] = [40, 95, 100].map((points) => {
    const one = NewsTerm.ofGroup(policy).push('05', points, 'north').collect(branch('a'));
    if (points === 100) one.extend('09');
    const mention = mentions(one)['lab3-north'];
    expect(mention).toContain('when merging a branch is free');
    expect(mention).not.toContain('No repair');
    return /The work for.*/s.exec(pageOf(one, 'lab3.md', 'north'))[0];
  });
  expect(others).toEqual([text, text]);
  expect(text).toMatch(/both sides changed the same file.*--check/);
  expect(text.includes('even if it is worse')).toBe(!('counts' in policy));
  expect(text.includes('is ignored')).toBe(policy === HARD_DEADLINE);
});

it.each(POLICIES)('tells her once of late days, whatever the points of both versions: %j', (policy) => {
  const points = fc.constantFrom(40, 90, 100);
  const sentences =
    'counts' in policy
      ? ['If it counts as your best one, it uses 3 late days.']
      : ['so it uses 3 late days.', GOING_BACK];
  fc.assert(
    fc.property(points, points, fc.boolean(), (before, after, isReleased) => {
      const one = new NewsTerm(['ada'], policy).push('05', before);
      expect(mentions(isReleased ? one.release() : one)['lab3-ada']).not.toContain('late day');
      expect(mentions(one.on('09').push('09', after))['lab3-ada']).toContain(sentences.join(' '));
      if (!isReleased) expect(pageOf(one)).toContain(sentences.join('\n\n'));
      if (one.term.students[0].labs[0].blockers.length === 0) one.release();
      expect(mentions(one.on('10'))['lab3-ada'] ?? '').not.toContain('late day');
    }),
    {
      seed: 1,
      numRuns: 8,
      examples: [
        [100, 100, false],
        [100, 40, false],
        [40, 100, false],
      ],
    },
  );
});

it('names no late days for a push that is ignored or within an extension', () => {
  for (const one of [new NewsTerm(['ada'], HARD_DEADLINE), new NewsTerm().extend('09')])
    expect(mentions(one.push('05', 90).on('10').push('09', 90))['lab3-ada']).not.toContain('late day');
});

it('confirms that going back has returned her days', () => {
  const one = new NewsTerm().push('05', 90).on('09').push('09', 90);
  mentions(one);
  writeInto(one.folder, resultFiles({ points: 90, at: '2020-02-10T06:00:00Z', files: 'ada05' }));
  expect(mentions(one.on('10'))['lab3-ada']).toContain('no longer uses late days');
});

it("tells a group of late days in words that show no member's extension", () => {
  for (const one of [NewsTerm.ofGroup(), NewsTerm.ofGroup().extend('08'), NewsTerm.ofGroup().extend('12')])
    expect(mentions(one.push('05', 90, 'north').on('09').push('09', 90, 'north'))['lab3-north']).toContain(
      `uses late days of each member for whom it is late. ${GOING_BACK}`,
    );
});

it.each([
  ['syntax', 3],
  ['missing', 0],
  ['submission', 0],
])('names a problem of the kind %s once, as text, whatever the points and extensions', (kind, line) => {
  const problems = [{ kind, line, path: 'a.ts', column: 0, message: '<b> @eve\n# x' }];
  for (const points of [40, 90])
    for (const [one, owner] of [
      [new NewsTerm(), 'ada'],
      [new NewsTerm(['ada'], { counts: 'best' }).push('04', 80), 'ada'],
      [NewsTerm.ofGroup().extend('09'), 'north'],
    ] as const) {
      one.push('05', points, owner, { problems });
      expect(pageOf(one, 'lab3.md', owner)).toContain('\\<b> `@eve` \\# x\n');
      const mention = mentions(one)[`lab3-${owner}`];
      expect(mention).toContain("can't be loaded");
      expect(mention).not.toMatch(/@eve|No repair/);
      expect(mentions(one.on('08'))).toEqual({});
      expect(pageOf(one.push('08', 100, owner), 'lab3.md', owner)).not.toContain('@eve');
    }
});

it.each([
  [false, 3, true],
  [true, 3, false],
  [false, 17, false],
])('names a missing export only from a public run (hidden: %s, seed %i)', (hidden, seed, isNamed) => {
  const [right, wrong] = resultOf({}).checks;
  const failure = { kind: 'missing-export', message: 'no Leader', counterexample: [], seed };
  const one = new NewsTerm().push('05', 80, 'ada', { checks: [right, { ...wrong, hidden, failure }] });
  expect(pageOf(one).includes('no Leader')).toBe(isNamed);
});

it("doesn't list a lab as passed while its new work has no result", () => {
  const one = new NewsTerm().push('05', 90).release();
  expect(pageOf(one)).toContain('Passed: Lab 3');
  const page = pageOf(one.on('09').push('09', 40));
  expect(page).toMatch(/no score yet.*Lab 3 is from its last release/s);
  expect(page).not.toContain('Passed:');
});

it("doesn't show a group that one member can still submit", () => {
  const { book, labs } = NewsTerm.ofGroup()
    .push('05', 40, 'north')
    .collect(branch('a'))
    .extend('29')
    .on('28').term;
  const [ada, bob] = labs[0].owners[0].labs;
  expect(lateWorkText(book, [ada])).not.toEqual([]);
  expect(lateWorkText(book, [ada, bob])).toEqual([]);
});

it('sends her news to a repository that she can only read', () => {
  const one = new NewsTerm().push('05', 40);
  storeCollected(one.folder, { access: [{ name: 'lab3-ada', holders: [], readers: [{ login: 'ada' }] }] });
  expect(Object.keys(mentions(one))).toEqual(['lab3-ada']);
});

it('names the date of a free last chance once', () => {
  const one = new NewsTerm(['ada'], { slipDays: { free: 5, maxLateDays: 2 } }).push('05', 40);
  expect(mentions(one)['lab3-ada']).toMatch(/last chance.*A push by then costs no points/);
});

it('computes her page from both times of a merge', () => {
  const [at, writtenAt] = ['2020-02-10T06:00:00Z', '2020-02-05T06:00:00Z'];
  const header = 'lab,owner,repository,commit,submittedAt,timeSource,sequence,writtenAt';
  const one = new NewsTerm().on('11').push('10', 90);
  one.write('submissions.csv', `${header}\nlab3,ada,clone,${'10'.repeat(20)},${at},push,1,${writtenAt}\n`);
  const { book, students } = one.term;
  expect(knownTo(book, students[0]).record.work.get('lab3').submissions[0].arrival).toEqual({
    at,
    writtenAt,
  });
});

it.each([
  ['finished', '29', false],
  ['running', '26', true],
])('publishes the notices of version 8 again only in a running term (%s)', (_, day, isOutdated) => {
  const one = new NewsTerm().push('05', 90).on(day).collect().collect([], 'lab4').release();
  if (!isOutdated)
    release(one.book(), { lab: 'lab4', by: 'ta', at: one.book().now, reveal: false }, { early: true });
  run(one);
  recordSeen(one.folder, [{ lab: 'lab3', owner: 'ada', what: 'notices', at: one.book().now, hash: 'old' }]);
  upgradeFolder(one.write('format.json', '{"schema":"lab-private-folder/8","revision":1}').folder);
  const { term } = one;
  expect(isUnpublished(term, term.labs[0].owners[0])).toBe(isOutdated);
});
