import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { exitCode } from '../../../src/cli/student/lab.ts';
import { editorProblems } from '../../../src/feedback/formats/editor-problems.ts';
import { formatResult } from '../../../src/feedback/formats/index.ts';
import { currentFinding } from '../../../src/feedback/terminal/findings.ts';
import { resultText } from '../../../src/feedback/terminal/result-text.ts';
import { forStudent } from '../../../src/judging/result/audience.ts';
import { groupFailures } from '../../../src/term/grade-report/failures.ts';
import { broken, dangerous, STUCK, scored, UNSAFE, UNWRITTEN } from '../../judging/scored-lab.ts';

const terminal = { width: 100, colour: new Chalk({ level: 0 }) };
const print = (format, result) =>
  format === 'screen'
    ? resultText(result, { terminal })
    : formatResult(result, format, { variables: {}, folder: '', submittedAt: '', gradedAt: '' });
const WARNED = { points: 90, wrongSteps: [broken('3.1')] };
const warnedAnd = (row = {}) => scored([WARNED, { points: 10, stage: 'second', ...row }]);

describe('all points with a warning', () => {
  const result = warnedAnd();

  it('pass', () => {
    expect([result.points, exitCode(result)]).toEqual([100, 0]);
    expect(print('screen', result)).toMatch(
      /✓ 1\. first +90 of 90\n.*! requirement-3-1 \(warning\).*passed/s,
    );
  });

  it.each(['screen', 'markdown', 'annotations', 'gradescope', 'junit', 'classroom50'])(
    'show a warning and no failure in %s',
    (format) => {
      expect(print(format, result)).toMatch(/warning/i);
      expect(print(format, result)).not.toMatch(/✗|−0|::error|<failure|<error|"failed"|fix this/);
    },
  );

  it('show a warning in the editor and on the pages', () => {
    expect(editorProblems(result, 'README.md')).toEqual([expect.stringContaining(': warning: ')]);
    expect(groupFailures(result)).toMatchObject([{ isWarning: true }]);
  });

  it('show the warning of a hidden check without its run', () => {
    const shown = forStudent(scored([{ points: 10 }, { ...WARNED, hidden: true }]));
    expect(print('gradescope', shown)).toContain('Warning: a step breaks requirement 3.1');
    expect(shown.deductions[0].failure).toBeUndefined();
  });
});

describe('a warning comes after', () => {
  it.each([
    ['a failure', warnedAnd({ failure: STUCK }), 'c1'],
    ['a dangerous step', warnedAnd({ wrongSteps: [dangerous('3.2')] }), 'requirement-3-2'],
    ['code that is not written', warnedAnd({ failure: UNWRITTEN }), undefined],
    [
      'a failure in a run without points',
      { ...warnedAnd(), extra: { seeds: [], failures: [{ id: 'c1', title: '', failure: UNSAFE }] } },
      'c1',
    ],
  ])('%s', (_, result, name) => {
    expect(currentFinding(result)?.name).toBe(name);
    expect(print('screen', result)).toMatch(/Warning +requirement-3-1/);
  });

  it('a failure of a hidden check in Markdown', () => {
    expect(print('markdown', warnedAnd({ failure: STUCK, hidden: true }))).toMatch(
      /✗ Check 1.*! Requirement 3/s,
    );
  });
});

it('a wrong step that cost points in an earlier version is no warning', () => {
  const result = warnedAnd();
  const stored = { ...result, deductions: [{ ...result.deductions[0], points: 2 }] };
  expect(print('screen', stored)).toMatch(/✗ requirement-3-1/s);
});
