import { Chalk } from 'chalk';
import stringWidth from 'string-width';
import { Temporal } from 'temporal-polyfill';
import { describe, expect, it, vi } from 'vitest';
import { readCourse } from '../../../src/course/policy/course.ts';
import { resultText } from '../../../src/feedback/terminal/result-text.ts';
import { formatDeadline } from '../../../src/feedback/terminal/score-text.ts';
import { codeFrame } from '../../../src/judging/result/code-frame.ts';
import { causesOf } from '../../../src/judging/result/same-cause.ts';
import type { CheckResult, Result } from '../../../src/judging/result/schema.ts';
import { latenessNow } from '../../../src/judging/score/lateness-now.ts';
import { plainText } from '../../../src/plain-text.ts';
import { terminalOf } from '../../../src/terminal-text.ts';
import { course2020, oslo, POLICY_2020 } from '../../gradebook/records.ts';
import { failed, resultOf } from '../../reports/results.ts';

const terminal = (width: number) => ({ width, colour: new Chalk({ level: 0 }) });

const check = (over: Partial<CheckResult>) =>
  failed(0, 7, {
    id: 'notified-once',
    part: 'p',
    title: 'Subscribers are notified once for each change',
    hint: 'Compare before and after.',
    failure: undefined,
    ...over,
  });

const result = (over: Partial<Result>) =>
  resultOf([], {
    title: 'T',
    submission: { folder: 'sub', files: [], outside: [], flags: [] },
    of: 7,
    parts: [{ id: 'p', title: 'Part', points: 0, of: 7 }],
    ...over,
  });

const SOURCE = [
  'class MonLeaderDetector {',
  '  suspect(id: NodeId): void {',
  '    this.all.add(id);',
  '  }',
  '}',
].join('\n');
const again = (id: string, isSaved: boolean) => (isSaved ? `--replay ${id}` : `--only ${id}`);

const print = (over: Partial<Result>, width = 80, verbose = false) =>
  resultText(result(over), { terminal: terminal(width), again, source: () => SOURCE, ms: 4100, verbose });

const failing = check({
  failure: {
    kind: 'expectation',
    message: 'subscriber A after suspect(2)',
    expected: '[1]',
    received: '[]',
    counterexample: ['const detector = new MonLeaderDetector([0, 1, 2])', 'detector.suspect(2)'],
    lastCall: { path: 'a.ts', line: 2, column: 3, fn: 'MonLeaderDetector.suspect' },
  },
});

describe('the output of --check', () => {
  it('shows a line for each part, the failure with its calls, and the score last', () => {
    expect(print({ checks: [failing] })).toBe(
      [
        'Lab 3: T                                                    0 of 7 points, 4.1 s',
        '',
        '  ✗ Part   0 of  7  ← fix this first',
        '',
        'A failure in notified-once',
        '',
        '  const detector = new MonLeaderDetector([0, 1, 2])',
        '  detector.suspect(2)',
        '',
        '  The check last called MonLeaderDetector.suspect (sub/a.ts:2).',
        '',
        '✗ notified-once  Subscriber A after suspect(2): expected [1], was [].',
        '  Again: --replay notified-once',
        '',
        '0 of 7 points. You need more than 60 of 100 to pass.',
      ].join('\n'),
    );
  });

  it('shows long values from their first difference', () => {
    const [expected, received] = ['2, 10]', '10, 2]'].map((end) => `[${'1, '.repeat(200)}${end}`);
    const text = print({ checks: [check({ failure: { ...failing.failure, expected, received } })] });
    expect(text).toMatch(/expected {2}…( 1,)+ 2, 10\]\n +was +…( 1,)+ 10, 2\]\n/);
  });

  it('shows a long list in a verdict whole, and shortens only an error', () => {
    const message = Array.from({ length: 60 }, (_, i) => `account${i}`).join(', ');
    const textOf = (kind: 'property' | 'thrown') =>
      print({ checks: [check({ failure: { kind, message, counterexample: [] } })] });
    expect(textOf('property').match(/account\d+/g)).toHaveLength(60);
    expect(textOf('thrown')).toContain('…');
  });

  it('fits a narrow terminal', () => {
    const lines = print({ checks: [failing] }, 40).split('\n');
    expect(lines.filter((line) => stringWidth(line) > 40)).toEqual([]);
  });

  it('lists passed checks only with --verbose', () => {
    const checks = [check({ verdict: 'pass', earned: 7 })];
    expect(print({ checks })).not.toContain('notified-once');
    expect(print({ checks }, 80, true)).toContain('✓ notified-once  Subscribers');
  });

  it('shows the steps up to the first wrong one, if an earlier version stored the run', () => {
    const step = (number: number) => ({
      step: number,
      time: 10 * number,
      node: 0,
      event: { type: 'timer' as const, name: `t${number}` },
      effects: [{ type: 'setTimer' as const, name: 'next', ms: 5 }],
      clock: [number],
    });
    const trace = {
      schema: 'trace/1' as const,
      nodes: [0],
      length: 12,
      steps: Array.from({ length: 12 }, (_, i) => step(i + 1)),
    };
    const firstViolation = { step: 11, node: 0, rule: 'r', text: 'set a timer', places: [] };
    const run = { steps: 12, shrunkFrom: 500, trace, firstViolation };
    const text = print({
      checks: [check({ failure: { kind: 'property', message: 'm', counterexample: [], run } })],
    });
    expect(text).toContain('  Node 0 set a timer.\n');
    expect(text).toMatch(
      /\n\n +0\n {3}60 ms .*110 ms {2}● +timer "t11" +timer "next" in 5 ms +← wrong step\n\n/s,
    );
    expect(text).not.toContain('shrunk');
  });

  it('shows all of a long list of calls', () => {
    const counterexample = Array.from({ length: 100 }, (_, i) => `step(${i})`);
    const text = print({
      checks: [check({ failure: { kind: 'expectation', message: 'm', counterexample } })],
    });
    expect(text).toContain(counterexample.join('\n  '));
  });

  it('lists functions without a body once', () => {
    const failure = {
      kind: 'not-implemented' as const,
      message: 'A.b is not implemented yet',
      counterexample: [],
      place: { path: 'a.ts', line: 4, column: 7, fn: 'A.b' },
    };
    const text = print({ checks: [check({ failure }), check({ id: 'two', points: 0, failure })] });
    expect(text).toContain('· Part   0 of  7  to do\n\n  To do     A.b  sub/a.ts:4\n\n0 of 7 points');
  });

  describe('explains each bug once', () => {
    const place = { path: 'a.ts', line: 4, column: 7, fn: 'Node.constructor' };
    const thrown = { kind: 'thrown' as const, message: 'm', counterexample: ['new Node()'], place };
    const loop = { ...thrown, cause: 'loop' as const };
    const run = {
      steps: 9,
      firstViolation: { step: 2, node: 1, rule: 'r', text: 'restores node 1', places: [place] },
    };
    const violation = { ...thrown, kind: 'property' as const, place: undefined, run };
    const expectation = { ...thrown, kind: 'expectation' as const, place: undefined, lastCall: place };
    const requiring = (...ids: readonly string[]) => ids.map((id) => ({ id, text: id }));
    const count = (...failures: readonly NonNullable<CheckResult['failure']>[]) =>
      causesOf(failures.map((failure, i) => check({ id: `c${i}`, failure }))).length;

    it.each([
      ['an exception', thrown, { ...thrown, place: { ...place, line: 5 } }],
      [
        'a loop that was stopped in different places',
        loop,
        { ...loop, place: { ...place, fn: 'Node.onTimer' } },
      ],
      ['a violated rule', violation, { ...violation, run: { ...run, firstViolation: undefined } }],
      [
        'a requirement of a function',
        { ...expectation, requirements: requiring('1.1') },
        { ...expectation, requirements: requiring('1.2') },
      ],
    ])('for %s', (_, failure, other) => {
      expect(count(failure, { ...failure, message: 'another' }, failure)).toBe(1);
      expect(count(failure, other)).toBe(2);
    });

    it('if later checks have more requirements', () => {
      const [one, both] = [requiring('1.1'), requiring('1.1', '1.2')];
      expect(count({ ...expectation, requirements: one }, { ...violation, requirements: both })).toBe(1);
      expect(count({ ...violation, requirements: both }, { ...expectation, requirements: one })).toBe(2);
    });

    it('for a loop without a place, by its last call', () => {
      const lastCall = { ...place, fn: 'Node.onStart' };
      expect(count({ ...loop, place: undefined, lastCall }, { ...loop, place: undefined, lastCall })).toBe(1);
    });

    it('and names the other checks with --verbose', () => {
      const checks = ['a', 'b', 'c'].map((id) => check({ id, failure: thrown }));
      expect(print({ checks })).not.toMatch(/Later|✗ [bc] /);
      expect(print({ checks }, 80, true)).toContain('Same bug  b, c\n');
    });
  });

  it('shows why a check is inconclusive, and with --verbose that the result is provisional', () => {
    const checks = [check({ verdict: 'inconclusive', reason: 'did not end within 30 s' })];
    const text = print({ checks, provisional: true });
    expect(text).toContain('? notified-once');
    expect(text).toContain('did not end within 30 s');
    expect(text).toContain('--only notified-once');
    expect(print({ checks, provisional: true }, 80, true)).toContain('Not final:');
  });

  it('truncates output of the submission and escapes control characters', () => {
    const output = 'line\n'.repeat(20);
    const checks = [{ ...failing, output: `${output}\u001b[31mred\u001b[0m\u202e\n` }];
    expect(print({ checks })).toContain('\n  The command below shows what your code printed.\n');
    expect(print({ checks })).not.toContain('line');
    const text = print({ checks }, 80, true);
    expect(text).toContain('\\u{1b}[31mred\\u{1b}[0m\\u{202e}');
    expect(text).toContain('Printed   … 13 earlier lines');
    expect(text).not.toContain('\u001b');
  });

  it('shows whether the points are enough without the hidden ones', () => {
    const scope = { scope: 'public' as const, of: 70, hiddenNotRun: 30 };
    expect(print({ ...scope, points: 62, outlook: 'certain' })).toContain(
      '62 of 70 points: enough to pass (more than 60). Hidden checks are worth 30 more.',
    );
    expect(print({ ...scope, points: 31, outlook: 'possible' })).toContain('31 of 70 points. You need more');
  });

  it('shows problems with place, fix and code instead of a score', () => {
    const text = print({
      problems: [
        {
          kind: 'structure',
          path: 'a.ts',
          line: 3,
          column: 7,
          message: "'Date' can't be used.",
          instead: 'Use env.now().',
          frame: '▸ 3 │ new Date()',
        },
      ],
    });
    expect(text).toContain(
      "▸ 3 │ new Date()\n\n✗ sub/a.ts:3:7  not allowed here\n  'Date' can't be used.\n  Use env.now().",
    );
    expect(text).toContain('fix this problem first');
    expect(text).not.toContain('points');
  });

  it('shows failures with other seeds separately, for no points', () => {
    const failure = { kind: 'expectation' as const, message: 'm', counterexample: [], seed: 42 };
    const extra = {
      seeds: 100,
      replayed: 1,
      unfinished: 2,
      failures: [{ id: 'a', title: 'A property', saved: false, failure }],
    };
    const text = print({ extra });
    expect(text).toMatch(/A failure in a +not scored.*✗ a /s);
    expect(text).toContain('--replay a');
    expect(text).toContain('100 new seeds, for no points: 1 new failure, 2 checks unfinished.');
  });
});

describe('codeFrame', () => {
  it('marks a column, and shortens long lines', () => {
    expect(codeFrame('a\n  const = 1;\nb', 2, 9)).toBe(
      '  1 │ a\n▸ 2 │   const = 1;\n    │         ^\n  3 │ b',
    );
    const long = codeFrame('x'.repeat(1000), 1, 500);
    expect(Math.max(...long.split('\n').map((line) => line.length))).toBeLessThan(200);
  });
});

describe('formatDeadline', () => {
  const at = (local: string) =>
    formatDeadline(latenessNow(course2020, 'lab5', Temporal.Instant.from(oslo(local))));
  it('counts days until the deadline, and after it', () => {
    expect(at('2020-04-13T23:00')).toBe('Due in 3 days (2020-04-16 23:59 Europe/Oslo).');
    expect(at('2020-04-15T23:59')).toContain('Due tomorrow');
    expect(at('2020-04-16T00:00')).toContain('Due today');
    expect(at('2020-04-22T23:59:59.999')).toContain('6 days late');
  });
  it('shows that submissions are closed right after the last day', () => {
    expect(at('2020-04-23T00:00')).toContain('closed on 2020-04-22 23:59');
  });
  it('is empty without a deadline', () => {
    const { year: _, ...undated } = JSON.parse(POLICY_2020);
    expect(latenessNow(readCourse(JSON.stringify(undated), 'x'), 'lab5')).toEqual({});
    expect(latenessNow(course2020, 'lab9')).toEqual({});
    expect(formatDeadline({})).toBe('');
  });
});

describe('terminalOf', () => {
  it('has the width of the terminal, between 40 and 100 columns', () => {
    expect(terminalOf({ isTTY: true, columns: 72 }).width).toBe(72);
    expect(terminalOf({ isTTY: true, columns: 10 }).width).toBe(40);
    expect(terminalOf({ isTTY: true, columns: 300 }).width).toBe(100);
    expect(terminalOf({ isTTY: false, columns: 60 }).width).toBe(100);
  });

  it('has colors on a terminal, unless NO_COLOR is set', () => {
    vi.stubEnv('NO_COLOR', undefined);
    vi.stubEnv('FORCE_COLOR', undefined);
    vi.stubEnv('TERM', 'xterm');
    expect(terminalOf({ isTTY: true }).colour.level).toBe(1);
    expect(terminalOf({ isTTY: false }).colour.level).toBe(0);
    vi.stubEnv('NO_COLOR', '1');
    expect(terminalOf({ isTTY: true }).colour.level).toBe(0);
    vi.unstubAllEnvs();
  });
});

describe('plainText', () => {
  it('escapes control and invisible characters, except tabs and line ends', () => {
    expect(plainText('a\tb\nö Ω 🙂')).toBe('a\tb\nö Ω 🙂');
    expect(plainText('\u0007\r\u200b\u2066\u009b')).toBe('\\u{7}\\u{d}\\u{200b}\\u{2066}\\u{9b}');
  });
});

it.each([
  [{ wire: [] }, true],
  [{}, false],
])('says what the check does below a run without a rule: %j', (facts, isShown) => {
  const failure = { kind: 'property' as const, message: 'wrong', counterexample: [], ...facts };
  const text = resultText(result({ checks: [check({ failure })] }), {
    terminal: terminal(100),
    source: () => undefined,
  });
  expect(text.includes('The check: Subscribers are notified once for each change.')).toBe(isShown);
});
