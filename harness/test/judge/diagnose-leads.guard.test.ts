import { describe, expect, it } from 'vitest';
import type { Body } from '../../src/checks/lab-test.ts';
import { simulate } from '../../src/checks/simulate.ts';
import { diagnoseText } from './diagnose-text.ts';

type Run = ReturnType<typeof start>;

function start(nodes: number = 1) {
  const run = simulate<{ A: new (env: unknown) => object }>({
    nodes,
    node: (student, env) => new student.A(env),
  });
  run.start();
  return run;
}

/** A node whose second line is the first of `members`. */
const nodeWith = (members: string, after: string = ''): string =>
  `export class A { constructor(env) { this.env = env; }\n${members}\n}\n${after}`;

async function cluesOf(text: string, failing: Body<unknown>, ...passing: readonly Body<unknown>[]) {
  const bodies = new Map([['failing', failing], ...passing.map((one, i) => [`other${i}`, one] as const)]);
  return (await diagnoseText(text, ['A'], bodies, 'failing'))?.clues;
}

function expectLast(run: Run, value: unknown): void {
  if (run.last(0, 'is')?.value !== value) throw new Error('wrong');
}

/** Sends each number as a request, and restarts the node for each `restart`. */
const answers = (inputs: readonly (number | 'restart')[], value: unknown) => () => {
  const run = start();
  for (const n of inputs) {
    if (n === 'restart') {
      run.crash(0);
      run.restart(0);
    } else run.request(9, 0, { type: 'n', n });
  }
  expectLast(run, value);
};

describe('an exception', () => {
  const pages = `pages = new Map([[1, { text: 'a' }]]);
    onRequest(client, { n }) {
      this.show(n * 1);
    }`;

  it('marks the lookup that found nothing, and not a change that avoids it', async () => {
    const text = nodeWith(`${pages}
      show(n) {
        const page = this.pages.get(n);
        this.env.emit({ type: 'is', value: page.text });
      }`);
    expect(await cluesOf(text, answers([7], 'none'))).toMatchObject([
      { line: 7, text: 'this line got `undefined` at 0 ms on node 0, because `this.pages` has no entry 7' },
    ]);
  });

  it.each([
    [
      'the argument that threw',
      'const x = this.pages.get(n);\nconst y = this.pages.get(n + 5);\nthis.pair(x, y);',
      [7],
    ],
    [
      'no other object with the same field',
      'this.old = {};\nthis.old.page = this.pages.get(n);\nthis.page.text;',
      [],
    ],
    ['no lookup of an entry that exists', 'this.pages.set(n, this.none);\nthis.pages.get(n).text;', []],
    [
      'no frozen value that was not changed',
      'this.log = Object.freeze([]);\nthis.log.push(this.none.text);',
      [],
    ],
  ])('follows %s', async (_, body, lines) => {
    const text = nodeWith(`${pages}
      show(n) {
        ${body}
      }
      pair(x, y) { return x.text + y; }`);
    const clues = await cluesOf(text, answers([7], 'none'));
    expect(clues.filter(({ evidence }) => evidence !== 'repair').map(({ line }) => line)).toEqual(lines);
  });

  it('marks the call that gave an accessor the key', async () => {
    const text = nodeWith(`${pages}
      show(n) { this.env.emit({ type: 'is', value: this.textOf(n) }); }
      textOf(n) { return this.pageAt(n).text; }
      pageAt(n) { return this.pages.get(n); }`);
    expect(await cluesOf(text, answers([7], 'none'))).toMatchObject([{ line: 6, evidence: 'missing' }]);
  });

  it('follows the value through a message, and does not blame the call of the handler', async () => {
    const text = nodeWith(`onRequest() {
        this.env.send(0, { type: 'page', page: this.env.storage.get('page') });
      }
      onMessage(from, message) {
        this.show(message.page);
      }
      show(page) { this.env.emit({ type: 'is', value: page.text.trim() }); }`);
    const survives = () => {
      const run = start();
      run.request(9, 0, { type: 'n' });
      run.runFor(50);
    };
    expect(await cluesOf(text, survives)).toMatchObject([{ line: 3, evidence: 'missing' }]);
  });
});

describe('a forgotten statement', () => {
  const tell = "this.env.emit({ type: 'is', value: this.total });";

  it('stores a key that is only read', async () => {
    const text = nodeWith(`onStart() { this.total = this.env.storage.get('sum') ?? 0; }
      onRequest(client, { n }) {
        this.total += n;
        this.env.storage.sync();
        ${tell}
      }`);
    expect(await cluesOf(text, answers([20, 30, 'restart', 7], 57), answers([5, 8], 13))).toMatchObject([
      { line: 5, evidence: 'omission' },
    ]);
  });

  it('loads the second of two tables', async () => {
    const text = nodeWith(
      `onStart() {
        this.first = new Cell(this.env, 'a'); this.second = new Cell(this.env, 'b');
        this.first.load();
      }
      onRequest(client, { n }) {
        this.first.add(n); this.second.add(n * n);
        this.env.emit({ type: 'is', value: this.first.sum + this.second.sum });
      }`,
      `class Cell {
        sum = 0;
        constructor(env, key) { this.env = env; this.key = key; }
        load() { this.sum += this.env.storage.get(this.key) ?? 0; }
        add(n) { this.sum += n; this.env.storage.put(this.key, this.sum); this.env.storage.sync(); }
      }`,
    );
    expect(await cluesOf(text, answers([5, 'restart', 7], 86), answers([5, 2], 36))).toMatchObject([
      { line: 3, how: expect.stringContaining('`load` is also called on `this.second`') },
    ]);
  });

  it('restores a property that is only saved', async () => {
    const text = nodeWith(`total = 0; seen = new Set();
      onStart() { const state = this.env.storage.get('state'); if (state) this.restore(state); }
      restore(state) {
        this.total = state.total;
      }
      onRequest(client, { n }) {
        if (!this.seen.has(n)) this.total += n;
        this.seen.add(n);
        this.env.storage.put('state', { total: this.total, seen: [...this.seen] });
        this.env.storage.sync();
        ${tell}
      }`);
    expect(await cluesOf(text, answers([5, 9, 'restart', 5, 3], 17), answers([5, 5], 5))).toMatchObject([
      { line: 5, evidence: 'omission' },
    ]);
  });

  it('sets a flag that is only tested', async () => {
    const text = nodeWith(`total = 0; items = [];
      onRequest(client, { n }) {
        this.items.push({ n, isAdded: false });
        for (const item of this.items) {
          if (item.isAdded) continue;
          this.total += item.n;
        }
        this.env.emit({ type: 'is', value: this.total + ' of ' + this.items.length });
      }`);
    expect(await cluesOf(text, answers([5, 9, 30], '44 of 3'))).toMatchObject([
      { line: 7, how: expect.stringContaining('`item.isAdded`') },
    ]);
  });

  it('saves a field that a method stores elsewhere', async () => {
    const text = nodeWith(`onStart() { this.total = this.env.storage.get('total') ?? 0; this.save(); }
      save() { this.env.storage.put('total', this.total); this.env.storage.sync(); }
      onRequest(client, { n }) {
        this.total += n;
        ${tell}
      }`);
    expect(await cluesOf(text, answers([20, 'restart', 7], 27))).toMatchObject([
      { line: 5, how: 'with a call of `save` after this' },
    ]);
  });
});

it('finds an early return that withholds the result', async () => {
  const text = nodeWith(`done = new Map();
    run(n) {
      const known = this.done.get(n);
      if (known) return undefined;
      const result = n * 100 + this.done.size;
      this.done.set(n, { result });
      return result;
    }
    onRequest(client, { n }) { this.env.emit({ type: 'is', value: this.run(n) ?? 'none' }); }`);
  expect(await cluesOf(text, answers([1, 2, 3, 4, 2], 201), answers([1, 2], 201))).toMatchObject([
    { line: 5, how: 'if this returns `known.result`' },
  ]);
});

it('marks the needless answer in a message loop, and not the helper that sends it', async () => {
  const text = nodeWith(`onRequest() { this.post(1, 'ask'); }
    post(to, type) { this.env.send(to, { type }); }
    onMessage(from, { type }) {
      if (type === 'ask') return this.post(from, 'reply');
      this.env.emit({ type: 'is', value: 'done' });
      this.post(from, 'ask');
    }`);
  const asks = () => {
    const run = start(2);
    run.request(9, 0, { type: 'n' });
    run.runFor(100_000);
    expectLast(run, 'done');
  };
  expect(await cluesOf(text, asks)).toMatchObject([{ line: 7, how: 'without this statement' }]);
});
