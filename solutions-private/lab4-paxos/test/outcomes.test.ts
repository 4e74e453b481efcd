import { type Effect, fc, GuaranteeMonitor, type ObservedStep } from 'harness/author';
import { expect, it } from 'vitest';
import { safetyOf } from '../../../labs/lab4-paxos/checks/support/outcomes.ts';

function step(node: number, effect: Effect): ObservedStep {
  return { node, time: 0, event: { type: 'timer', name: 'any' }, effects: [effect], done: 1 };
}

const vote = (node: number, rnd: number, val: string, from = node) =>
  step(node, { type: 'send', to: 0, message: { type: 'learn', from, rnd, val } });
const decide = (node: number, value: string) =>
  step(node, { type: 'emit', indication: { type: 'decide', value } });
const crash = (node: number): ObservedStep => ({
  node,
  time: 0,
  event: { type: 'crash' },
  effects: [],
  done: 0,
});
const chosen = [vote(0, 0, 'a'), vote(1, 0, 'a')];

function brokenBy(steps: readonly ObservedStep[]) {
  const guarantees = safetyOf(3, ['a', 'b']);
  const monitor = new GuaranteeMonitor(guarantees);
  for (const one of steps) monitor.step(one);
  // A run reports the first guarantee that is broken.
  const broken = guarantees.find((one) => monitor.holds(one) !== true);
  return broken === undefined ? [] : [broken.id];
}

it.each([
  ['two decisions', [decide(0, 'a'), decide(2, 'b')], 'agreement'],
  ['two chosen values', [...chosen, vote(1, 2, 'b'), vote(2, 2, 'b')], 'agreement'],
  ['two values that are chosen in one round', [...chosen, vote(1, 0, 'b'), vote(2, 0, 'b')], 'agreement'],
  ['a decision against the chosen value', [...chosen, decide(2, 'b')], 'agreement'],
  [
    'another decision after all nodes crashed',
    [...chosen, ...[0, 1, 2].map(crash), decide(2, 'b')],
    'durability',
  ],
  ['an invented value', [decide(0, 'c')], 'validity'],
])('reports %s', (_name, steps, guarantee) => {
  expect(brokenBy(steps)).toEqual([guarantee]);
});

it.each([
  ['a repeated decision without visible votes', [decide(0, 'a'), decide(0, 'a')]],
  ['a learn that a node passes on', [...chosen, vote(2, 2, 'b'), vote(1, 2, 'b', 2)]],
  ['a learn that a crash prevented', [...chosen, vote(2, 2, 'b'), { ...vote(1, 2, 'b'), done: 0 }]],
  ['learns without a value', [vote(0, -1, ''), vote(1, -1, ''), ...chosen]],
])('allows %s', (_name, steps) => {
  expect(brokenBy(steps)).toEqual([]);
});

it('reports votes exactly if two values have two voters in one round each', () => {
  const votes = fc.array(fc.tuple(fc.nat(2), fc.nat(2), fc.constantFrom('a', 'b')), { maxLength: 12 });
  fc.assert(
    fc.property(votes, (all) => {
      const paired = all.filter(([node, rnd, val]) =>
        all.some(([n, r, v]) => n !== node && r === rnd && v === val),
      );
      const isBroken = new Set(paired.map(([, , val]) => val)).size > 1;
      expect(brokenBy(all.map((one) => vote(...one)))).toEqual(isBroken ? ['agreement'] : []);
    }),
    { seed: 4 },
  );
});
