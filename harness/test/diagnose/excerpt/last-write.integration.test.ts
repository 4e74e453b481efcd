import { describe, expect, it } from 'vitest';
import { expect as checkThat } from '../../../src/checks/expect.ts';
import { answers, chainOf, diagnoseText, nodeWith, start } from '../diagnose-text.ts';

/** Gives node 0 a request every 10 ms. A rule objects to the second indication, and `about` gets the first as a witness. */
function emitsTwice(inputs, about = (first) => ({ named: [first] })) {
  return () => {
    let first = null;
    const step = (one) => {
      const effect = one.effects.findIndex(({ type }) => type === 'emit');
      if (effect < 0) return undefined;
      if (first !== null)
        return { rule: 'once', text: 'did it twice', handlers: [], effect, ...about(first) };
      first = { step: one, effect: one.effects[effect] };
      return undefined;
    };
    const run = start(1, { monitors: [{ step }] });
    run.expectRules('Once');
    for (const input of inputs) {
      run.runFor(10);
      if (input === 'restart') {
        run.crash(0);
        run.restart(0);
      } else run.request(9, 0, { type: input[0], key: input[1] });
    }
  };
}

/** Line 5 frees a lock, and line 9 tests it. The test in line 11 has nothing to do with locks. */
const lockWith = ([empty, isHeld, take, free]) =>
  nodeWith(`locks = ${empty};
    isOpen = true;
    free(key) {
      ${free};
    }
    onRequest(client, { type, key }) {
      if (type === 'free') return this.free(key);
      if (${isHeld}) return;
      ${take};
      if (!this.isOpen) return;
      this.env.emit({ type: 'granted', key });
    }`);

const SPELLINGS = [
  ['new Set()', 'this.locks.has(key)', 'this.locks.add(key)', 'this.locks.delete(key)'],
  ['new Map()', 'this.locks.get(key)', 'this.locks.set(key, 1)', 'this.locks.clear()'],
  ['{}', 'key in this.locks', 'this.locks[key] = 1', 'delete this.locks[key]'],
  ['{}', 'this.locks[key]', 'this.locks[key] = true', 'this.locks[key] = false'],
  ['{}', 'Object.keys(this.locks).includes(key)', 'this.locks[key] = 1', 'delete this.locks[key]'],
  ['[]', 'this.locks.some((one) => one === key)', 'this.locks.push(key)', 'this.locks.pop()'],
  ['[]', 'this.locks.length > 0', 'this.locks.push(key)', 'this.locks = []'],
];

describe('a wrong effect', () => {
  const inputs = [
    ['take', 'a'],
    ['free', 'a'],
    ['take', 'a'],
  ];

  it.each(SPELLINGS)('shows the line that undid the named step, with %s and %s', async (...spelling) => {
    const { chain, writeStep, steps } = await diagnoseText(lockWith(spelling), emitsTwice(inputs));
    const mainLines = chain.map(({ lines }) => lines.find(({ rank }) => rank < 2).line);
    expect(mainLines).toEqual([9, 5]);
    expect(chain[1].text).toMatch(/^in free, which removed .*locks.* at 20 ms$/);
    expect(steps.find(({ step }) => step === writeStep).time).toBe(20);
  });

  it('shows the line that called the write', async () => {
    expect(await chainOf(lockWith(SPELLINGS[0]), emitsTwice(inputs))).toMatch(
      /\n8 │ .*this.free\(key\);\n(.*\n)*5 │ this.locks.delete/,
    );
  });

  it('shows the write before the crash that lost its value', async () => {
    const text = lockWith(SPELLINGS[0]).replace('this.locks.add(key)', 'this.take(key)');
    const withTake = text.replace('isOpen = true;', '$& take(key) { this.locks.add(key); }');
    expect(await chainOf(withTake, emitsTwice([['take', 'a'], 'restart', ['take', 'a']]))).toMatch(
      /in take, which (wrote|changed) this.locks.* before the crash at 10 ms\n(.*\n)?3 │/,
    );
  });

  it('shows the write of the entry that was read, although a crash lost others too', async () => {
    const text = nodeWith(`all = new Map();
      onRequest(client, { n }) {
        if (n > 0) return this.all.set(n, true);
        this.env.emit({ type: 'is', value: this.all.get(1) });
      }`);
    expect(await chainOf(text, answers([1, 2, 'restart', 0], true))).toContain('before the crash at 10 ms');
  });

  it('does not take the lookup of another entry for the test of the named one', async () => {
    const text = nodeWith(`locks = {};
      onRequest(client, { key }) {
        if (this.locks[key]) return;
        const isBusy = Object.keys(this.locks).length > 1;
        if (isBusy) return;
        this.locks[key] = true;
        if (this.locks[client]) return;
        this.env.emit({ type: 'granted' });
      }`);
    const { chain } = await diagnoseText(
      text,
      emitsTwice([
        ['take', 'a'],
        ['take', 'b'],
      ]),
    );
    expect(chain[0].lines.find(({ rank }) => rank === 0).code).toBe('if (isBusy) return;');
  });

  it('passes over a write that kept the value', async () => {
    const text = nodeWith(`onRequest(client, { n }) {
      if (n === 1) this.limit = 9;
      if (n === 2) this.limit = Math.max(this.limit, n);
      if (n === 3) this.tell();
    }
    tell() { if (this.limit > 5) this.env.emit({ type: 'is' }); }`);
    expect(await chainOf(text, answers([1, 2, 3], 'none', {}))).toContain(
      'which supplied this.limit at 10 ms',
    );
  });

  it('follows the loop that only carries out a write', async () => {
    const text = nodeWith(`done = 0;
      onRequest(client, { n }) {
        this.goal = n + 1;
        this.catchUp();
      }
      catchUp() {
        while (this.done < this.goal) this.tell(++this.done);
      }
      tell(value) { this.env.emit({ type: 'is', value }); }`);
    expect(await chainOf(text, answers([0], 'none'))).toMatch(
      /which wrote this.goal\n4 │ this.goal = n \+ 1/,
    );
  });
});

it('two effects that contradict each other show the line of each, and no other test', async () => {
  const text = nodeWith(`onRequest(client, { type }) { this[type](); }
    giveUp() { this.env.emit({ type: 'abort' }); }
    finish() {
      if (this.isRepeated) return;
      const type = 'commit';
      this.result = type;
      this.env.emit({ type });
    }`);
  const check = emitsTwice([['giveUp'], ['finish']], (first) => ({ contradicts: first }));
  const chain = await chainOf(text, check);
  expect(chain).toMatch(/^in finish\n.*8 │ this.env.emit.*in giveUp, which made the abort at 10 ms\n.*3 │ /s);
  expect(chain).not.toContain('isRepeated');
});

it('two effects of one line that contradict each other show its condition instead', async () => {
  const check = emitsTwice(
    [
      ['take', 'a'],
      ['free', 'a'],
      ['take', 'a'],
    ],
    (first) => ({ contradicts: first }),
  );
  const chain = await chainOf(lockWith(SPELLINGS[0]), check);
  expect(chain.match(/^in .*/gm)).toEqual(['in onRequest', 'in free, which removed locks.a at 20 ms']);
});

it.each([
  [
    'loads another field',
    '{ total: this.total, n }',
    'saved.n',
    /in onStart, which wrote this.total at 30 ms\n/,
  ],
  ['left the field out', '{ n }', 'saved.total', /which made the object that lacks the field at 20 ms\n/],
])('a value that a restart changed shows the line that %s', async (_, stored, loaded, caption) => {
  const text = nodeWith(`total = 0;
    onStart() {
      const saved = this.env.storage.get('state');
      if (saved) this.total = ${loaded};
    }
    onRequest(client, { n }) {
      if (n === 0) return this.env.emit({ type: 'is', value: this.total });
      this.total += n;
      this.env.storage.put('state', ${stored});
      this.env.storage.sync();
    }`);
  expect(await chainOf(text, answers([1, 2, 'restart', 0], 3))).toMatch(caption);
});

it('a failed check of one field shows the last write of that field', async () => {
  const text = 'export class A {\nround = 0;\nnext() {\nthis.round++;\n}\nclear() { this.votes = 1; }\n}';
  const check = ({ A }) => {
    const proposer = new A();
    proposer.next();
    proposer.clear();
    checkThat(proposer.round, 'the round after one call').toBe(3);
  };
  expect(await chainOf(text, check)).toBe('in next\n4 │ this.round++;');
});

it('a wrong field of a node shows its last write in an earlier step, and no later read', async () => {
  const text = nodeWith(`onRequest(client, { n }) {
    if (n === 1) this.delay = 7;
    if (n === 2) this.copy = this.delay;
    if (n === 2) this.env.emit({ type: 'is' });
  }`);
  const check = answers([1, 2], 'none', { effect: undefined, field: 'delay' });
  const { chain, writeStep, steps } = await diagnoseText(text, check);
  expect(chain[0].text).toBe('in onRequest; the wrong step did not change delay');
  expect(chain[0].lines.find(({ rank }) => rank === 0).line).toBe(3);
  expect(steps.find(({ step }) => step === writeStep).time).toBe(10);
});

it('a change of a frozen object shows the line that kept that object', async () => {
  const text = nodeWith(`onStart() { this.list = this.env.storage.get('list') ?? []; }
    onRequest(client, { n }) {
      this.list.push(n);
      this.env.storage.put('list', this.list);
      this.env.storage.sync();
    }`);
  expect(await chainOf(text, answers([1, 'restart', 2, 3], 'none'))).toMatch(
    /in onStart, which .* at 20 ms\n2 │/,
  );
});

it('an effect that comes too seldom shows the condition around the last one', async () => {
  const text = nodeWith(`done = 0;
    onRequest(client, { n }) {
      if (this.done < n) this.env.emit({ type: 'is', value: ++this.done });
    }`);
  const check = answers([2], 'none', { effect: undefined, due: 'is' });
  expect(await chainOf(text, check)).toContain('4 │ if (this.done < n)');
});
