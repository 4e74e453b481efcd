import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readTable } from '../../src/files/csv.ts';
import { Result } from '../../src/judging/result/schema.ts';
import { isResultOfRow, readSubmissions } from '../../src/term/gradebook/facts/tables/submissions.ts';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { merge } from '../../src/term/grading/merge.ts';
import { officialResult } from '../../src/term/grading/official-result.ts';
import { UsageError } from '../../src/usage-error.ts';
import { course2020 } from '../gradebook/records.ts';
import { readResults } from '../read-results.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { lab, outcome, overlay, provenance, report, result, terms, writeResult } from './sample-results.ts';

/** A result with all optional fields. */
const COMPLETE = result([
  outcome('highest-leads', { output: 'x', steps: 4, worlds: 2, note: 'n' }),
  outcome('leader-always-right', {
    verdict: 'fail',
    failure: {
      kind: 'property',
      message: 'm',
      place: { path: 'a.ts', line: 1, column: 1, fn: 'A.b' },
      counterexample: ['s'],
      seed: 3,
      replay: { values: [1, [2]], lost: [], stopAtViolation: false },
      run: { steps: 2, firstViolation: { step: 1, node: 0, rule: 'r', text: 't', places: [] } },
    },
  }),
]);
const JSON_TEXT = JSON.stringify(COMPLETE);

/** The JSON text of the result after `change` of its value number `index`, counted from the outside. */
function textWith(index: number, change: (value: unknown) => unknown): string {
  let count = 0;
  return JSON.stringify(COMPLETE, (_, value) => (count++ === index ? change(value) : value)) ?? '';
}
/** An upper bound. */
const VALUE_COUNT = JSON_TEXT.split(/[,[{]/).length;

const invalidValue = fc.oneof(
  fc.constantFrom('../../../x', '..', '', 'lab3/../..', '\u0000', '__proto__'),
  fc.constantFrom(-1, 1e308, 0.5, null, undefined, true, [], {}),
  fc.jsonValue(),
);

/** The result with one value replaced, deleted or added, or with damaged text. */
const damaged: fc.Arbitrary<string> = fc.oneof(
  fc.tuple(fc.nat(VALUE_COUNT), invalidValue).map(([index, value]) => textWith(index, () => value)),
  fc
    .tuple(fc.nat(VALUE_COUNT), invalidValue)
    .map(([index, added]) =>
      textWith(index, (value) => (Array.isArray(value) ? [...value, added] : { ...Object(value), added })),
    ),
  fc.nat(JSON_TEXT.length).map((end) => JSON_TEXT.slice(0, end)),
  fc
    .tuple(fc.nat(JSON_TEXT.length), fc.string({ maxLength: 4 }))
    .map(([at, text]) => JSON_TEXT.slice(0, at) + text + JSON_TEXT.slice(at + text.length)),
  fc.string(),
);

let folder = '';
beforeEach(() => {
  folder = scratchFolder();
  vi.spyOn(console, 'log').mockImplementation(() => {});
});
afterEach(() => vi.restoreAllMocks());

const filesIn = (path: string) =>
  existsSync(path)
    ? readdirSync(path, { recursive: true, encoding: 'utf8', withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => join(entry.parentPath, entry.name))
    : [];

describe('a damaged result', () => {
  it('is merged completely or rejected with its path', () => {
    let rejected = 0;
    fc.assert(
      fc.property(damaged, (text) => {
        const [shard, out] = [join(folder, 'shard'), join(folder, 'out')];
        writeResult(shard, COMPLETE);
        mkdirSync(join(shard, 'lab3', 'other'), { recursive: true });
        writeFileSync(join(shard, 'lab3', 'other', 'x.json'), text);
        const before = filesIn(folder).sort();
        try {
          merge([shard], { out });
        } catch (error) {
          rejected++;
          expect(error).toBeInstanceOf(UsageError);
          expect(String(error)).toContain('x.json');
          expect(filesIn(folder).sort()).toEqual(before);
          return;
        }
        const written = filesIn(folder).filter((path) => !before.includes(path));
        expect(written.length).toBeGreaterThan(0);
        for (const path of written) {
          expect(dirname(dirname(path))).toMatch(new RegExp(`^${out}/lab[1-9]$`));
          expect(Result.safeParse(JSON.parse(readFileSync(path, 'utf8'))).success).toBe(true);
        }
        rmSync(out, { recursive: true });
      }),
      { numRuns: 150 },
    );
    expect(rejected).toBeGreaterThan(30);
  });

  it('does not affect other results when a private folder is read', () => {
    fc.assert(
      fc.property(damaged, (text) => {
        writeResult(join(folder, 'results'), COMPLETE);
        writeFileSync(join(folder, 'results', 'lab3', 'group-1', 'x.json'), text);
        const errors: string[] = [];
        const found = readResults(folder, ['lab3'], errors);
        const good = found.filter(({ key }) => key !== 'x');
        expect(good.map(({ load }) => load())).toEqual([COMPLETE]);
        // It is either a valid result of this owner or reported once.
        expect(found.length - good.length + errors.length).toBe(1);
        for (const error of errors) expect(error).toMatch(/^results\/lab3\/group-1\/x\.json(, line 1)?: /);
      }),
      { numRuns: 150 },
    );
  });
});

it.each([
  '2020-02-01T22:10Z',
  '2020-02-01 23:59:59.999+01:00',
  '20200201T000000.123456789-1130',
  '2020-02-01t22+01:00[Europe/Oslo]',
])('the submission time %s matches the time in its result, and purge can read it', (text) => {
  const { commit } = provenance;
  const csv = `lab,owner,repository,commit,submittedAt,timeSource,sequence\nlab3,group-1,r,${commit},${text},push,1\n`;
  const errors: string[] = [];
  const table = readTable(Buffer.from(csv), 'submissions.csv', errors);
  const known = { course: course2020, students: new Map() };
  const [row] = readSubmissions(table, known, errors);
  const submitted = { ...provenance, submittedAt: row?.submittedAt };
  const made = officialResult(lab, overlay, report([outcome('highest-leads')]), submitted, terms);
  writeFileSync(join(folder, 'submissions.csv'), csv);
  expect(planPurge(folder, '9999-12-31', course2020).paths).toContain('submissions.csv');
  writeResult(join(folder, 'results'), made);
  const found = readResults(folder, ['lab3'], errors);
  expect(errors).toEqual([]);
  expect(found.map((one) => isResultOfRow(row!, one))).toEqual([true]);
});
