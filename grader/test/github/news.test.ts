import { afterEach, expect, it, vi } from 'vitest';
import { feedbackPages } from '../../src/platforms/github/feedback-pages.ts';
import { recordSeen } from '../../src/term/gradebook/tables/seen.ts';
import { Agenda } from '../../src/term/status/agenda.ts';
import { heardLine, newsFor, startRecords } from '../../src/term/status/heard.ts';
import { recordPublished } from '../../src/term/status/published.ts';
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

it('announces each verdict, score and deadline once', () => {
  const one = new NewsTerm().push('05', 40);
  expect([run(one), run(one)]).toEqual([{ ada: 'verdict' }, {}]);
  expect(run(one.on('08').push('08', 40))).toEqual({ ada: 'verdict' });
  expect(run(one.extend('09'))).toEqual({ ada: 'deadline' });
  expect(run(one.on('10'))).toEqual({ ada: 'verdict' });
  expect([run(one.release()), run(one.release())]).toEqual([{ ada: 'score' }, {}]);
  one.decide('points', 'lab3', '5');
  expect(run(one).ada).toBeFalsy();
  expect(run(one.release())).toEqual({ ada: 'score' });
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
  const one = new NewsTerm().push('05', 40).collect(branch('a'));
  expect(feedbackPages(one.term, ['lab3'], 'ada', '').get('lab3.md')).toMatch(/“\\<b>work”.*merge it/);
  expect(run(one)).toEqual({ ada: 'hold' });
  expect(run(one.collect(branch('b'))).ada).toBeFalsy();
  one.collect().decide('misconduct', 'lab3', '');
  expect(run(one)).toEqual({ ada: '' });
});

it.each([40, 90])(
  'names her last chance during a hold that she can end, whatever her points (%i)',
  (points) => {
    const one = new NewsTerm().push('05', points).collect(branch('a'));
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
    expect(run(isReleased ? one.release() : one)).toEqual({ bob: isReleased ? 'score' : 'verdict' });
  },
);

it('gives a group without personal repositories only the news of all members', () => {
  const one = NewsTerm.ofGroup().push('05', 40, 'north');
  expect(run(one)).toEqual({ north: 'verdict' });
  expect(run(one.release())).toEqual({ north: 'release,score' });
  expect(run(one.on('08').push('08', 40, 'north').release())).toEqual({ north: 'verdict' });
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
