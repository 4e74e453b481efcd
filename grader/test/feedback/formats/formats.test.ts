import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { annotations } from '../../../src/feedback/formats/annotations.ts';
import { classroomRunnerLines } from '../../../src/feedback/formats/classroom-runner.ts';
import { classroom50 } from '../../../src/feedback/formats/classroom50.ts';
import { gradescope } from '../../../src/feedback/formats/gradescope.ts';
import { junit } from '../../../src/feedback/formats/junit.ts';
import { MAX_BYTES, markdown } from '../../../src/feedback/formats/markdown.ts';
import { anyResult, failed, resultOf } from '../../reports/results.ts';

const times = { submittedAt: '2026-03-01T10:00:00Z', gradedAt: '2026-03-01T10:01:00Z' };
const problem = {
  kind: 'types' as const,
  path: 'a.ts',
  line: 3,
  column: 7,
  message: 'Unknown type ::error::',
};

describe('classroom50/result/v1', () => {
  const Test = z.looseObject({
    'test-name': z.string().min(1),
    passed: z.boolean(),
    score: z.int().nonnegative(),
    'max-score': z.int().nonnegative(),
  });
  const Schema = z
    .strictObject({
      schema: z.literal('classroom50/result/v1'),
      classroom: z.string().min(1),
      assignment: z.string().min(1),
      submission: z.string().min(1),
      commit: z.string().min(1),
      release: z.string().min(1),
      review: z.string().min(1),
      datetime: z.iso.datetime(),
      graded_at: z.iso.datetime(),
      score: z.int().nonnegative(),
      'max-score': z.int().nonnegative(),
      tests: z.array(Test),
    })
    .refine((one) => one.score === one.tests.reduce((sum, { score }) => sum + score, 0))
    .refine((one) => one['max-score'] === one.tests.reduce((sum, test) => sum + test['max-score'], 0))
    .refine((one) =>
      one.tests.every(
        (test) =>
          (test.score <= test['max-score'] && test.passed === (test.score === test['max-score'])) ||
          test['max-score'] === 0,
      ),
    );

  it('is valid for every result, with scores that add up to the points', () => {
    fc.assert(
      fc.property(anyResult, (result) => {
        const parsed = Schema.parse(JSON.parse(classroom50(result, {}, times)));
        expect([parsed.score, parsed['max-score']]).toEqual([result.points, result.of]);
      }),
      { numRuns: 60 },
    );
  });

  it("copies the runner's variables that the collector compares", () => {
    const variables = {
      CLASSROOM: 'ds-2026',
      ASSIGNMENT: 'lab3',
      SUBMISSION_TAG: 'submit/2026-03-01T10-00-00Z-abc',
      COMMIT_URL: 'x/commit/abc',
      RELEASE_URL: 'x/releases/tag/abc',
    };
    expect(JSON.parse(classroom50(resultOf([failed(0, 3)]), variables, times))).toMatchObject({
      classroom: 'ds-2026',
      assignment: 'lab3',
      submission: 'submit/2026-03-01T10-00-00Z-abc',
      commit: 'x/commit/abc',
      release: 'x/releases/tag/abc',
      review: 'x/commit/abc',
      datetime: times.submittedAt,
      score: 0,
      'max-score': 3,
    });
  });

  it('has 0 points and the problem if nothing was judged', () => {
    const unjudged = resultOf([failed(0, 3, { verdict: 'not-run', failure: undefined })], {
      problems: [problem],
      points: 0,
    });
    const parsed = Schema.parse(JSON.parse(classroom50(unjudged, {}, times)));
    expect([parsed.score, parsed['max-score'], parsed.tests[0]?.message]).toEqual([
      0,
      3,
      'Not judged: a.ts:3 Unknown type ::error::',
    ]);
  });
});

describe('Gradescope results.json', () => {
  const visibility = z.enum(['hidden', 'after_due_date', 'after_published', 'visible']);
  const format = z.enum(['text', 'html', 'simple_format', 'md', 'ansi']);
  const Schema = z.strictObject({
    score: z.number().optional(),
    execution_time: z.number().optional(),
    output: z.string(),
    output_format: format,
    visibility,
    stdout_visibility: visibility,
    tests: z.array(
      z.strictObject({
        score: z.number().nonnegative(),
        max_score: z.number().nonnegative(),
        status: z.enum(['passed', 'failed']),
        name: z.string(),
        name_format: format,
        number: z.string(),
        output: z.string(),
        output_format: format,
        tags: z.array(z.string()),
        visibility,
        extra_data: z.record(z.string(), z.unknown()),
      }),
    ),
  });

  it('is valid for every result, with scores that add up to the points', () => {
    fc.assert(
      fc.property(anyResult, (result) => {
        const { tests } = Schema.parse(JSON.parse(gradescope(result)));
        expect(tests.reduce((sum, { score }) => sum + score, 0)).toBe(result.points);
        expect(tests.reduce((sum, test) => sum + test.max_score, 0)).toBe(result.of);
        expect(tests.every((test) => test.score <= test.max_score)).toBe(true);
      }),
      { numRuns: 60 },
    );
  });

  it('shows the title and hint of a hidden check after grades are published', () => {
    const { tests } = JSON.parse(gradescope(resultOf([failed(0, 3, { hidden: true })])));
    expect(tests).toMatchObject([{ name: 'Check 0', output: 'Look again.', visibility: 'after_published' }]);
  });
});

describe('JUnit XML', () => {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: XML 1.0 forbids them
  const INVALID = /&(?!(amp|lt|gt|quot|apos|#\d+);)|[\0-\x08\x0B\x0C\x0E-\x1F\uFFFE\uFFFF]|\p{Cs}/u;

  it('is well-formed for every result, with a test case and the points of each check', () => {
    fc.assert(
      fc.property(anyResult, (result) => {
        const xml = junit(result).replace(/^<\?xml .*\?>\n/, '');
        expect(xml).not.toMatch(INVALID);
        const open: string[] = [];
        const text = xml.replace(/<(\/?)([a-z-]+)(?: [a-z]+="[^"<]*")*(\/?)>/g, (_, end, name, isEmpty) => {
          if (end) expect(open.pop()).toBe(name);
          else if (!isEmpty) open.push(name);
          return '';
        });
        expect(open).toEqual([]);
        expect(text).not.toMatch(/[<>]/);
        const cases = xml.split('<testcase ').slice(1);
        expect(cases).toHaveLength(result.checks.length);
        const points = cases.map((one) => Number(/name="points" value="(\d+)"/.exec(one)?.[1]));
        expect(points.reduce((sum, one) => sum + one, 0)).toBe(result.points);
        const failures = cases.filter((one) => one.includes('<failure ')).length;
        expect(xml).toMatch(new RegExp(`^<testsuites [^>]* tests="${cases.length}" failures="${failures}"`));
      }),
      { numRuns: 60 },
    );
  });
});

describe("the runners of GitHub Classroom's reporter", () => {
  const status = z.enum(['pass', 'fail', 'error']);
  const Schema = z.strictObject({
    version: z.literal(1),
    status,
    max_score: z.int().positive(),
    tests: z
      .array(
        z.strictObject({
          name: z.string(),
          status,
          score: z.number(),
          message: z.string(),
          test_code: z.string(),
          filename: z.string(),
          line_no: z.int(),
          duration: z.number(),
        }),
      )
      .min(1),
  });
  const decoded = (text: string) =>
    new Map(
      text
        .split('\n')
        .filter((line) => line !== '')
        .map((line) => {
          const at = line.indexOf('=');
          return [
            line.slice(0, at),
            Schema.parse(JSON.parse(Buffer.from(line.slice(at + 1), 'base64').toString())),
          ];
        }),
    );

  it('are valid for every result, and the reporter gets the right points from them', () => {
    fc.assert(
      fc.property(anyResult, (result) => {
        const runners = decoded(classroomRunnerLines(result));
        for (const part of result.parts) {
          const runner = runners.get(`lab3_${part.id.replace('-', '_')}`);
          if (part.of === 0) expect(runner).toBeUndefined();
          else {
            const { tests, max_score: maxScore } = runner!;
            // The reporter's table counts passed tests. The score for the classroom is a sum.
            const byCount = (tests.filter((test) => test.status === 'pass').length / tests.length) * maxScore;
            const bySum = tests.reduce((sum, { score }) => sum + score, 0);
            expect(byCount).toBeCloseTo(part.points);
            expect([bySum, maxScore]).toEqual([part.points, part.of]);
          }
        }
      }),
      { numRuns: 60 },
    );
  });

  it('have one test per point, for partial credit', () => {
    const result = resultOf([failed(0, 3), failed(1, 2, { verdict: 'pass', earned: 2, failure: undefined })]);
    const runner = decoded(classroomRunnerLines(result)).get('lab3_first_part');
    expect(runner?.tests.map(({ name, status, score }) => [name, status, score])).toEqual([
      ['Check 0 (1 of 3)', 'fail', 0],
      ['Check 0 (2 of 3)', 'fail', 0],
      ['Check 0 (3 of 3)', 'fail', 0],
      ['Check 1 (1 of 2)', 'pass', 1],
      ['Check 1 (2 of 2)', 'pass', 1],
    ]);
    expect(runner?.tests[0]).toMatchObject({
      message: 'Wrong 0.',
      filename: 'a.ts',
      line_no: 1,
      test_code: 'npm run lab3 -- --check --only check-0',
    });
  });
});

describe('annotations', () => {
  const COMMAND =
    /^::(error|warning|notice) ((?:file|line|col|title)=[^,:\r\n]*(?:,(?:file|line|col|title)=[^,:\r\n]*)*)::([^\r\n]*)$/;
  const of = (results: Parameters<typeof annotations>[0]) => annotations(results, () => 'skeletons/lab3-x');

  it('names a hidden check by its title', () => {
    expect(of([resultOf([failed(0, 3, { hidden: true })])])[0]).toContain('title=Check 0 (');
  });

  it('are one valid workflow command per line for every result', () => {
    fc.assert(
      fc.property(anyResult, (result) => {
        for (const line of of([result])) {
          const match = COMMAND.exec(line);
          expect(match, line).not.toBeNull();
          // Only characters that must be escaped are escaped.
          expect(match?.[3]?.replace(/%(25|0D|0A)/g, '')).not.toContain('%');
        }
      }),
      { numRuns: 100 },
    );
  });

  it('are limited to the 10 most valuable of each kind', () => {
    const one = resultOf(Array.from({ length: 12 }, (_, i) => failed(i, i)));
    const other = resultOf([failed(20, 50), failed(21, 4, { verdict: 'inconclusive', failure: undefined })]);
    const lines = of([one, other]);
    expect(lines.filter((line) => line.startsWith('::error '))).toHaveLength(10);
    expect(lines[0]).toMatch(
      /^::error file=skeletons\/lab3-x\/a\.ts,line=21,col=2,title=Check check-20 .*::Wrong 20\.%0A/,
    );
    expect(lines[1]).toContain('Check check-11 ');
    expect(lines.at(-1)).toMatch(/^::warning title=Check check-21 /);
  });

  it('list missing code and errors in files once, not for each check', () => {
    const unwritten = {
      kind: 'not-implemented' as const,
      message: 'A.b is not implemented yet',
      counterexample: [],
    };
    expect(
      of([resultOf([failed(0, 3, { failure: unwritten }), failed(1, 4, { failure: unwritten })])]),
    ).toEqual([expect.stringMatching(/^::notice .*A\.b is not implemented yet.* 7 points/)]);
    const blocked = { kind: 'blocked' as const, message: 'fix a.ts:3 first', counterexample: [] };
    expect(of([resultOf([failed(0, 3, { failure: blocked })], { problems: [problem] })])).toEqual([
      expect.stringMatching(/^::error file=skeletons\/lab3-x\/a\.ts,line=3,col=7,.*Unknown type ::error::$/),
    ]);
  });
});

describe('the step summary', () => {
  it('gives a missing file no line, and its advice a sentence of its own', () => {
    const missing = { ...problem, line: 0, column: 0, message: 'a.ts is missing', instead: 'Restore it.' };
    const unjudged = failed(0, 3, { verdict: 'not-run', failure: undefined });
    const result = resultOf([unjudged], { problems: [missing], points: 0 });
    expect(markdown([result])).toContain('\na.ts is missing. Restore it.\n');
    expect(classroom50(result, {}, times)).toContain('Not judged: a.ts is missing');
  });

  it('has the points of each part, days late, and the counterexample of each failure', () => {
    const text = markdown([
      resultOf([failed(0, 3), failed(1, 2, { verdict: 'pass', earned: 2, failure: undefined })], {
        lateness: {
          deadline: '2026-02-20T23:59',
          timeZone: 'Europe/Oslo',
          at: '2026-02-22T12:00:00Z',
          days: 2,
        },
      }),
    ]);
    expect(text).toContain('**2 of 5 points. You need more than 60 of 100');
    expect(text).toContain('| Part first-part | 2 | 5 |');
    expect(text).toContain('Submitting now would be 2 days late');
    expect(text).toContain(
      '### ✗ Check check-0 (0 of 3)\n\n```text\nWrong 0.\n\na\nb\n\nIt stopped in A.b (a.ts:1).\n```',
    );
  });

  it('escapes text of a submission', () => {
    fc.assert(
      fc.property(anyResult, (result) => {
        const text = markdown([result]);
        let fence = '';
        for (const line of text.split('\n')) {
          const ticks = /^(`{3,})(text)?$/.exec(line);
          if (fence === '' && ticks?.[2] === 'text') fence = ticks[1] ?? '';
          else if (fence !== '' && line === fence) fence = '';
          else if (fence === '') expect(line.replace(/\\.|`[^`]+`/g, ' ')).not.toMatch(/<|`|@\w|\[|:\/\//);
        }
        expect(fence).toBe('');
      }),
      { numRuns: 100 },
    );
  });

  it('keeps the most valuable failures if it would exceed the size limit', () => {
    // Longer lines would be wrapped, which takes most of a minute.
    const counterexample = Array.from({ length: 12 }, () => '€'.repeat(80));
    const failure = { kind: 'property' as const, message: 'long', counterexample };
    const text = markdown([resultOf(Array.from({ length: 450 }, (_, i) => failed(i, i, { failure })))]);
    expect(Buffer.byteLength(text)).toBeLessThan(MAX_BYTES);
    expect(Buffer.byteLength(text)).toBeGreaterThan(MAX_BYTES * 0.8);
    expect(text).toContain('### ✗ Check check-449 ');
    expect(text).not.toContain('### ✗ Check check-0 ');
    expect(text).toMatch(/… and \d+ more .*\n$/);
  });
});
