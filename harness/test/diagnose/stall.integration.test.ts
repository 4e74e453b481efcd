import { expect, it } from 'vitest';
import { Trials } from '../../src/diagnose/trials.ts';
import { bundle, load, nodeWith, start } from './diagnose-text.ts';

it('a stall has the real fields of the live nodes: differing ones first, and untouched ones last', async () => {
  const text = nodeWith(
    'limit = 9; log = [1]; part = { log: this.log }; term = 0; vote = 0; onStart() { this.term = 34; this.vote = this.env.id; }',
  ).replace('this.env = env;', '$& this.me = env.id;');
  const stalls = () => {
    const run = start(3);
    run.crash(1);
    run.expectEventually('Progress', () => 'stuck', { within: 10 });
  };
  const trials = new Trials();
  const subject = load((await bundle(text)).code, trials.counter)();
  const { failure } = await trials.run(subject, stalls, 1000, { tracing: 'places', isTrial: false });
  expect(failure.run.evidence.fields).toEqual([
    { name: 'vote', values: ['0', '2'] },
    { name: 'me', values: ['own id'] },
    { name: 'term', values: ['34'] },
    { name: 'limit', values: ['9'] },
    { name: 'log', values: ['[1]'] },
  ]);
});

it('a missed duty has the fields too', async () => {
  const missed = (cause) => ({ rule: 'duty', text: 'waits', handlers: [], due: 'ping', cause });
  const waits = () => {
    const run = start(1, {
      monitors: [{ step: (one) => (one.event.type === 'request' ? missed(one) : undefined) }],
    });
    run.expectRules('Duties');
    run.request(9, 0, { type: 'n' });
  };
  const trials = new Trials();
  const subject = load((await bundle(nodeWith('term = 3; onRequest() {}'))).code, trials.counter)();
  const { failure } = await trials.run(subject, waits, 1000, { tracing: 'places', isTrial: false });
  expect(failure.run.evidence.fields).toEqual([{ name: 'term', values: ['3'] }]);
});

it.each([
  ['marks a timer of the start that has run out at all live nodes', 1, 1],
  ['marks no timer that a live node still has', 2, 0],
])('a stall %s', async (_, crashed, count) => {
  const text = nodeWith(`onStart() { this.env.setTimer('tick', 5); }
    onTimer() { if (this.env.id === 1) this.onStart(); }`);
  const stalls = () => {
    const run = start(3);
    run.runFor(20);
    run.crash(crashed);
    run.expectEventually('Progress', () => 'stuck', { within: 10 });
  };
  const trials = new Trials();
  const subject = load((await bundle(text)).code, trials.counter)();
  const { failure } = await trials.run(subject, stalls, 1000, { tracing: 'places', isTrial: false });
  expect(failure.run.evidence.steps.filter(({ role }) => role === 'last-timer')).toHaveLength(count);
});
