import type { SourceFile } from 'harness/runtime';
import { formatCsv } from '../../src/files/csv.ts';
import { sha256 } from '../../src/files/hash.ts';
import { formatJson } from '../../src/files/json.ts';
import { folderKey } from '../../src/term/gradebook/gradebook.ts';
import { type SyntheticSubmission, syntheticResult } from './results.ts';

const HOUR_MS = 3_600_000;
const UPLOADED_AT = '2020-01-20T12:00:00Z';
/** Runs that make no progress and can't be shrunk. */
const LONG_TRACE_STEPS = 800;
const LONGEST_TRACE_STEPS = 8_000;

const LABS = ['01-23', '01-30', '02-20', '03-19', '04-16'].map((day, index) => ({
  id: `lab${index + 1}`,
  title: `Topic ${index + 1}`,
  hours: [20, 20],
  deadline: `2020-${day}T23:59`,
  ...(index < 2
    ? { work: 'individual', grading: 'pass-fail' }
    : { work: 'group', grading: 'points', weight: index * 10 }),
}));

const COURSE = {
  title: 'Benchmark',
  textbook: 'None',
  timeZone: 'Europe/Oslo',
  passAbove: 60,
  labs: LABS,
  lastDay: '2020-04-22T23:59',
  oralExam: '2020-04-23',
  slipDays: { free: 5, pointsPerExtraDay: 5, mode: 'lab-grade', graceMinutes: 0 },
  finalGrade: { labs: 30, project: 10, exam: 60 },
};

/**
 * The paths and texts of a private folder at the end of a term. Students `student0`, `student1`, … work in the pairs `group0`,
 * `group1`, …, and there are about six results per student. The same number of students gives the same files.
 */
export function* syntheticTerm(studentCount: number): Generator<readonly [string, string]> {
  const logins = loginsOf(studentCount);
  const groupOf = (index: number): string => `group${Math.floor(index / 2)}`;
  const groups = [...new Set(logins.map((_, index) => groupOf(index)))];
  const oneIn = (count: number): string[] => logins.filter((_, index) => index % count === count - 1);
  const submissions = LABS.flatMap((lab) =>
    (lab.work === 'group' ? groups : logins).flatMap((owner, index) => submissionsOf(lab, owner, index)),
  );
  yield ['course.json', formatJson(COURSE)];
  yield rosterOf(logins);
  yield table(
    'groups.csv',
    'lab,group,login',
    LABS.flatMap(({ id, work }) =>
      work === 'group' ? logins.map((login, i) => [id, groupOf(i), login]) : [],
    ),
  );
  yield table(
    'marks.csv',
    'login,project,exam',
    logins.map((login, i) => [login, 55 + (i % 45), 50 + (i % 49)]),
  );
  yield table(
    'extensions.csv',
    'lab,login,until,reason',
    oneIn(25).map((login) => ['lab3', login, '2020-02-23T23:59', 'ill']),
  );
  yield table(
    'exemptions.csv',
    'lab,login,reason',
    oneIn(70).map((login) => ['lab4', login, 'passed last year']),
  );
  yield table(
    'adjustments.csv',
    'id,login,lab,kind,value,reason,by,at',
    oneIn(10).map((login, i) => [`a${i + 1}`, login, 'lab4', 'points', 2.5, 'regrade', 'TA', '2020-04-01']),
  );
  yield table(
    'submissions.csv',
    'lab,owner,repository,commit,submittedAt,timeSource,sequence',
    submissions.map(({ lab, owner, commit, submittedAt }) => [
      lab,
      owner,
      owner,
      commit,
      submittedAt,
      'push',
      0,
    ]),
  );
  for (const one of submissions)
    yield [`results/${one.lab}/${one.owner}/${one.commit}.json`, formatJson(syntheticResult(one))];
}

/** A term with one lab, for which each student has uploaded files. It has no results yet. */
export function* uploadTerm(
  lab: string,
  studentCount: number,
  filesOf: (index: number) => readonly SourceFile[],
): Generator<readonly [string, string]> {
  const logins = loginsOf(studentCount);
  const labs = LABS.filter(({ id }) => id === lab).map((one) => ({ ...one, work: 'individual' }));
  yield ['course.json', formatJson({ ...COURSE, labs })];
  yield rosterOf(logins);
  yield table(
    'submissions.csv',
    'lab,owner,repository,commit,submittedAt,timeSource,sequence',
    logins.map((login) => [lab, login, uploadOf(lab, login), '', UPLOADED_AT, 'staff', 0]),
  );
  for (const [index, login] of logins.entries())
    for (const { path, text } of filesOf(index)) yield [`${uploadOf(lab, login)}/${path}`, text];
}

export function uploadedResult(
  lab: string,
  owner: string,
  failures: Pick<SyntheticSubmission, 'failed' | 'stepCount' | 'lacksLinks'>,
): [string, string] {
  const folder = uploadOf(lab, owner);
  const result = syntheticResult({
    lab,
    owner,
    commit: owner,
    folder,
    submittedAt: UPLOADED_AT,
    ...failures,
  });
  return [`results/${lab}/${owner}/${folderKey(folder)}.json`, formatJson(result)];
}

/** A term whose only result has one trace. */
export function* longTraceTerm(stepCount: number, hasLinks: boolean): Generator<readonly [string, string]> {
  yield* uploadTerm('lab5', 1, () => []);
  yield uploadedResult('lab5', 'student0', { failed: [0], stepCount, lacksLinks: !hasLinks });
}

export function canvasExport(studentCount: number): [string, string] {
  return table('export.csv', 'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (1)', [
    ['Points Possible', '', '', '', '', 100],
    ...loginsOf(studentCount).map((login, i) => [`Student ${i}`, i + 1, 100_000 + i, login, 'A', '']),
  ]);
}

export function loginsOf(studentCount: number): string[] {
  return Array.from({ length: studentCount }, (_, index) => `student${index}`);
}

export function uploadOf(lab: string, login: string): string {
  return `uploads/${lab}/${login}/${sha256(login).slice(0, 12)}`;
}

function rosterOf(logins: readonly string[]): [string, string] {
  return table(
    'roster.csv',
    'name,studentId,login,email',
    logins.map((login, i) => [`Student ${i}`, 100_000 + i, login, `${login}@example.org`]),
  );
}

function table(name: string, header: string, rows: readonly (string | number)[][]): [string, string] {
  return [name, formatCsv([header.split(','), ...rows.map((cells) => cells.map(String))])];
}

/**
 * One or two submissions. Half of them fail checks, and some are late. In Lab 5, one group in 25 has a long trace, and one in 100 has
 * one of ten times that length. Only that of `group50` lacks links.
 */
function submissionsOf(lab: (typeof LABS)[number], owner: string, index: number): SyntheticSubmission[] {
  return (index % 10 < 7 ? [0, 1] : [1]).map((version) => {
    const commit = sha256(`${lab.id} ${owner} ${version}`).slice(0, 40);
    const draw = (what: string, count: number): number =>
      Number.parseInt(sha256(commit + what).slice(0, 8), 16) % count;
    const isLong = lab.id === 'lab5' && version === 1 && index % 25 === 0 && index > 0;
    const longSteps = index % 100 === 50 ? LONGEST_TRACE_STEPS : LONG_TRACE_STEPS;
    const failedCount = isLong || draw('fails', 2) === 0 ? 1 + draw('count', 5) : 0;
    const earliest = Date.parse(`${lab.deadline}Z`) - (version === 0 ? 300 : 120) * HOUR_MS;
    return {
      lab: lab.id,
      owner,
      commit,
      submittedAt: new Date(earliest + draw('second', 160 * 3600) * 1000).toISOString().replace('.000', ''),
      failed: Array.from({ length: failedCount }, (_, i) => draw('first', 20) + i),
      stepCount: isLong ? longSteps : lab.work === 'group' ? 10 + draw('steps', 50) : 0,
      lacksLinks: isLong && index === 50,
    };
  });
}
