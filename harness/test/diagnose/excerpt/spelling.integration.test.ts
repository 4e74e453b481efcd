import fc from 'fast-check';
import { expect, it } from 'vitest';
import { answers, chainOf, diagnoseText, nodeWith } from '../diagnose-text.ts';

/** Ways to write the same node. The first of each list is the plain one. */
const SPELLINGS = {
  state: [
    { fields: 'total = 0;', target: 'this.total', read: 'this.total' },
    { fields: 'total: any = 0;', target: '(this as any).total', read: '(this as any).total' },
    { fields: '#total = 0;', target: 'this.#total', read: 'this.#total' },
    { fields: 'st = { total: 0 };', target: 'this.st.total', read: 'this.st.total' },
    { fields: 'st = { in: { total: 0 } };', target: 'this.st.in.total', read: 'this.st?.in.total' },
  ],
  write: ['TARGET = n;', '[TARGET] = [n];', '({ n: TARGET } = { n });'],
  send: [
    "this.env.emit({ type: 'is', value: READ });",
    "this.tell({ type: 'is', value: READ } as any);",
    "this.post('is', { value: READ });",
    "this.bound({ type: 'is', value: READ });",
    "const { emit: out } = this.env; out({ type: 'is', value: READ });",
  ],
  call: ['this.answer()', 'this.table.ask()', "this.table['quoted']()", 'this?.answer()'],
};
type Spelling = { [Part in keyof typeof SPELLINGS]: (typeof SPELLINGS)[Part][number] };

function nodeIn({ state, write, send, call }: Spelling): string {
  const members = `${state.fields}
    answer() {
      if (READ > 5) return;
      ${send}
    }
    note(n) {
      ${write}
    }
    onRequest(client, { n }) { n === 0 ? ${call} : this.note(n); }
    tell(message) { if (message.value !== null) this.env.emit(message); }
    post(type, fields) { this.tell({ type, ...fields }); }
    bound = this.tell.bind(this);
    table = { ask: this.answer.bind(this), 'quoted': () => this.answer() };`;
  return nodeWith(members.replaceAll('READ', state.read).replace('TARGET', state.target));
}

it.each([
  [
    'a wrong field',
    answers([1, 3, 0], 'none'),
    ['in answer', '4 total = 3', '5 total = 3', 'in note, which wrote total at 20 ms', '8 n = 3'],
  ],
  [
    'a wrong indication',
    answers([1, 3, 0], 'none', {}),
    ['in answer', '4 total = 3', '5 ', 'in note, which wrote total at 20 ms', '8 n = 3'],
  ],
  [
    'a missing indication',
    answers([1, 7, 0], 'none'),
    ['in answer', '4 total = 7', '5 not reached', 'in note, which wrote total at 20 ms', '8 n = 7'],
  ],
])('%s has the same excerpt in every spelling', async (_, check, expected) => {
  const parts = Object.entries(SPELLINGS).map(([part, all]) => [part, fc.constantFrom(...all)]);
  await fc.assert(
    fc.asyncProperty(fc.noBias(fc.record(Object.fromEntries(parts))), async (spelling: Spelling) => {
      const { chain } = await diagnoseText(nodeIn(spelling), check);
      const rows = chain.flatMap(({ text, lines }) => [
        text,
        ...lines.filter(({ fn }) => fn === undefined).map(({ line, values }) => `${line} ${values}`),
      ]);
      expect(rows.map((row) => row.replace(/this[\w.?#]*total/, 'total'))).toEqual(expected);
    }),
    { seed: 1, numRuns: 20 },
  );
});

it.each([
  [
    'r = { votes: new Set() };',
    'this.r?.votes.add(n);',
    'this.r.votes.size',
    'changed this.r.votes at 20 ms',
  ],
  ['x = 0;', 'Object.assign(this, { x: n, y: 0 });', 'this.x', 'wrote this.x at 20 ms'],
  ['x = 0;', 'this.x = 1 - 1e-4;', 'this.x', 'this.x = 0.99…'],
  ['all = [];', 'this.all.push({ n });', 'this.all.find((one) => one.n > 1).n', '│ ….n = 2'],
])('with `%s` and `%s`, the excerpt of `%s` says "%s"', async (fields, write, read, expected) => {
  const text = nodeWith(`${fields}
    onRequest(client, { n }) {
      if (n === 0) return this.env.emit({ type: 'is', value: ${read} });
      ${write}
    }`);
  expect(await chainOf(text, answers([1, 2, 0], 'none'))).toContain(expected);
});
