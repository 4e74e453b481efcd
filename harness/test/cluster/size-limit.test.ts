import { expect, it } from 'vitest';
import { parseEvent } from '../../src/cluster/records.ts';
import { EffectRecorder } from '../../src/node/effect-recorder.ts';

it('stores, sends and delivers a long log only if the size limit is lifted, as for --load', () => {
  const message = { type: 'log', entries: 'x'.repeat(5_000_000) };
  const run = (limit: { maxBytes?: number }) => {
    const recorder = new EffectRecorder({
      id: 0,
      nodes: [0],
      now: () => 0,
      random: () => 0,
      stored: () => undefined,
      ...limit,
    });
    return recorder.invoke(() => {
      recorder.env.storage.put('log', message);
      recorder.env.send(0, message);
      recorder.env.broadcast(message);
    });
  };
  expect(() => run({})).toThrow('larger than');
  expect(run({ maxBytes: Infinity })).toHaveLength(3);
  expect(parseEvent({ type: 'deliver', from: 0, life: 0, count: 0, message })).toMatchObject({ message });
});
