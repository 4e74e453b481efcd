import { formatMessage } from 'harness/trace';
import { expect, it } from 'vitest';
import { effectLines } from '../../../../src/feedback/viewer/failure-page/effect-lines.ts';

const put = (key, value = 'a long value') => ({ type: 'put', key, value });
const sync = { type: 'sync' };
const send = (to, fate = 'sent') => ({ type: 'send', to, fate, message: { type: 'vote' } });
const timer = (name) => ({ type: 'setTimer', name, ms: 5 });
const lines = (effects, more = {}) =>
  effectLines({ event: { type: 'timer', name: 't' }, effects, ...more }, formatMessage, ['given']);

it('has one line for what a step saves, and one for all copies of a message', () => {
  const effects = [put('term'), timer('t'), put('vote'), put('term'), sync, timer('given')];
  expect(lines([...effects, send(0), send(1, 'lost'), send(2, 'lost')])).toEqual([
    'saves to disk: term, vote',
    'sends vote to node 0, and to nodes 1 and 2 (lost)',
    'sets timer "t" to 5 ms',
  ]);
});

it('says that something is saved only where its sync is', () => {
  expect(lines([put('a'), sync, put('b'), send(0), sync, send(1)])).toEqual([
    'saves to disk: a; then writes without a sync: b',
    'sends vote to node 0',
    'syncs the disk',
    'sends vote to node 1',
  ]);
});

it('tells a deletion from a value, and a silent step from one that a crash ends', () => {
  expect(lines([put('a', { $: 'undefined' }), sync])).toEqual([
    'saves to disk: the deletion of a',
    'sends nothing',
  ]);
  expect(lines([], { undone: 2 })).toEqual(['crashes before it finishes this step']);
  expect(lines([], { event: { type: 'crash', lost: [] } })).toEqual([]);
});

it('names timers before prints, which may be long', () => {
  const effects = [
    { type: 'log', text: 'here' },
    { type: 'cancelTimer', name: 't' },
  ];
  expect(lines(effects).at(-1)).toBe('cancels timer "t"; prints "here"');
});
