import { describe, expect, it } from 'vitest';
import { answers, chainOf, diagnoseText, nodeWith, start } from '../diagnose-text.ts';

/** Request 1 gives the node something, 2 takes it away, 3 changes something else, and 0 asks for it. */
const nodeThat = ({ fields = '', give, take, other = '', ask }, after = '') =>
  nodeWith(
    `${fields}
    onRequest(client, { n }) {
      if (n === 1) { ${give}; }
      if (n === 2) this.tidy();
      if (n === 3) { ${other}; }
      if (n === 0) this.env.emit({ type: 'is', value: ${ask} });
    }
    tidy() {
      ${take};
    }`,
    after,
  );
const [CALLER, REMOVAL] = [5, 10];

async function expectRemoval(text, inputs) {
  const { chain, writeStep, removed, steps } = await diagnoseText(text, answers(inputs, 'kept'));
  const { text: caption, lines } = chain.at(-1);
  expect(lines.find(({ rank }) => rank === 1)?.line).toBe(REMOVAL);
  expect(lines.map(({ line }) => line)).toContain(CALLER);
  expect(caption).toContain(`which removed ${removed}`);
  expect(steps.find(({ step }) => step === writeStep).time).toBe(10 * (inputs.indexOf(2) + 1));
  return removed;
}

/** `X` stands for the place. Each row has an empty value, how to give, another change, how to ask, and the ways to remove. */
const KINDS = [
  ['new Map()', 'X.set(7, 5)', 'X.set(8, 5)', 'X.get(7) ?? 0', ['X.delete(7)', 'X.clear()', 'X = new Map()']],
  ['new Set()', 'X.add(7)', 'X.add(8)', 'X.has(7)', ['X.delete(7)', 'X = new Set([9])']],
  ['{}', 'X[7] = 5', 'X[8] = 5', 'X[7]', ['delete X[7]', 'X[7] = null', 'X = { 9: 1 }']],
  ['{}', 'X[7] = 5', 'X[8] = 5', 'Object.keys(X).length', ['delete X[7]']],
  ['[]', 'X.push(5, 6)', 'X.push(8)', 'X.length', ['X.length = 1', 'X.splice(0, 1)', 'X.pop()', 'X.shift()']],
  [
    '[]',
    'X.push(...[5, 6])',
    'X.push(8)',
    'X.includes(6)',
    ['X = X.slice(0, 1)', 'X = X.filter((n) => n < 6)'],
  ],
  ['{ vote: -1 }', 'X.vote = 5', 'X.term = 8', 'X.vote', ['X.vote = -1', 'X = { ...X, vote: null }']],
];
const WAYS = KINDS.flatMap(([empty, give, other, ask, takes]) =>
  takes.map((take) => ({ empty, give, other, ask, take })),
);
const PLACES = {
  'a field': ['this.all', (empty) => `all = ${empty};`],
  'a nested object': ['this.state.parts[0].all', (empty) => `state = { parts: [{ all: ${empty} }] };`],
};
const at = (place, code) => code.replaceAll('X', place);

describe.each(Object.entries(PLACES))('in %s', (_, [place, fieldsWith]) => {
  it.each(WAYS)('$ask leads to $take, and not to a later write', async ({ empty, ...code }) => {
    const own = Object.fromEntries(Object.entries(code).map(([name, text]) => [name, at(place, text)]));
    await expectRemoval(nodeThat({ fields: fieldsWith(empty), ...own }), [1, 2, 3, 3, 0]);
  });
});

it('replacing an object far above an entry removes the entry', async () => {
  const text = nodeThat({
    fields: 'state = { shard: { locks: new Map() } };',
    give: 'this.state.shard.locks.set(7, 5)',
    take: 'this.state = { shard: { locks: new Map() } }',
    other: 'this.state = { ...this.state, n }',
    ask: 'this.state.shard.locks.get(7)',
  });
  expect(await expectRemoval(text, [1, 2, 3, 0])).toBe('locks[7] = 5');
});

it.each(['all.delete(7)', 'all = new Map()'])('a closure loses an entry by %s', async (take) => {
  const text = nodeThat(
    {
      fields: 'box = box();',
      give: 'this.box.give(7)',
      take: 'this.box.take()',
      other: 'this.box.give(8)',
      ask: 'this.box.ask()',
    },
    `function box() {
      let all = new Map();
      return {
        give: (key) => all.set(key, 5),
        take: () => { ${take}; },
        ask: () => all.get(7),
      };
    }`,
  );
  const { chain, removed } = await diagnoseText(text, answers([1, 2, 3, 0], 'kept'));
  expect(removed).toBe('all[7] = 5');
  expect(chain[1].lines.map(({ line }) => line)).toEqual([CALLER, REMOVAL, 17]);
});

describe('on disk', () => {
  const put = (value) => `this.env.storage.put('k', ${value}); this.env.storage.sync()`;
  const get = "this.env.storage.get('k')";

  it.each([
    ['5', 'undefined', get, '"k" = 5 on disk'],
    ['{ vote: 5, term: 1 }', '{ term: 1 }', `${get}.vote`, '"k".vote = 5 on disk'],
    ['[5, 6]', '[5]', `${get}.length`, '1 entry from "k" on disk'],
  ])('a read leads to the put that replaced %s by %s', async (full, less, ask, removed) => {
    const text = nodeThat({ give: put(full), take: put(less), other: put(less), ask });
    expect(await expectRemoval(text, [1, 2, 3, 0])).toBe(removed);
    await expectRemoval(text, [1, 'restart', 2, 'restart', 3, 0]);
  });

  const SHAPES = [
    ['pairs', (map) => `[...${map}]`, `new Map(${get} ?? [])`],
    ['JSON', (map) => `JSON.stringify({ all: [...${map}] })`, `new Map(JSON.parse(${get} ?? '{}').all)`],
  ];

  describe.each(SHAPES)('a field that is stored as %s', (_, stored, loaded) => {
    const code = {
      fields: `onStart() { this.all = ${loaded}; }`,
      give: `this.all.set(7, 5); ${put(stored('this.all'))}`,
      other: `this.all.set(8, 6); ${put(stored('this.all'))}`,
      ask: 'this.all.get(7)',
    };
    const inputs = [1, 'restart', 2, 'restart', 3, 'restart', 0];

    it('leads to the put of a smaller record, across crashes', async () => {
      const text = nodeThat({ ...code, take: put(stored('new Map()')) });
      expect(await expectRemoval(text, inputs)).toBe('all[7] = 5 on disk');
    });

    it('leads to the removal from memory that a later put only stored', async () => {
      const text = nodeThat({ ...code, take: `this.all.delete(7); ${put(stored('this.all'))}` });
      expect(await expectRemoval(text, inputs)).toBe('all[7] = 5');
    });
  });

  it('a removal that a crash has undone is not quoted', async () => {
    const code = { give: put(5), take: "this.env.storage.put('k', undefined)", other: put('null'), ask: get };
    const { writeStep, steps } = await diagnoseText(nodeThat(code), answers([1, 3, 2, 'restart', 0], 'kept'));
    expect(steps.find(({ step }) => step === writeStep).time).toBe(20);
  });
});

it.each([
  ['another entry', [1, 2, 0], 'this.all.get(8)'],
  ['an entry that is back', [1, 2, 1, 0], 'this.all.size'],
])('the removal of %s is no cause', async (_, inputs, ask) => {
  const text = nodeThat({
    fields: 'all = new Map();',
    give: 'this.all.set(7, 5)',
    take: 'this.all.delete(7)',
    ask,
  });
  expect((await diagnoseText(text, answers(inputs, 'kept'))).removed).toBeUndefined();
});

describe('a missing value that came in a message leads to the removal at its sender', () => {
  const text = (onMessage) =>
    nodeWith(`image = { size: 1 };
    onRequest(client, { n }) {
      if (n === 2) this.image = null;
      if (n === 0) this.env.send(1, { type: 'image', data: this.image });
      if (n === 3) this.use(this.copy);
    }
    use(image) { return image.size; }
    onMessage(from, { data }) {
      this.copy = data;
      ${onMessage}
    }`);
  const body = () => {
    const run = start(2);
    for (const n of [2, 0, 3]) {
      run.request(9, n === 3 ? 1 : 0, { type: 'n', n });
      run.runFor(10);
    }
  };

  it.each([
    ['at once', 'this.use(this.copy);'],
    ['in a later step', ''],
  ])('if it throws %s', async (_, onMessage) => {
    expect(await chainOf(text(onMessage), body)).toContain('in onRequest, which removed image on node 0');
  });
});

it.each([
  ['', [1, 2, 3, 0]],
  [', also if a restart has made it 0', [1, 2, 'restart', 3, 0]],
])('an earlier miss counts, unlike a former collection or a gap that is only saved%s', async (_, inputs) => {
  const text = nodeWith(`parts = {}; out = { 7: 1 };
    onStart() { this.seen = { 7: this.env.storage.get('seen') ?? 0 }; }
    onRequest(client, { n }) {
      const id = 7;
      if (n % 2 === 1 && 5 > (this.seen[id] ?? 0)) {
        this.parts[id] = { locks: n === 1 ? ['a'] : [] };
        this.seen[id] = 5;
      }
      if (n === 2) {
        this.parts[id].locks.pop();
        delete this.parts[id];
        delete this.seen[id];
        delete this.out[id];
      }
      if (n !== 0) return;
      this.env.storage.put('out', this.out[id] ?? null);
      this.answer(this.parts[id]);
    }
    answer(part) {
      if (part.locks.length === 0) this.env.emit({ type: 'is' });
    }`);
  expect((await diagnoseText(text, answers(inputs, 'none', {}))).removed).toBe('seen[7] = 5');
});

it('a wrong formula is not explained by a miss that only led to its condition', async () => {
  const text = nodeWith(`here = new Set([7, 8]); away = new Set(); delay = 1;
    onRequest(client, { n }) {
      if (n === 2) this.here.clear();
      if (n === 3 && !this.here.has(8)) this.away.add(8);
      if (n === 1) this.here.add(8);
      if (n !== 0) return;
      if ([7, 8].some((id) => this.here.has(id) && this.away.has(id))) this.delay += 2;
      this.env.emit({ type: 'is', value: this.delay });
    }`);
  const { chain, removed } = await diagnoseText(text, answers([2, 3, 1, 0], 2));
  expect(chain[0].lines.find(({ rank }) => rank === 0).code).toContain('this.delay += 2');
  expect(removed).toBeUndefined();
});

it.each([
  [
    'items that all refer to each other',
    'for (let i = 0; i < 50; i++) this.all.push({ a: this.all, b: this.all, ...this.all })',
  ],
  ['an item with a getter', "Object.defineProperty(this.all, 0, { get() { throw new Error('ran'); } })"],
])('a removal is found among %s', async (_, give) => {
  const code = { fields: 'all = [];', other: 'this.all.push(5)', ask: 'this.all.length' };
  await expectRemoval(nodeThat({ ...code, give, take: 'this.all = [{}]' }), [1, 3, 2, 0]);
});

it('a constructor is not quoted for keeping a value that never changes', async () => {
  const text = `export class A {
    constructor(env) { this.env = env; this.limit = env.nodes.length; }
    onRequest(client, { n }) {
      if (n < this.limit) this.env.emit({ type: 'is' });
    }
  }`;
  expect((await chainOf(text, answers([0], 'none', {}))).match(/^in .*/gm)).toEqual(['in onRequest']);
});
