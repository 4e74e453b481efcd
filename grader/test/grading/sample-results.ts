import { join } from 'node:path';
import { type Lab, readLab } from '../../src/course/catalogue.ts';
import { writeJson } from '../../src/files/json.ts';
import type { ReportedOutcome } from '../../src/judging/result/judging-records.ts';
import type { Result } from '../../src/judging/result/schema.ts';
import type { Overlay } from '../../src/submissions/overlay.ts';
import type { JudgeReport } from '../../src/term/grading/judge-in-sandbox.ts';
import { officialResult, type Provenance, type Terms } from '../../src/term/grading/official-result.ts';
import { pathOf } from '../../src/term/grading/result-path.ts';

const lab3 = readLab(3);
const CHECKS = ['highest-leads', 'leader-always-right'];

/** Lab 3 with two checks of 2 points each. The second one is hidden. */
export const lab: Lab = {
  ...lab3,
  expected: lab3.expected.filter(({ id }) => CHECKS.includes(id)).map((check) => ({ ...check, points: 2 })),
};

export const SECRET = 1_234_567_891;

export const terms: Terms = {
  sandbox: 'bubblewrap',
  seeds: [lab.manifest.seed, SECRET],
  toolHash: 'tool',
  passAbove: 60,
  unofficial: [],
};

export const overlay: Overlay = {
  prefix: 'skeletons/lab3-failure-detector/',
  files: [{ path: 'a.ts', text: 'export {};\n' }],
  hash: 'f'.repeat(64),
  outside: [],
  versions: [],
  flags: [],
};

export const provenance: Provenance = {
  owner: 'group-1',
  folder: '/somewhere/repo',
  commit: 'a'.repeat(40),
  submittedAt: '2026-02-01T10:00:00Z',
  timeSource: 'push',
};

export function outcome(id: string, more: Partial<ReportedOutcome> = {}): ReportedOutcome {
  return { id, verdict: 'pass', runs: 1, ms: 5, output: '', ...more };
}

export function report(outcomes: readonly ReportedOutcome[], more: Partial<JudgeReport> = {}): JudgeReport {
  return {
    problems: [],
    outcomes,
    declared: lab.expected.map(({ id }) => id),
    starts: 2,
    ...more,
  };
}

type Grading = NonNullable<Result['grading']>;
export type OfficialResult = Result & { readonly grading: Grading };

export function result(
  outcomes: readonly ReportedOutcome[],
  more: Partial<JudgeReport> = {},
): OfficialResult {
  const { grading, ...rest } = officialResult(lab, overlay, report(outcomes, more), provenance, terms);
  if (grading === undefined) throw new Error('An official result has no grading');
  return { ...rest, grading };
}

/** Writes a complete result over any other, and returns its path. */
export function writeResult(folder: string, result: Result): string {
  const path = join(folder, pathOf(result));
  writeJson(path, result);
  return path;
}

/** The same result with other grading data. */
export function withGrading(
  result: OfficialResult,
  { hashes, ...change }: Partial<Omit<Grading, 'hashes'>> & { readonly hashes?: Partial<Grading['hashes']> },
): OfficialResult {
  const { grading } = result;
  return { ...result, grading: { ...grading, ...change, hashes: { ...grading.hashes, ...hashes } } };
}
