import { describe, expect, it } from 'vitest';
import { likelyChanges } from '../../src/diagnose/candidates.ts';
import type { Change } from '../../src/diagnose/change.ts';
import { Leads } from '../../src/diagnose/leads.ts';
import type { Followed, Observed } from '../../src/diagnose/observe.ts';
import { RepairSearch } from '../../src/diagnose/repair-search.ts';
import { type Site, Sites } from '../../src/diagnose/sites.ts';
import type { Slice } from '../../src/diagnose/slice.ts';
import { isSteering } from '../../src/diagnose/steering.ts';
import type { Trials } from '../../src/diagnose/trials.ts';
import { Vocabulary } from '../../src/diagnose/vocabulary.ts';
import { bundleSubmission } from '../../src/load/bundle.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import type { Subject } from '../../src/run/subject.ts';

const TEXT = `export class A {
  stand() { this.role = 1; this.leader = 0; this.wait(); }
  follow(id) { this.role = 2; this.leader = id; }
  onTimer() { this.env.setTimer('poll', 10 * this.ms); }
  onMessage(from, message) {
    switch (message.type) {
      case 'poll': if (from < this.leader) this.last = from; this.top = Math.max(this.top, from);
    }
  }
}`;
const { code, map } = await bundleSubmission([{ path: 'a.ts', text: TEXT }], { A: 'a.ts' });
const sites = new Sites(code, new SourceMap(map), ['a.ts']);
const siteOf = (text: string): Site => sites.all.find((one) => one.text === text) as Site;
const change = (text: string, code: string, where: Change['where'] = 'instead'): Change => ({
  site: siteOf(text),
  where,
  code,
  how: '',
  odds: 1,
});
const sliceOf = (...near: readonly Site[]): Slice =>
  ({ distances: new Map(near.map((site) => [site, 1])) }) as Slice;

describe('leads', () => {
  it('support a call that similar functions make', () => {
    const leads = new Leads(sites, undefined, undefined);
    expect(leads.supports(change('this.role = 2;', 'this.wait();', 'after'))).toBe(true);
    expect(leads.supports(change('this.last = from;', 'this.wait();', 'after'))).toBe(false);
  });

  it('support a maximum for an assignment that lowered a number before the wrong step', () => {
    const keep = change('this.last = from', '(this.last)=Math.max((this.last),(from))');
    const followed = { uses: [{ hasLowered: true, write: keep }], failure: {} } as unknown as Followed;
    expect(new Leads(sites, followed, sliceOf(keep.site)).supports(keep)).toBe(true);
    expect(new Leads(sites, followed, sliceOf()).supports(keep)).toBe(false);
  });
});

describe('the changes to try', () => {
  const changes = likelyChanges(
    new Map(sites.all.map((site) => [site, 1])),
    new Vocabulary(sites, []),
    1000,
    new Leads(sites, undefined, undefined),
  );

  it('leave a running maximum alone', () => {
    expect(changes.filter(({ swap }) => swap?.[0] === 'max')).toEqual([]);
  });

  it('do not take a message for a timer with the same name', () => {
    expect(changes.filter(({ how }) => how.includes('the timer is set again'))).toEqual([]);
  });
});

describe('a change with which the failing run passes', () => {
  /** It repairs `repaired` of the `failing` further runs, and may alter the steps of a passing one. */
  async function isAccepted(
    one: Change,
    { failing = 5, repaired = 5, isAltering = false },
  ): Promise<boolean> {
    const hits = new Int32Array(sites.all.length).fill(1);
    const run = (check: string, verdict: string, after: object): Observed =>
      ({ check, verdict, hits, cost: 10, steps: 10, isSimulated: true, body: () => after }) as never;
    const target = run('target', 'fail', { verdict: 'pass' });
    const seen = {
      target,
      shortest: target,
      failing: Array.from({ length: failing }, (_, i) =>
        run(`other${i}`, 'fail', { verdict: i < repaired ? 'pass' : 'fail' }),
      ),
      passing: [run('passing', 'pass', { verdict: 'pass', steps: isAltering ? 11 : 10 })],
    };
    const trials = { spent: 0, run: async (_: Subject, body: () => object) => body() } as unknown as Trials;
    const search = new RepairSearch(trials, seen, { focus: [] }, () => () => ({}) as Subject, {
      isSteering: (tried) => isSteering(tried, sites),
      leads: new Leads(sites, undefined, sliceOf()),
      hasOtherEvidence: false,
    });
    return (await search.find([one], () => [])) !== undefined;
  }

  it.each([
    ['loosens a condition', change('from < this.leader', 'from <= this.leader')],
    [
      'swaps a bound',
      { ...change('Math.max(this.top, from)', ''), code: 'from', swap: ['max', 'min'] as const },
    ],
    ['replaces an operand of a comparison', change('this.leader', 'this.top')],
    ['lengthens a delay', change('10', '100')],
    ['adds a statement far from the wrong step', change('this.last = from;', 'this.wait();', 'after')],
  ])('is rejected if it %s and alters the passing runs', async (_, one) => {
    expect(await isAccepted(one, {})).toBe(true);
    expect(await isAccepted(one, { isAltering: true })).toBe(false);
  });

  it('is rejected if it removes a statement, and helps in one run or in few', async () => {
    const removal = change('this.wait();', '');
    expect(await isAccepted(removal, {})).toBe(true);
    expect(await isAccepted(removal, { failing: 0 })).toBe(false);
    expect(await isAccepted(removal, { failing: 3, repaired: 1 })).toBe(false);
  });
});
