import { expect, it } from 'vitest';
import { chainOf, nodeWith, start } from '../diagnose-text.ts';

const TEXT = nodeWith(`recent = [];
  seen = new Map();
  onRequest(client, { n }) {
    this.seen.set(n, client);
    this.recent = [n];
    this.env.storage.put('slot/' + n, 'x'.repeat(98));
    this.env.storage.put('last', n);
    if (n > 1000) this.seen.delete(n - 1);
  }`);

const staysSmall = (measure: 'stateSize' | 'storedSize') => (): void => {
  const run = start();
  for (let n = 1; n <= 30; n++) {
    run.runFor(1);
    run.request(9, 0, { type: 'n', n });
  }
  run[measure](0);
  run.expectNow('Bounded size', () => 'too large');
};

it('memory that grows shows the line that adds entries', async () => {
  const chain = await chainOf(TEXT, staysSmall('stateSize'));
  expect(chain).toContain('5 │ this.seen.set(n, client); │ n = 30');
});

it('storage that grows shows the line whose keys take the most room', async () => {
  const chain = await chainOf(TEXT, staysSmall('storedSize'));
  expect(chain).toMatch(/7 │ this.env.storage.put.* │ n = 30$/);
});
