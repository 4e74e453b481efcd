import { expect, it } from 'vitest';
import { predictions } from '../../src/term/exam/predict.ts';

const scenario = { id: 'a', setting: '', messages: ['ping'], timers: [], asksUntil: 100 };

function keysOf(before, after, effects = []) {
  const step = { node: 0, time: 0, effects: [] };
  const ping = { type: 'deliver', from: 1, message: { type: 'ping' } };
  const steps = [
    { ...step, step: 1, event: { type: 'start' }, details: { state: before } },
    { ...step, step: 2, event: ping, details: { state: after }, effects },
  ];
  return predictions(scenario, { trace: { nodes: [0, 1], steps } }).map(({ good }) => good);
}

it('asks what the node sent, and for a field that the step changed', () => {
  const pongs = [0, 1].map((to) => ({ type: 'send', to, message: { type: 'pong' } }));
  expect(keysOf({ id: '0', count: '1' }, { id: '0', count: '2' }, pongs)).toEqual([
    ['It sends pong to 0, 1.', 'count becomes 2.'],
  ]);
});

it.each([
  ['a flag', { isDirty: 'false' }, { isDirty: 'true' }],
  ['a random number', { delay: '100' }, { delay: '130.57' }],
  ['a collection that is now listed by its parts', { votes: 'Map {}' }, { 'votes(1)': '2' }],
])('does not ask for %s', (_, before, after) => {
  expect(keysOf(before, after)).toEqual([]);
});
