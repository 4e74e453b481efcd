import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { callLines } from '../../../src/feedback/terminal/calls-text.ts';

const terminal = (width) => ({ width, colour: new Chalk({ level: 0 }) });

it('wraps a long call, and keeps the result of one that is too long for that', () => {
  const call = (count) => `learner.handleLearn([${'1, '.repeat(count)}2]) // → "tea"`;
  const lines = callLines([call(20), call(500), call(500)], terminal(60));
  expect(lines.join('').match(/\/\/\s+→\s+"tea"/g)).toHaveLength(3);
  expect(lines.filter((line) => line.includes('…'))).toHaveLength(2);
  expect(lines.filter((line) => line.length > 60)).toEqual([]);
});

it('starts a row with a result that is too long to stand beside its call', () => {
  expect(callLines(['prepare(round 8) from 2  →  promise(round 8, "a" in round 5)'], terminal(50))).toEqual([
    '  prepare(round 8) from 2',
    '    →  promise(round 8, "a" in round 5)',
  ]);
});
