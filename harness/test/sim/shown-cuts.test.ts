import { expect, it } from 'vitest';
import { withCauses } from '../../src/evidence/shown.ts';

it('explains a lost message by the cut of its own link, and not by a later one', () => {
  const network = (change) => ({ event: { type: 'network', change }, effects: [] });
  const lost = { type: 'send', to: 1, message: { type: 'ping' }, fate: 'cut' };
  const steps = [
    network({ type: 'cut', from: 0, to: 1 }),
    network({ type: 'partition', groups: [[0, 1], [2]] }),
    network({ type: 'isolate', node: 0, direction: 'in' }),
    ...Array(10).fill({ node: 0, event: { type: 'timer', name: 'tick' }, effects: [lost] }),
  ].map((one, i) => ({ ...one, step: i + 1 }));
  const keys = withCauses([{ step: 13, role: 'wrong' }], { nodes: [0, 1, 2], steps });
  expect(keys.map(({ step }) => step)).toEqual([13, 1]);
});
