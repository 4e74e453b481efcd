import fc from 'fast-check';
import { expect, it } from 'vitest';
import { plant } from '../../../src/diagnose/questions/plant.ts';
import { handoutTest } from '../../../src/judge/handout-messages.ts';
import { pursuitWith } from '../../../src/judge/pursuit.ts';
import { bundle, load, nodeWith, start } from '../diagnose-text.ts';

async function planted(text, body, wanted) {
  const { code, map } = await bundle(text);
  const request = {
    ...{ map, sources: { 'a.ts': text }, checks: ['a'], unrelated: [], topics: { a: 'all' }, runCount: 1 },
    ...{ seed: 1, changes: 0, removals: 0, predictions: 0, avoid: [], ...wanted },
  };
  const bodies = typeof body === 'function' ? { a: body } : body;
  return plant(
    request,
    code,
    new Map(Object.entries(bodies)),
    1,
    load,
    pursuitWith(1),
    handoutTest(request.labels, {}),
  );
}

/** Starts nodes under a rule: the answer to each request has the next of these numbers, and 0 stands for no answer. */
function startWithRule(numbers, nodes = 1, cited = {}) {
  const due = [...numbers];
  const step = ({ event, effects }) => {
    if (event.type !== 'request') return undefined;
    const { n = 0, value = n } = effects.find(({ type }) => type === 'emit')?.indication ?? {};
    const isAllowed = [due.shift()].flat().includes(value);
    return isAllowed ? undefined : { rule: 'answer', text: `answered ${value}`, handlers: [], ...cited };
  };
  return start(nodes, { monitors: [{ step }] });
}

const COUNTER = nodeWith(
  `unused = 7; count = 0; part = new Part(this);
  table = Object.fromEntries(Array.from({ length: 14 }, (_, i) => [2 * i, 1]));
  onRequest(_, { n }) {
    this.part.seen.add(n % 3);
    const { low } = this.part;
    if (n < low) return;
    if (n > HIGH) return;
    if (n in this.table) this.count += n;
    if (this.part?.limit > n) this.part.tell(this.part.seen.size);
    if (this.part.limit <= n) this.part.tell(0);
  }`,
  `const HIGH = 7;
  class Part {
    low = 2; limit = 5; seen = new Set();
    constructor(node) { this.observers = [node]; }
    tell(n) { for (const one of this.observers) one.env.emit({ type: 'is', value: n + one.count++ }); }
  }`,
);

/** Answers as a student would, with a node that has nothing but the shown values. */
function answerFrom({ fields, step }) {
  const answers = [];
  const A = new Function(`${COUNTER.replace('export ', '')}; return A;`)();
  const node = new A({ emit: (one) => answers.push(one) });
  for (const one of [node.part, node]) for (const key in one) if (!/env|part/.test(key)) delete one[key];
  for (const { name, value } of fields)
    new Function(`this.${name} = ${value.replace(/^\{([^:]*)\}$/, 'new Set([$1])')}`).call(node);
  node.onRequest(9, step.event.request);
  return answers;
}

it('shows a state that decides a prediction, each value once, and seldom expects nothing', async () => {
  const answers = [];
  const inputs = fc.array(fc.nat(8), { minLength: 12, maxLength: 12 });
  for (const [seed, numbers] of fc.sample(inputs, { seed: 1, numRuns: 24 }).entries()) {
    const body = () => {
      const run = start();
      for (const n of numbers) run.request(9, 0, { type: 'n', n });
    };
    for (const one of (await planted(COUNTER, body, { seed, predictions: 4 })).predictions) {
      const names = one.fields.map(({ name }) => name);
      expect(names).toEqual([...new Set(names)].filter((name) => name !== 'unused'));
      expect(names.includes('HIGH')).toBe(one.step.event.request.n >= 2);
      answers.push(answerFrom(one));
      expect(answers.at(-1)).toEqual(one.step.effects.map(({ indication }) => indication));
    }
  }
  const nothingCount = answers.filter(({ length }) => length === 0).length;
  expect(nothingCount).toBeGreaterThan(0);
  expect(4 * nothingCount).toBeLessThanOrEqual(answers.length);
});

it('shows the state behind a bound method, and neither methods nor sends', async () => {
  const text = nodeWith(
    `#low = 2; part = new Part(); add = this.part.add.bind(this.part);
  tell = (value) => this.env.emit({ type: 'is', value });
  onRequest(_, { n }) {
    if (n < this.#low) return;
    this.tell(this.add(n));
  }`,
    'class Part { sum = 0; add(n) { this.sum += n; return this.sum; } }',
  );
  const body = () => {
    const run = start();
    for (const n of [2, 2, 2, 0]) run.request(9, 0, { type: 'n', n });
  };
  const { predictions } = await planted(text, body, { predictions: 1 });
  expect(predictions[0].fields.map(({ name }) => name)).toEqual(['#low', 'add', 'part.sum']);
});

it('asks why a line is needed only if the nodes get along without it until something goes wrong', async () => {
  const text = nodeWith(`seen = new Set();
  onRequest(_, { n }) {
    this.seen = new Set([...this.seen, n]);
    this.env.storage.put('seen', [...this.seen]);
    this.env.storage.sync();
    this.env.emit({ type: 'count', value: this.seen.size });
  }
  onStart() {
    this.seen = new Set(this.env.storage.get('seen'));
  }`);
  const bodyWith = (isRestarted) => () => {
    const run = startWithRule([1, 2], 2);
    run.request(9, 0, { type: 'n', n: 1 });
    if (isRestarted) {
      run.crash(0);
      run.restart(0);
    }
    run.request(9, 0, { type: 'n', n: 2 });
    run.expectNow('Both count', () => run.emitted(0).at(-1).value === 2 || 'one is missing');
  };
  const linesWith = async (bodies) => {
    const checks = Object.keys(bodies);
    const topics = Object.fromEntries(checks.map((id) => [id, 'all']));
    const { bugs } = await planted(text, bodies, { checks, topics, removals: 9 });
    return bugs.map(({ change }) => change.before);
  };
  const counting = 'this.seen = new Set([...this.seen, n]);';
  expect(await linesWith({ a: bodyWith(true) })).toContain(counting);
  const lines = await linesWith({ a: bodyWith(true), b: bodyWith(false), c: bodyWith(false) });
  expect(lines).toContain('this.env.storage.sync();');
  expect(lines).not.toContain(counting);
});

const VOTER = nodeWith(`rnd = 0; quorum = 2;
  onStart() { this.rnd = this.env.storage.get('rnd') ?? 0; }
  onRequest(_, { n }) {
    if (n <= this.rnd) return;
    this.rnd = n;
    this.env.storage.put('rnd', this.rnd);
    this.env.storage.sync();
    this.env.emit({ type: 'vote', n, of: this.quorum });
  }`);

it.each(['rnd', '#rnd'])(
  'plants plausible mistakes around this.%s, and needs the step whose write is missing',
  async (name) => {
    const text = VOTER.replace(/(?<!')rnd/g, name);
    const body = () => {
      const run = startWithRule([3, 5, 0, 0, 0]);
      const votes = [];
      for (const n of [3, 5, 1, 1, 'restart', 5]) {
        if (n === 'restart') {
          votes.push(...run.emitted(0));
          run.crash(0);
          run.restart(0);
        } else run.request(9, 0, { type: 'n', n });
      }
      run.expectNow('One vote', () => new Set([...votes, ...run.emitted(0)]).size === 2 || 'it voted again');
    };
    const bugs = [];
    for (const seed of [1, 2, 3, 4])
      bugs.push(...(await planted(text, body, { seed, changes: 9, removals: 9 })).bugs);
    expect([...new Set(bugs.map(({ change }) => change.after))].sort()).toEqual([
      '',
      `if (n < this.${name}) return;`,
      `if (n === this.${name}) return;`,
    ]);
    for (const line of ['storage.put', 'storage.sync']) {
      const { harm } = bugs.find(({ change }) => change.before.includes(line));
      expect(harm).toMatchObject({ message: 'One vote: it voted again', right: { step: 8, effects: [] } });
      expect(
        harm.keys
          .slice(0, 4)
          .map(({ step }) => step)
          .sort(),
      ).toEqual([3, 6, 7, 8]);
    }
  },
);

it('offers a bug whose line a prediction does not show', async () => {
  const text = nodeWith(`rnd = 0; step = 1;
  onStart() {
    this.isReady = true;
  }
  onRequest(_, { n }) {
    if (!this.isReady || n <= this.rnd) return;
    this.rnd = n;
    this.env.emit({ type: 'vote', n: n + this.step });
  }`);
  const body = () => {
    const run = startWithRule([4, 6, 0, 8, 0]);
    for (const n of [3, 5, 5, 7, 0]) run.request(9, 0, { type: 'n', n });
    run.expectNow('Three votes', () => run.emitted(0).length === 3 || 'it has not three');
  };
  const asked = { 'this.isReady = true;': 9 };
  // With this seed, the answer to a prediction may be "nothing".
  const linesWith = async (predictions) =>
    (await planted(text, body, { seed: 6, changes: 1, predictions, asked })).bugs.map(
      ({ change }) => change.after,
    );
  expect(await linesWith(0)).not.toContain('this.isReady = false;');
  expect(await linesWith(1)).toContain('this.isReady = false;');
});

it.each([
  [1000, [1000]],
  [1002, []],
])('asks about no wrong step after the 1,000th: step %d gives %j', async (step, expected) => {
  const body = () => {
    const run = startWithRule([3, 5, 0]);
    for (const n of [3, 5]) run.request(9, 0, { type: 'n', n });
    // These steps call no code, so no other limit ends the run.
    for (let next = 4; next < step; next += 2) {
      run.pause(0);
      run.resume(0);
    }
    run.request(9, 0, { type: 'n', n: 5 });
    run.expectNow('One vote', () => run.emitted(0).length <= 2 || 'it voted again');
  };
  const { bugs } = await planted(VOTER, body, { changes: 1 });
  expect(bugs.map(({ harm }) => harm.right.step)).toEqual(expected);
});

it.each([
  ['cites the rule that calls the first effect wrong', {}, [[3, 'answered 5', '9.1']]],
  ['cites no requirement after a crash', { isRestarted: true }, [[5, 'answered 5', undefined]]],
  ['cites no requirement but that of the rule', { quotes: '9.2' }, [[3, 'answered 5', undefined]]],
  ['asks nothing if only a later effect is wrong', { second: [0, 5] }, []],
])('%s', async (_, { second = 0, isRestarted, quotes }, expected) => {
  const body = () => {
    const run = startWithRule([5, second, 0], 1, { requirement: '9.1', quotes });
    run.request(9, 0, { type: 'n', n: 5 });
    if (isRestarted) {
      run.crash(0);
      run.restart(0);
    }
    for (const n of [5, 5]) run.request(9, 0, { type: 'n', n });
    run.expectNow('One vote', () => run.emitted(0).length <= 1 || 'it voted again');
  };
  const { bugs } = await planted(VOTER, body, { changes: 1, topics: { a: 'all', 9.1: 'votes' } });
  expect(bugs.map(({ harm }) => [harm.right.step, harm.violation, harm.requirement])).toEqual(expected);
  for (const { harm } of bugs)
    expect([harm.rule, harm.isAfterRestart]).toEqual(['answer', isRestarted === true]);
});

it.each([2, 20])('keeps or counts the %d requests between the steps of a mistake', async (count) => {
  const body = () => {
    const run = startWithRule([5, ...Array(count + 1).fill(0)]);
    for (const n of [5, ...Array(count).fill(1), 5]) run.request(9, 0, { type: 'n', n });
    run.expectNow('One vote', () => run.emitted(0).length <= 1 || 'it voted again');
  };
  const { bugs } = await planted(VOTER, body, { changes: 1 });
  const { steps, inbox } = bugs[0].harm;
  const counted = inbox.counts.reduce((sum, one) => sum + one.count, 0);
  expect(steps.length + counted).toBe(steps.at(-1).step - steps[0].step + 1);
  expect(counted > 0).toBe(count > 3);
});

it.each([
  [['ask', 'answer'], 1],
  [['ask'], 0],
  [['answer'], 0],
])('predicts only steps whose messages are in the handout: %j gives %d', async (types, count) => {
  const text = nodeWith(`low = 2; sum = 0;
  onRequest(_, { n }) { this.env.send(1, { type: 'ask', n }); }
  onMessage(from, { type, n }) {
    if (type !== 'ask') return;
    if (n < this.low) return;
    this.sum += n;
    this.env.send(from, { type: 'answer', sum: this.sum });
  }`);
  const body = () => {
    const run = start(2);
    for (const n of [2, 2, 2]) run.request(9, 0, { type: 'n', n });
    run.runFor(10);
  };
  const labels = `exports.default = ({ type }) => ${JSON.stringify(types)}.find((one) => one === type);`;
  expect((await planted(text, body, { predictions: 1, labels })).predictions).toHaveLength(count);
});
