import { describe, expect, it } from 'vitest';
import { answers, chainOf, diagnoseText, nodeWith, start } from '../diagnose-text.ts';

describe('a stall', () => {
  /** Request 1 gives the node something, 2 takes it away, and 0 makes it work with it. It then waits in vain. */
  const nodeThat = ({ fields = '', give, take = '', lacks, use = '' }) =>
    nodeWith(`${fields}
      onRequest(client, { n }) {
        if (n === 1) { ${give}; }
        if (n === 2) { ${take}; }
        if (n === 0) this.work();
      }
      work() {
        if (${lacks}) return;
        this.env.send(0, { type: 'work' }); ${use};
      }
      onMessage() {}`);
  const stalls = (inputs) => () => {
    const run = start();
    for (const n of inputs) {
      run.runFor(10);
      if (n === 'restart') {
        run.crash(0);
        run.restart(0);
      } else run.request(9, 0, { type: 'n', n });
    }
    run.expectEventually('Progress', () => 'stuck', { within: 50 });
  };
  const JOB = { give: "this.job = 'a'", take: "this.job = ''", lacks: '!this.job' };
  const JOBS = { fields: 'jobs = new Map();', give: "this.jobs.set(7, 'a')", take: 'this.jobs.clear()' };

  it.each([
    [JOB, 'job = "a"'],
    [{ ...JOBS, lacks: '!this.jobs.has(7)' }, 'jobs[7] = "a"'],
    [{ ...JOBS, lacks: 'this.jobs.get(7)?.length === undefined' }, 'jobs[7] = "a"'],
  ])('quotes the condition at which the node is stuck, and the removal (%#)', async (code, what) => {
    const { chain, removed } = await diagnoseText(nodeThat(code), stalls([1, 2, 0]));
    expect(removed).toBe(what);
    expect(chain.map(({ lines }) => lines.find(({ rank }) => rank < 2).line)).toEqual([9, 5]);
  });

  it.each([
    ['a value that the node never had', JOB, [2, 0]],
    ['a condition that it passed later', JOB, [1, 2, 0, 1, 0]],
    ['a miss before its last crash', JOB, [1, 2, 0, 'restart', 1]],
    ['a value that the work used up', { ...JOB, use: JOB.take }, [1, 0, 0]],
    ['a flag', { give: 'this.isOn = true', take: 'this.isOn = false', lacks: '!this.isOn' }, [1, 2, 0]],
    ['a lower number', { give: 'this.boss = 2', take: 'this.boss = 0', lacks: 'this.boss !== 2' }, [1, 2, 0]],
    ['an empty queue', { ...JOBS, lacks: 'this.jobs.size === 0' }, [1, 2, 0]],
  ])('quotes nothing for %s', async (_, code, inputs) => {
    expect(await chainOf(nodeThat(code), stalls(inputs))).toBe('');
  });

  describe('with a step in which progress was due', () => {
    /** Request 0 finds the job missing. Request 3 then rightly does nothing. */
    const nodeFor = (type) =>
      nodeWith(`onRequest(client, { n }) {
        if (n === 1) this.job = 'a';
        if (n === 2) this.job = null;
        if (n === 0) this.work();
        if (n === 3) this.skip();
      }
      work() {
        if (this.job) this.env.emit({ type: '${type}' });
      }
      skip() {
        if (this.isLate) this.env.emit({ type: 'is' });
      }`);
    const misses = () => {
      let cause: unknown;
      const step = (observed) => {
        if (observed.event.request?.n === 3) cause = observed;
        const rule = { rule: 'due', text: 'did nothing', handlers: [], due: 'is', liveness: true };
        return observed.event.request?.n === 4 ? { ...rule, cause } : undefined;
      };
      const run = start(1, { monitors: [{ step }] });
      run.expectRules('Progress');
      for (const n of [1, 2, 0, 3, 4]) {
        run.runFor(10);
        run.request(9, 0, { type: 'n', n });
      }
    };

    it('keeps that step, and adds the removal that another step missed', async () => {
      expect(await chainOf(nodeFor('is'), misses)).toMatch(/^in skip\n.*which removed job = "a"/s);
    });

    it('leaves out a miss that only kept something else from happening', async () => {
      const { chain, removed } = await diagnoseText(nodeFor('other'), misses);
      expect([chain[0].text, removed]).toEqual(['in skip', undefined]);
    });
  });
});

it('a wrong step without a wrong line is quoted at the lookup that missed a removed entry', async () => {
  const text = nodeWith(`seen = new Map();
    onRequest(client, { n }) {
      if (n === 1) this.seen.set(7, 5);
      if (n === 2) this.seen.clear();
      if (n > 0) return;
      this.last = this.seen.get(7);
      this.env.emit({ type: 'is' });
    }`);
  const chainFor = (inputs) => chainOf(text, answers(inputs, 'kept', { effect: undefined }));
  expect(await chainFor([1, 2, 0])).toMatch(/this.seen.get\(7\) = undefined.*which removed seen\[7\] = 5/s);
  expect(await chainFor([2, 0])).toBe('');
});

it.each([
  [7, 'seen[7] = 5'],
  [8, undefined],
])('a lookup of %d in a copy leads only to the removal of that key by the sender', async (key, what) => {
  const text = nodeWith(`seen = new Map();
    onRequest(client, { n }) {
      if (n === 1) this.seen.set(7, 5);
      if (n === 2) this.seen.clear();
      if (n === 3) this.env.send(1, { type: 'copy', all: [...this.seen] });
      if (n > 0) return;
      this.last = this.seen.get(${key});
      this.env.emit({ type: 'is' });
    }
    onMessage(from, message) {
      this.seen = new Map(message.all);
    }`);
  const asksCopy = () => {
    const step = ({ event }) =>
      event.request?.n === 0 ? { rule: 'answer', text: 'answered wrongly', handlers: [] } : undefined;
    const run = start(2, { monitors: [{ step }] });
    run.expectRules('Answers');
    for (const n of [1, 2, 3, 0]) {
      run.runFor(10);
      run.request(9, n === 0 ? 1 : 0, { type: 'n', n });
    }
  };
  expect((await diagnoseText(text, asksCopy)).removed).toBe(what);
});
