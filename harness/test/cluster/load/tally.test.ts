import { expect, it } from 'vitest';
import { Tally } from '../../../src/cluster/load/tally.ts';

const send = (type: string, order: string) => ({ type: 'send', to: 0, count: 0, message: { type, order } });

it("counts each sync and message, and each of the lab's keys once", () => {
  const tally = new Tally([
    { name: 'refunds', meaning: '', keyOf: ({ type, order }) => (type === 'refund' ? order : undefined) },
    { name: 'thefts', meaning: '', keyOf: () => undefined },
  ]);
  tally.add({ effects: [{ type: 'put', key: 'a', value: 1 }, { type: 'sync' }, send('refund', 'tea')] });
  tally.add({ effects: [send('refund', 'tea'), send('refund', 'jam'), send('ship', 'ink')] });
  tally.add({ effects: [{ type: 'sync' }, { type: 'emit', indication: { type: 'refund', order: 'pen' } }] });
  expect(tally.syncCount).toBe(2);
  expect(tally.messageCount).toBe(4);
  expect(tally.labCounts).toEqual({ refunds: 2, thefts: 0 });
});
