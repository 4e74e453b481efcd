import { describe, expect, it } from 'vitest';
import { expect as checkThat } from '../../../src/checks/expect.ts';
import { exploration, explore } from '../../../src/checks/exploration.ts';
import { Trials } from '../../../src/diagnose/trials.ts';
import { indications } from '../../../src/explore/worlds/observer.ts';
import { runExploration } from '../../../src/judge/run-exploration.ts';
import { answers, bundle, chainOf, diagnoseText, load, nodeWith, start } from '../diagnose-text.ts';

describe('a wrong indication', () => {
  const text = nodeWith(`onRequest(client, { n }) {
    this.double = 2 + n;
    this.isOpen = n > 0;
    if (this.isOpen)
      this.env.emit({ type: 'is',
        value: this.double });
  }`);

  it('shows the line that computed the field that the rule names', async () => {
    expect(await chainOf(text, answers([7], 14))).toMatch(
      /^in onRequest\n3 │ this.double = 2 \+ n; │ n = 7\n/,
    );
  });

  it('shows what let it happen if the rule names no field', async () => {
    expect(await chainOf(text, answers([7], 'none', {}))).toContain(
      '5 │ if (this.isOpen) │ this.isOpen = true',
    );
  });
});

it('an effect without a condition in its function shows its line, and the condition of its call', async () => {
  const text = nodeWith(`onRequest(client, { n }) {
      if (n > 0) this.answer();
    }
    answer() { this.env.emit({ type: 'is' }); }`);
  expect(await diagnoseText(text, answers([7], 'none', {}))).toMatchObject({
    chain: [{ lines: [{ line: 3, fn: 'onRequest', values: ['n = 7'] }, { line: 5 }] }],
    callers: [
      { fn: 'answer', line: 5 },
      { fn: 'onRequest', line: 3 },
    ],
  });
});

it('the call of a helper that only wraps its argument counts as the effect', async () => {
  const text = nodeWith(`onRequest(client, { n }) { if (n > 0) this.decide(n); }
    decide(value) { if (!this.isDone) this.env.emit({ type: 'is', value }); }`);
  expect(await chainOf(text, answers([7], 'none', {}))).toMatch(/^in onRequest\n/);
});

it('a message from an outbox shows the code that chose it', async () => {
  const text = nodeWith(`outbox = [];
    post(message) { this.outbox.push({ message }); }
    answer(n) {
      if (n > 0) this.post({ type: 'is', value: 1 });
    }
    onRequest(client, { n }) {
      this.answer(n);
      for (const { message } of this.outbox.splice(0)) this.env.emit(message);
    }`);
  expect(await chainOf(text, answers([7], 'none', {}))).toMatch(/^in answer\n.*n > 0.* │ n = 7/s);
});

it('messages that go back and forth show both answers', async () => {
  const text = nodeWith(`onStart() { if (this.env.id === 0) this.post(1, 'ping'); }
    onMessage(from, { type }) { type === 'ping' ? this.onPing(from) : this.onPong(from); }
    onPing(from) { if (from === 0) this.post(from, 'pong'); }
    onPong(from) { if (from === 1) this.post(from, 'ping'); }
    post(to, type) { this.env.send(to, { type }); }`);
  const chain = await chainOf(text, () => start(2).runFor(5000));
  expect(chain.match(/^in \w+/gm).sort()).toEqual(['in onPing', 'in onPong']);
  expect(chain).toContain('which answered on node');
});

it('a wrong duration shows the line that computed it', async () => {
  const text = nodeWith(`onRequest(client, { n }) {
    this.env.setTimer('t', 2 * n);
    this.env.emit({ type: 'is' });
  }`);
  expect(await chainOf(text, answers([7], 'none', { effect: 0, field: 'ms' }))).toMatch(/3 │ .* │ n = 7/);
});

it('a wrong field of a node shows its write', async () => {
  const text = nodeWith(`onRequest(client, { n }) {
    this.grow(n);
    this.env.emit({ type: 'is' });
  }
  grow(n) { this.delay = 2 * n; }`);
  expect(await chainOf(text, answers([7], 'none', { effect: undefined, field: 'delay' }))).toMatch(
    /^in grow\n3 │ this.grow\(n\); │ n = 7\n6 │/,
  );
  expect(await chainOf(text, answers([7], 'none', { effect: undefined }))).toBe('');
});

it('an exception shows its call stack, and the lookup that found nothing', async () => {
  const text = nodeWith(`pages = new Map([[1, { text: 'a' }]]);
    onRequest(client, { n }) {
      this.show(n * 1);
    }
    show(n) {
      const page = this.pages.get(n);
      this.env.emit({ type: 'is', value: page.text });
    }`);
  expect(await chainOf(text, answers([7], 'none'))).toMatch(
    /^in show, which threw\n8 │ .* │ page = undefined\n4 │ .* │ n = 7\nin show, which supplied page\n7 │ const page = .*$/,
  );
});

it('an object is not said to have supplied a field that it lacks', async () => {
  const text = nodeWith('s = { all: [] };\nonRequest() { return this.s.none.length; }');
  expect(await chainOf(text, answers([7], 'none'))).toContain(
    'made the object that lacks the field at 0 ms\n2 │',
  );
});

describe('a direct call', () => {
  const text = `export class A {
    voters = new Set();
    constructor(count) {
      this.needed = count / 2 + 1;
    }
    vote(id) {
      this.voters.add(id);
      return this.voters.size === this.needed;
    }
  }`;
  const votes = ({ A }): void => {
    const tally = new A(3);
    if (tally.vote(0) || !tally.vote(1)) throw new Error('wrong');
  };

  it('shows the result of the last call, with its operands and their last write', async () => {
    expect(await chainOf(text, votes)).toMatch(
      /^in vote.*8 │ return .*this.needed = 2.5\nin constructor, which wrote this.needed\n4 │/s,
    );
  });

  it('shows the field of its result that is not as expected', async () => {
    const pair =
      'export class A { pair(n) {\nconst left = n + 1;\nconst right = n + 2;\nreturn { left, right };\n} }';
    const chain = await chainOf(pair, ({ A }) =>
      checkThat(new A().pair(1)).toEqual({ left: 2, right: 'none' }),
    );
    expect(chain).toContain('2 │ const left = n + 1;\n3 │ const right = n + 2; │ n = 1');
  });
});

it('an exploration repeats the path to its failure', async () => {
  const text = nodeWith(`onStart() {
      this.env.send(1 - this.env.id, { type: 'value', value: this.env.id + 5 });
    }
    onMessage(from, { value }) {
      this.env.emit({ type: 'decide', value });
    }
    inspect() {}`);
  const body = exploration(
    (student) =>
      explore({
        ...{ nodes: 2, make: (env) => new student.A(env), observers: [indications()] },
        network: { kind: 'unordered', duplicates: false },
        invariants: [{ name: 'Validity', holds: (world) => !world.observed('indications')[0] || 'wrong' }],
      }),
    () => [
      {
        step: ({ event }) =>
          (event.type === 'deliver' && { rule: 'own', text: '', handlers: [], effect: 0, field: 'value' }) ||
          undefined,
      },
    ],
  );
  const subject = load((await bundle(text)).code, new Trials().counter)();
  const { failure } = await runExploration(body, subject, false, { worlds: 0 }).catch((error) => error);
  const path = { steps: failure.run.trace.steps, keys: failure.run.evidence.steps };
  expect(await chainOf(text, body, { target: { path, rule: 'own' } })).toMatch(
    /^in onMessage\n6 │ .* │ value = 5\n.*on node 0\n3 │ .* │ this.env.id = 0/,
  );
});

it.each(['return new Promise(() => {});', 'await new Promise(() => {});'])(
  'a deadlock at `%s` is no exception',
  async (wait) => {
    const text = `export class A {\nn = 0;\nasync wait() {\nthis.n++;\n${wait} }\n}`;
    const chain = await chainOf(text, async ({ A }) => {
      await new A().wait();
    });
    expect(chain).not.toContain('which threw');
  },
);

it('an exception in the model checker shows its step and its stack', async () => {
  const text = nodeWith(`onStart() { if (this.env.id === 0) this.env.send(1, { type: 'ping' }); }
    onMessage() { this.look(); }
    look() { return this.missing.term; }`);
  const body = exploration((student) =>
    explore({
      nodes: 2,
      make: (env) => new student.A(env),
      network: { kind: 'unordered', duplicates: false },
    }),
  );
  const subject = load((await bundle(text)).code, new Trials().counter)();
  const { failure } = await runExploration(body, subject, false, { worlds: 0 }).catch((error) => error);
  const path = { steps: failure.run.trace.steps, keys: failure.run.evidence.steps };
  expect(path.steps.at(-1)).toMatchObject({ node: 1, event: { type: 'deliver' } });
  expect(path.keys[0]).toEqual({ step: path.steps.length, role: 'threw' });
  expect(await chainOf(text, body, { target: { path } })).toMatch(/^in look, which threw\n4 │ .*\n3 │/);
});
