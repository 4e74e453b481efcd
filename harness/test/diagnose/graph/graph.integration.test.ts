import { expect, it } from 'vitest';
import { answers, chainOf, nodeWith, start } from '../diagnose-text.ts';

it('keeps fields of one name in different objects apart', async () => {
  const text = nodeWith(`own = { round: 0 }; other = { round: 0 };
    onRequest(client, { n }) {
      if (n === 1) this.own.round = n + 4;
      if (n === 2) this.other.round = n + 3;
      if (n === 3) this.env.emit({ type: 'is', value: this.own.round });
    }`);
  const chain = await chainOf(text, answers([1, 2, 3], 0));
  expect(chain).toMatch(/wrote this.own.round at 10 ms.*\n4 │/);
  expect(chain).not.toContain('at 20 ms');
});

it.each([
  ['a map', 'new Map()', 'this.all.set(n, n * 11)', 'this.all.get(2)'],
  ['an array', '[0]', 'this.all.push(n * 11)', 'this.all[2]'],
  ['an object', '{}', 'this.all[n] = n * 11', 'this.all[2]'],
  ['an object in a list', '[]', 'this.all.push({ n, x: n * 11 })', 'this.all.find(({ n }) => n === 2).x'],
])('follows a value through %s, to the write of its own entry', async (_, empty, write, read) => {
  const text = nodeWith(`all = ${empty};
    onRequest(client, { n }) {
      if (n === 0) return this.env.emit({ type: 'is', value: ${read} });
      ${write};
    }`);
  const [, next] = (await chainOf(text, answers([1, 2, 3, 0], 0))).split(/\n(?=\D)/);
  expect(next).toMatch(/at 20 ms.*5 │ .* │ n = 2/s);
});

it('follows a value through a message, to the node that made it', async () => {
  const text = nodeWith(`onRequest(client, { n }) {
      const page = { number: n, text: this.env.storage.get('page') };
      this.env.send(1, { type: 'page', page });
    }
    onMessage(from, message) {
      this.env.emit({ type: 'is', value: message.page.text.length });
    }`);
  const survives = (): void => {
    const run = start(2);
    run.request(9, 0, { type: 'n', n: 4 });
    run.runFor(50);
  };
  expect(await chainOf(text, survives)).toMatch(
    /^in onMessage.*in onRequest, which supplied message.page.text on node 0 at 0 ms\n3 │ const page/s,
  );
});
