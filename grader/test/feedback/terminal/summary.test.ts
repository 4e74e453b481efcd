/** The laws of a screen, for any result: its numbers add up, and it says one thing. */
import { Chalk } from 'chalk';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { annotations } from '../../../src/feedback/formats/annotations.ts';
import { markdown } from '../../../src/feedback/formats/markdown.ts';
import { resultText } from '../../../src/feedback/terminal/result-text.ts';
import {
  broken,
  dangerous,
  REQUIREMENTS,
  STUCK,
  scored,
  UNSAFE,
  UNWRITTEN,
} from '../../judging/scored-lab.ts';

const LEARNER = { isSelfStudy: true, passAbove: 99, passAt: 100 } as const;
const LATE = { deadline: '2020-04-16T23:59', timeZone: 'UTC', at: '2020-04-18T12:00:00Z', days: 2 };
const BLOCKED = broken(undefined, { kind: 'blocked' });
/** No line wraps in it. */
const terminal = { width: 400, colour: new Chalk({ level: 0 }) };
const print = (result, options = {}) => resultText(result, { terminal, source: () => undefined, ...options });
const sometimes = (value, freq = 2) => fc.oneof({ arbitrary: fc.constant(undefined), weight: freq }, value);

const requirement = fc.constantFrom(...REQUIREMENTS);
const anyRow = fc
  .record({
    points: fc.constantFrom(0, 1, 4, 20, 30),
    part: fc.constantFrom('core', 'core', 'extra'),
    isBasic: fc.constantFrom(false, false, false, true),
    failure: sometimes(
      fc.oneof(requirement.map(broken), fc.constantFrom(UNSAFE, UNSAFE, STUCK, UNWRITTEN, BLOCKED)),
      3,
    ),
    wrongSteps: fc.array(fc.oneof(requirement.map(broken), requirement.map(dangerous)), { maxLength: 1 }),
    stage: fc.constantFrom('first', 'second'),
    /** What became of a saved failure of the check. */
    saved: sometimes(fc.constantFrom('fixed', 'fixed', UNSAFE, STUCK)),
  })
  .map((row) => ({ ...row, note: 'the 12 reachable worlds' }));

const anyScreen = fc
  .record({
    // A selection can have no points, but a lab has some.
    rows: fc
      .array(anyRow, { minLength: 1, maxLength: 7 })
      .filter((rows) => rows.some(({ points }) => points > 0)),
    rules: fc.constantFrom({ passAbove: 20 }, { passAbove: 20, safetyLimit: false }, LEARNER),
    only: fc.constantFrom(undefined, undefined, 'first', 'c0'),
    view: fc.constantFrom({}, {}, { verbose: true }, { isReport: true }, { verbose: true, isReplay: true }),
    lateness: sometimes(fc.constant(LATE)),
  })
  .map(({ rows, rules, only, view, lateness }) => {
    const chosen = view.isReplay ? { only: 'c0', safetyLimit: false } : { only };
    const base = scored(
      rows.map(({ saved: _, ...row }) => row),
      { ...rules, ...chosen },
    );
    const searched = base.checks
      .map(({ id, title, verdict }, i) => ({ id, title, verdict, failure: rows[i].saved }))
      .filter(({ verdict, failure }) => verdict === 'pass' && failure !== undefined);
    const failures = searched
      .filter(({ failure }) => failure !== 'fixed')
      .map((one) => ({ ...one, saved: true }));
    const extra = { seeds: 0, replayed: 1, unfinished: 0, searched: searched.map(({ id }) => id), failures };
    const result = { ...base, extra, lateness };
    return { result, view, text: print(result, { ...view, ms: 1000 }) };
  });

const always = (law) => fc.assert(fc.property(anyScreen, law), { seed: 1, numRuns: 200 });
const all = (text, pattern) => [...text.matchAll(pattern)];
const sum = (matches, group) => matches.reduce((total, match) => total + Number(match[group]), 0);
const lastLine = (text) => text.split('\n').at(-1);

describe('each screen', () => {
  it('has rows that add up to its last line, and no other losses', () =>
    always(({ result, view, text }) => {
      expect(text).not.toMatch(/−\d|\b0 of +0\b/);
      if (view.isReplay || result.of === 0) {
        expect(text).not.toMatch(/\d of +\d/);
        return;
      }
      const rows = all(text, /^ *[✓✗!?·] .* (\d+) of +(\d+)/gm);
      const [, points] = /^(\d+) /.exec(lastLine(text));
      // A single check needs no row.
      if (result.checks.filter(({ verdict }) => verdict !== 'not-run').length > 1)
        expect([sum(rows, 1), sum(rows, 2)]).toEqual([Number(points), result.of]);
      const [, limited = points] = /^\d+ points, limited to (\d+)/.exec(lastLine(text)) ?? [];
      expect(text.split('\n')[0]).toContain(` ${limited} of ${result.of} points`);
    }));

  it('has no ✓ for a stage or check that fails below', () =>
    always(({ result, text }) => {
      const later = all(text, /^ +(?:Later|Failed) +(.*)/gm).flatMap(
        ([, names]) => names.match(/\bc\d/g) ?? [],
      );
      const steps = all(text, /^A wrong step in (c\d)$/gm);
      const failing = [...later, ...[...steps, ...all(text, /^A failure in (c\d)/gm)].map(([, id]) => id)];
      for (const { id, stage } of result.checks.filter(({ id }) => failing.includes(id)))
        expect(text).not.toMatch(new RegExp(`✓ (${id} |\\d\\. ${stage}|Stages)`));
    }));

  it('has no good news beside a failure', () =>
    always(({ text }) => {
      expect(text).not.toContain('Not fixed');
      if (/^ *✗|Later|Failed/m.test(text)) expect(text).not.toContain('Probably fixed');
      if (/late \(due/.test(text)) expect(text).not.toMatch(/: passed|enough to pass \(.*?\)\./);
      if (/limited to/.test(text)) expect(text).not.toMatch(/: passed|enough to pass/);
    }));

  it('does not end with all points alone if a run failed', () =>
    always(({ result, view, text }) => {
      if (!view.isReplay && result.extra.failures.length > 0)
        expect(lastLine(text)).not.toMatch(/^(\d+) of \1 points( of these checks)?(\.$|: )/);
    }));

  it('names the check of each statement about safety or a limit, also in CI', () =>
    always(({ result, text }) => {
      const unsafe = [...result.checks, ...result.extra.failures]
        .filter(({ failure }) => failure?.guarantee?.kind === 'safety')
        .map(({ id }) => id);
      for (const shown of [text, markdown([result])]) {
        for (const [, id] of all(shown, /(\S+) broke a safety/g)) expect(unsafe).toContain(id);
        for (const [line] of all(shown, /^.*limited to .*/gm)) {
          const explained = all(shown, /^✗ (c\d) /gm).at(-1)?.[1];
          expect(line.replace('this is fixed.', `${explained} passes`)).toContain(result.limit.check);
        }
      }
    }));

  it('calls a wrong step free only if all checks have run', () =>
    always(({ result, text }) => {
      if (result.only !== undefined) expect(text).not.toMatch(/costs no points$/m);
    }));

  it('counts worlds only with --verbose', () =>
    always(({ view, text }) => {
      if (!view.verbose || view.isReplay) expect(text).not.toContain('worlds');
    }));
});

it('the feedback of CI calls no failure free that limits the score or costs a part', () =>
  always(({ result }) => {
    const text = [markdown([result]), ...annotations([result], () => '.')].join('\n');
    expect(text).not.toMatch(/\b0 of 0\b/);
    for (const reason of [result.limit, ...result.parts.map(({ forfeited }) => forfeited)])
      if (reason) expect(text).not.toContain(`! Check ${reason.check}`);
  }));

it('reports fixed failures in one line, and the worlds with --verbose', () => {
  const extra = { seeds: 0, replayed: 2, searched: ['c0', 'c1'], unfinished: 0, failures: [] };
  const result = { ...scored([{ points: 99, note: '12 worlds' }, { points: 1 }]), extra };
  expect(print(result)).toContain(
    '\nProbably fixed: the saved runs of 2 checks pass, and a longer search found nothing.\n',
  );
  expect(print(result, { verbose: true })).toContain('12 worlds');
});

it('says what a check without points costs if it runs alone', () => {
  const rows = [
    { points: 0, part: 'extra', failure: UNSAFE },
    { points: 16, part: 'extra' },
  ];
  expect(lastLine(print(scored(rows, { only: 'c0' })))).toBe(
    'The part "Extra" earns no points until this is fixed.',
  );
});

describe('without a course', () => {
  const endWith = (row) => lastLine(print(scored([{ points: 99 }, { points: 1, ...row }], LEARNER)));

  it('unsafe code is limited', () =>
    expect(endWith({ failure: UNSAFE })).toBe(
      '99 points, limited to 60 because the check c1 broke a safety guarantee.',
    ));

  it('safe code keeps its points, also if it fails a basic scenario', () =>
    expect(endWith({ failure: STUCK, isBasic: true })).toBe('99 of 100 points.'));
});
