import { expect, it } from 'vitest';
import { requestOf } from '../../../labs/bank-common/clients.ts';
import { FreshReads } from '../../../labs/bank-common/fresh-reads.ts';

const ask = (client, transaction) => ({
  event: { type: 'request', request: requestOf(client, 1, 'ann', transaction) },
  effects: [],
});
const deposit = (client, amount) => ask(client, { type: 'deposit', amount });
const READ = ask(9, { type: 'balance' });

function reply(clientId, balance) {
  const indication = { type: 'reply', clientId, clientSeq: 1, result: { ok: true, reason: '', balance } };
  return { event: { type: 'timer' }, effects: [{ type: 'emit', indication }] };
}

function mistakesIn(steps) {
  const monitor = new FreshReads('5.22');
  return steps.flatMap((step) => monitor.step({ node: 0, time: 0, ...step })?.text ?? []);
}

it('finds a read that misses an answered deposit', () => {
  expect(mistakesIn([deposit(1, 50), reply(1, 50), READ, reply(9, 0)])).toEqual([
    'answered that ann has 0; expected 50 (5.22)',
  ]);
});

it.each([
  ['began before the answer to a deposit', [deposit(1, 50), READ, reply(1, 50), reply(9, 0)]],
  ['misses an unanswered deposit', [deposit(1, 50), READ, reply(9, 0)]],
  ['sees an unanswered deposit', [deposit(1, 50), READ, reply(9, 50)]],
  ['follows two deposits with one id', [deposit(1, 50), deposit(1, 7), READ, reply(9, 7)]],
  ["follows a student's own transaction", [ask(1, { type: 'gift' }), READ, reply(9, 7)]],
])('accepts a read that %s', (_, steps) => {
  expect(mistakesIn(steps)).toEqual([]);
});
