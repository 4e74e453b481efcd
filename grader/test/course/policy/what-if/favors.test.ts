import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { gradesOf, scoreOf } from '../../../../src/course/policy/grades/grades.ts';
import { Rational } from '../../../../src/course/policy/rational.ts';
import { displacedWork } from '../../../../src/course/policy/what-if/better-work.ts';
import { rowsThatCount } from '../../../../src/term/gradebook/facts/book/pending.ts';
import { Uploads } from '../../../gradebook/doubt.ts';
import { adjustment, course2020, extension, oslo, recordOf } from '../../../gradebook/records.ts';
import { runCommand } from '../../../run-command.ts';
import { LABS, points, policies, pushesOf } from '../arbitraries.ts';

describe('under any policy, a favor', () => {
  const hours = fc.integer({ min: -30, max: 200 });
  const pushes = fc
    .tuple(...LABS.map(() => fc.array(fc.record({ hours, points }), { minLength: 1, maxLength: 3 })))
    .map(pushesOf);
  const favor = fc.record({
    kind: fc.constantFrom('extension', 'resit', 'resit', 'points', 'late-registration', 'lift-limit'),
    lab: fc.constantFrom(...course2020.labs.slice(1, 4)),
    start: fc.nat(100),
    length: fc.integer({ min: 1, max: 150 }),
    cap: fc.constantFrom(50, 70, 100),
  });

  function granted(record, { kind, lab: { id: lab, deadline }, start, length, cap }) {
    const after = (hours) => Temporal.PlainDateTime.from(deadline).add({ hours }).toString().slice(0, 16);
    if (kind === 'extension')
      return { ...record, extensions: [...record.extensions, extension(lab, after(length))] };
    const values = {
      resit: `${after(start + length)} cap ${cap}`,
      points: length % 40,
      'late-registration': length % 4,
    };
    // A further resit is recorded after the others, but can begin before them.
    const isFurther = kind === 'resit' && record.adjustments.some((row) => row.kind === kind);
    if (isFurther) values.resit += ` from ${after(start)}`;
    const id = `a${record.adjustments.length}`;
    const row = adjustment(kind, {
      id,
      lab,
      value: String(values[kind] ?? ''),
      at: oslo(after(isFurther ? 300 : start)),
    });
    return { ...record, adjustments: [...record.adjustments, row] };
  }

  /** Some of the results are limited. */
  const limited = (push) =>
    push.points % 4 === 1 && push.points > 30
      ? { ...push, points: 30, limit: { points: 30, pointsBefore: push.points, check: 'c', text: '' } }
      : push;
  const isLower = (now, before) => before?.exceeds(now ?? Rational.ZERO) ?? false;

  it('lowers nothing, unless another submission or attempt counts and the student is held back', () => {
    fc.assert(
      fc.property(
        policies,
        pushes,
        fc.array(favor, { maxLength: 2 }),
        favor,
        ({ course }, all, earlier, one) => {
          const work = Object.fromEntries(LABS.map((lab) => [lab, all[lab].map(limited)]));
          const record = earlier.reduce(granted, recordOf(work));
          const favored = granted(record, one);
          const [before, now] = [record, favored].map((own) => gradesOf(course, own));
          // A capped resit can replace a higher score whose late days fail the lab, or cost more than it adds.
          const undoesLateness = (lab, i) =>
            lab.lab === one.lab.id &&
            (lab.line.ledger.days < before.labs[i].line.ledger.days ||
              (lab.line.passed && !before.labs[i].line.passed));
          const isHurt =
            isLower(now.grade.grade, before.grade.grade) ||
            (before.grade.passed && !now.grade.passed) ||
            now.labs.some(
              (lab, i) =>
                (before.labs[i].passed && !lab.passed) ||
                (isLower(scoreOf(lab), scoreOf(before.labs[i])) &&
                  !(one.kind === 'resit' && undoesLateness(lab, i))),
            );
          if (!isHurt) return;
          const countedIn = ({ labs }) =>
            labs.map(({ counted, resit }) => [counted.submission?.files, resit?.row.id]);
          expect(countedIn(now)).not.toEqual(countedIn(before));
          expect(LABS.flatMap((lab) => displacedWork(course, favored, lab))).not.toEqual([]);
        },
      ),
      { numRuns: Number(process.env.TERM_COUNT ?? 300), seed: Number(process.env.TERM_SEED ?? 5) },
    );
  });
});

describe('in a term', () => {
  beforeEach(() => vi.setSystemTime(oslo('2020-03-10T12:00')));
  afterEach(() => vi.useRealTimers());
  const ON_TIME = '2020-02-06T12:00';
  const score = (term) => Number(scoreOf(term.ada().grades.labs[0]).toDecimal());
  const extended = (term, until) =>
    term.write('extensions.csv', `lab,login,until,reason\n3,ada,${until},ill\n`);
  const withResits = (term, ...resits) =>
    term.write(
      'adjustments.csv',
      `id,login,lab,kind,value,reason,by,at\n${resits.map(([at, value], i) => `a${i},ada,lab3,resit,${value},r,ta,${at}\n`).join('')}`,
    );
  const RESIT = ['2020-02-08T10:00', '2020-02-25T23:59 cap 70'];

  it('a resit does not cap work within an extension', () => {
    const term = new Uploads().upload('lab3', ON_TIME, 20).upload('lab3', '2020-02-12T12:00', 100);
    withResits(extended(term, '2020-02-13T23:59'), RESIT);
    expect([score(term), term.held('lab3')]).toEqual([100, []]);
  });

  it('a resit does not cap late work that is worth more', () => {
    expect(score(withResits(new Uploads().upload('lab3', '2020-02-09T12:00', 100), RESIT))).toBe(90);
  });

  it('a second resit does not cap work within the first', () => {
    const term = new Uploads().upload('lab3', '2020-03-04T12:00', 100);
    withResits(
      term,
      ['2020-03-01T10:00', '2020-03-05T23:59'],
      ['2020-03-03T10:00', '2020-03-08T23:59 cap 70'],
    );
    expect(score(term)).toBe(100);
  });

  it('a backdated resit does not cap work within another', () => {
    const term = new Uploads().upload('lab3', '2020-02-29T12:00', 100);
    withResits(
      term,
      ['2020-03-03T10:00', '2020-03-08T23:59'],
      ['2020-03-01T10:00', '2020-03-02T23:59 cap 50'],
    );
    expect(score(term)).toBe(100);
  });

  it('a resit in the past does not let the next one lift the cap of old work', () => {
    const term = new Uploads().upload('lab3', '2020-03-02T12:00', 100);
    withResits(
      term,
      ['2020-03-01T10:00', '2020-03-04T23:59 cap 60'],
      ['2020-03-05T10:00', '2020-02-12T23:59 from 2020-02-10T00:00'],
      ['2020-03-06T10:00', '2020-03-08T23:59'],
    );
    expect(score(term)).toBe(60);
  });

  it('a resit can begin in the past', async () => {
    const term = new Uploads().upload('lab3', ON_TIME, 20).upload('lab3', '2020-02-24T12:00', 100);
    const args = '--student ada --lab 3 --until 2020-02-25T23:59 --cap 70 --reason r --by ta'.split(' ');
    const resit = (...more) => runCommand(term.folder, 'resit', ...args, ...more, '--private', term.folder);
    expect((await resit()).stderr).toContain('--from');
    expect((await resit('--from', '2020-02-26 00:00')).stderr).toContain('--from must be before --until');
    expect((await resit('--from', '2020-02-24 12:00')).stdout).toMatch(/from .*24 February 2020 12:00 until/);
    expect([score(term), term.held('lab3')]).toEqual([70, []]);
  });

  it('an extension that lets a worse push count holds the student back', () => {
    const term = new Uploads({ slipDays: { free: 0, percentPerExtraDay: 10, maxLateDays: 1 } });
    extended(term.upload('lab3', ON_TIME).upload('lab3', '2020-02-12T12:00', 40), '2020-02-13T23:59');
    expect(rowsThatCount(term.folder, term.course).size).toBe(1);
    expect(term.grade(term.uploads[0], 90).held('lab3')).toEqual(['worse-late-version']);
    expect(term.grade(term.uploads[0], 30).held('lab3')).toEqual([]);
  });

  it('an extension that costs a later lab its slip days holds that lab back', () => {
    const term = new Uploads({ counts: 'best' })
      .upload('lab3', ON_TIME, 80)
      .upload('lab3', '2020-02-15T12:00', 85);
    expect(term.upload('lab4', '2020-02-22T12:00', 100).held('lab4')).toEqual([]);
    expect(extended(term, '2020-02-13T23:59').held('lab4')).toEqual(['undecided-days']);
    expect(term.held('lab3')).toEqual(['worse-late-version']);
  });
});
