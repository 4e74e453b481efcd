/** The laws of misconduct: copied work never counts again, new work in a later resit does, and the student's page says which. */
import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { feedbackPages } from '../../src/platforms/github/feedback-pages.ts';
import { canImprove } from '../../src/term/gradebook/cases/missing-work.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { Uploads } from '../gradebook/doubt.ts';
import { resultFiles, writeInto } from '../gradebook/folders.ts';
import { oslo } from '../gradebook/records.ts';

afterEach(() => vi.useRealTimers());

const RESIT = '2020-03-20T23:59 cap 61';

/** Ada has submitted copied code on time, alone or in a group that is gone. */
class Case extends Uploads {
  #pushCount = 0;

  constructor(counts = 'last', owner = 'ada') {
    super({ counts, earlyVerdict: true }, { 'roster.csv': 'login\nada\nbob\n' });
    this.push('02-05', 'copied', 100, owner).at('2020-03-01T08:00');
  }

  /** Each push has other comments. */
  push(day: string, code: string, points: number, owner = 'ada') {
    const commit = String(++this.#pushCount).repeat(40);
    const hashes = { files: commit, syntax: code, code, checks: 'c'.repeat(64), tool: 't'.repeat(64) };
    const at = oslo(`2020-${day}T12:00`);
    writeInto(this.folder, resultFiles({ owner, points, commit, at, grading: { hashes } }));
    return this;
  }

  record(kind: string, value: string) {
    this.decide(kind, 'lab3', value);
    return this;
  }

  get lab() {
    return this.ada().labs[0];
  }

  get points() {
    return Number(this.lab.score.current.points);
  }

  pages() {
    return Object.fromEntries(
      feedbackPages(termOf(this.book()), ['lab3', 'lab4'], 'ada', '', () => undefined),
    );
  }

  release() {
    release(this.book(), { lab: 'lab3', by: 'ta', at: new Date().toISOString(), reveal: false });
    return this;
  }
}

it('gives the better of the fixed score and the new code of the resit', () => {
  const push = fc.record({ isCopied: fc.boolean(), points: fc.constantFrom(10, 55, 99, 100) });
  const cases = fc.record({
    counts: fc.constantFrom('last', 'best'),
    owner: fc.constantFrom('ada', 'north', 'bob'),
    fixed: fc.constantFrom(0, 30),
    pushes: fc.array(push, { maxLength: 3 }),
  });
  fc.assert(
    fc.property(cases, ({ counts, owner, fixed, pushes }) => {
      const one = new Case(counts, owner).record('misconduct', `${fixed}`).record('resit', RESIT);
      for (const [i, { isCopied, points }] of pushes.entries())
        one.push(`03-1${i}`, isCopied ? 'copied' : `new-${i}`, points);
      const own = pushes.flatMap(({ isCopied, points }) => (isCopied ? [] : Math.min(61, points)));
      expect(one.at('2020-03-22T08:00').points).toBe(
        Math.max(fixed, ...(counts === 'best' ? own : own.slice(-1))),
      );
    }),
    { seed: 147, numRuns: 40 },
  );
});

it('keeps work that came too late, but before the decision, out of the resit', () => {
  const one = new Case().push('02-29', 'reworded', 100).record('misconduct', '0').record('resit', RESIT);
  expect(one.points).toBe(0);
});

it('fixes the score of a resit that was copied too, until another one is opened', () => {
  const one = new Case().record('misconduct', '0').record('resit', RESIT).push('03-05', 'second', 100);
  expect(one.at('2020-03-06T08:00').points).toBe(61);
  expect(one.record('misconduct', '0').points).toBe(0);
  expect(() => one.record('resit', `${RESIT} from 2020-03-02T00:00`)).toThrow(/work of .*5 March.*--from/);
  expect(one.record('resit', RESIT).points).toBe(0);
  expect(one.push('03-07', 'third', 55).at('2020-03-08T08:00').points).toBe(55);
});

it('refuses a resit that begins before the copied work, and a sanction that would cancel an unused resit', () => {
  const fixed = new Case().record('misconduct', '0');
  expect(() => fixed.record('resit', `${RESIT} from 2020-02-01T00:00`)).toThrow(/fixed for misconduct/);
  expect(() => new Case().record('resit', RESIT).record('misconduct', '0')).toThrow(/revoke a1-/);
});

it('waits for missing work of the resit, and asks about new code that is identical to that of another student', () => {
  const one = new Case().push('02-04', 'copied', 100, 'bob').record('misconduct', '0');
  expect(canImprove(one.lab.assessment)).toBe(false);
  expect(canImprove(one.record('resit', RESIT).lab.assessment)).toBe(true);
  const isSuspected = () => one.lab.findings.some(({ kind }) => kind === 'identical-code');
  one.push('03-05', 'new', 100).at('2020-03-07T08:00');
  expect(isSuspected()).toBe(false);
  one.push('03-06', 'new', 100, 'bob');
  expect(isSuspected()).toBe(true);
});

it("names the cause of the score on the student's pages, and no other", () => {
  const one = new Case().record('misconduct', '0');
  const otherCauses = /public|repair|Later work|Going back|late days\. See/;
  expect(one.pages()['scores.md']).toContain("**Lab 3: it doesn't pass.** Staff have set its score");
  expect(one.pages()['scores.md']).not.toMatch(otherCauses);
  const fixed = one.release().pages();
  expect(fixed['scores.md']).toContain('| 0 points | on time |  | Set to 0 for misconduct |');
  expect(fixed['scores.md']).not.toMatch(otherCauses);
  expect(fixed['lab3.md']).toContain("Staff have set the score, so the checks below don't decide it.");
  expect(fixed['lab3.md']).not.toContain('misconduct');

  expect(one.record('resit', RESIT).pages()['scores.md']).toMatch(
    /Only new code in your resit.*20 March 23:59 \|.*\| 50 \|/s,
  );
  const resat = one.push('03-05', 'new', 100).at('2020-03-22T08:00').release().pages();
  expect(resat['scores.md']).toContain('| 61 points | in the resit |  | Capped at 61 in the resit |');
  expect(resat['lab3.md']).toContain('add up to 100, before the cap of the resit');
  // The rules are the same for everyone, and name misconduct.
  const { 'rules.md': _, ...own } = resat;
  expect(Object.values(own).join()).not.toMatch(/misconduct|Staff have set/);
});

it('does not call a lab that is carried over "not submitted"', () => {
  const page = new Case('last', 'bob').record('carried-over', '85').release().pages()['lab3.md'];
  expect(page).toContain('The score is carried over from an earlier term.');
  expect(page).not.toContain('Not submitted');
});
