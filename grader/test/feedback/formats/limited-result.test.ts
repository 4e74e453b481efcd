import { Chalk } from 'chalk';
import type { Trace } from 'harness/trace';
import { describe, expect, it } from 'vitest';
import { annotations } from '../../../src/feedback/formats/annotations.ts';
import { classroomRunners } from '../../../src/feedback/formats/classroom-runner.ts';
import { type Format, formatResult } from '../../../src/feedback/formats/index.ts';
import { resultText } from '../../../src/feedback/terminal/result-text.ts';
import type { Result } from '../../../src/judging/result/schema.ts';
import { broken, HARM, STUCK, scored, UNSAFE, UNWRITTEN } from '../../judging/scored-lab.ts';

const steps = Array.from({ length: 30 }, (_, i): Trace['steps'][number] => ({
  step: i + 1,
  time: i + 1,
  node: 0,
  event: { type: 'start', again: false },
  effects: [],
  clock: [i + 1],
}));
const trace: Trace = { schema: 'trace/1', nodes: [0], length: steps.length, steps };
const runWith = (text: string) => ({
  steps: 30,
  trace,
  firstViolation: { step: 10, node: 0, rule: text, text, places: [], explains: ['agreement'] },
});
const unsafe = { ...UNSAFE, run: runWith('ignored a vote') };
const result = scored([
  { points: 84, wrongSteps: [broken('3.1', { run: runWith('replied twice') })] },
  { points: 9, failure: STUCK },
  { points: 1, failure: unsafe },
  { points: 5, part: 'extra' },
  { points: 1, part: 'extra', failure: UNSAFE },
]);

function print(format: Format | 'sheet', shown: Result = result): string {
  return format === 'sheet'
    ? resultText(shown, {
        terminal: { width: 200, colour: new Chalk({ level: 0 }) },
        isReport: true,
        again: (id, _, name = id) => `--replay ${name}`,
      })
    : formatResult(shown, format, { variables: {}, folder: '', submittedAt: '', gradedAt: '' });
}

describe('a limited result', () => {
  it.each(['sheet', 'markdown', 'annotations', 'gradescope', 'junit', 'classroom50'] as const)(
    'explains limit, deduction and forfeit in %s',
    (format) => {
      const text = print(format);
      expect(text).toContain(`82 points, limited to 60 until this is fixed: ${HARM}`);
      expect(text).toMatch(/Requirement 3\.1|requirement-3-1/);
      expect(text).toContain('earns no points until');
    },
  );

  it.each(['markdown', 'annotations'] as const)('explains the limiting run first in %s', (format) => {
    expect(print(format).match(/Check c\d/g)).toEqual(['Check c2', 'Check c4', 'Check c1']);
  });

  it('adds up to the limit on all platforms', () => {
    const sum = (tests: readonly { score: number }[]) => tests.reduce((all, { score }) => all + score, 0);
    expect(sum(JSON.parse(print('gradescope')).tests)).toBe(60);
    expect(JSON.parse(print('classroom50')).score).toBe(60);
    expect(sum([...classroomRunners(result).values()].flatMap(({ tests }) => tests))).toBe(60);
    expect(annotations([], () => '', [result]).join()).toContain('Points 60/100');
    expect(print('junit')).toContain('name="points" value="60"');
  });

  it('shows the first wrong step and the harm', () => {
    expect(print('sheet')).toMatch(/← wrong step.*← breaks the guarantee.*different values.*ignored a vote/s);
  });

  it('shows a deduction like a failure', () => {
    expect(print('sheet')).toMatch(/A wrong step.*replied twice.*Text of 3\.1.*--replay requirement-3-1/s);
  });
});

it('does not mention the limit to students who have just started', () => {
  const toDo = { points: 90, isBasic: true, failure: UNWRITTEN };
  expect(scored([toDo]).limit).toBeUndefined();
  expect(print('sheet', scored([{ points: 10 }, toDo]))).not.toContain('limit');
});
