import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { callLines } from '../../../src/feedback/terminal/calls-text.ts';

const terminal = (width) => ({ width, colour: new Chalk({ level: 0 }) });
const ROOM = { rows: 12, lines: 4 };

it('wraps a long call, and keeps the result of one that is too long for that', () => {
  const call = (count) => `learner.handleLearn([${'1, '.repeat(count)}2]) // → "tea"`;
  const lines = callLines([call(20), call(500), call(500)], terminal(60), ROOM);
  expect(lines.filter((line) => line.endsWith('// → "tea"'))).toHaveLength(3);
  expect(lines).toHaveLength(10);
  expect(lines.filter((line) => line.length > 60)).toEqual([]);
});
