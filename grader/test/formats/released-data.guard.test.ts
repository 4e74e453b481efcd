import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundleForModes } from 'harness/runtime';
import { assert, beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { modeOf } from '../../src/course/mode-of.ts';
import { listFiles } from '../../src/files/list.ts';
import { verdictOn } from '../../src/judging/judge/extra-runs.ts';
import { createJob, supervision } from '../../src/judging/judge/job.ts';
import { type SavedFailure, versionOfChecks } from '../../src/judging/result/failure-record.ts';
import { readFailure } from '../../src/judging/result/saved-failures.ts';
import { StoredResult } from '../../src/judging/result/schema.ts';
import { readStudentFiles } from '../../src/submissions/student-files.ts';
import { readDraft } from '../../src/term/exam/room/drafts.ts';
import { agendaOf, examineeOf } from '../../src/term/exam/room/queue.ts';
import { readPacket, startsAlike } from '../../src/term/exam/saved-packet.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { readOriginal } from '../../src/term/gradebook/facts/results/originals.ts';
import {
  loadResult,
  readResultFile,
  resultFilesIn,
} from '../../src/term/gradebook/facts/results/result-file.ts';
import { readComparison } from '../../src/term/gradebook/facts/results/saved-pairs.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { readSecrets } from '../../src/term/gradebook/facts/store/seeds.ts';
import { solutionOf } from '../cli/submissions.ts';
import { runCommand } from '../run-command.ts';
import { lostFields, unpack } from './releases.ts';

const text = (...path: string[]) => readFileSync(join(...path), 'utf8');
const json = (...path: string[]) => JSON.parse(text(...path));

async function run(term: string, ...args: string[]) {
  const { exitCode, stderr } = await runCommand(term, ...args, '--private', term);
  expect(exitCode, stderr).toBe(0);
}

/** The grades in the report.json of a folder, and whether anything blocks them. */
function gradesIn(folder: string) {
  const students: (Record<string, unknown> & { labs: (Record<string, unknown> & { open: unknown[] })[] })[] =
    json(folder, 'report.json').students;
  return students.map(({ login, labGrade, extraDays, final, labs }) => ({
    login,
    labGrade,
    extraDays,
    final,
    labs: labs.map(({ score, daysLate, passed, commit, adjustments, released, open }) => ({
      score,
      daysLate,
      passed,
      commit,
      adjustments,
      isReleased: Boolean(released),
      isBlocked: open.length > 0,
    })),
  }));
}

/** Adds `step` to the count of each value, whatever its name. Changes of the network were sentences in version 1. */
function countValues(data: unknown, step: number, counts: Map<unknown, number>) {
  if (typeof data !== 'object' || data === null) counts.set(data, (counts.get(data) ?? 0) + step);
  else if ('type' in data && data.type === 'network') countValues('network', step, counts);
  else for (const one of Object.values(data)) countValues(one, step, counts);
}

function lostValues(before: unknown, after: unknown) {
  const counts = new Map<unknown, number>();
  countValues(before, 1, counts);
  countValues(after, -1, counts);
  return [...counts].filter(([, count]) => count > 0);
}

/** Repeats only the saved run. `--replay` also tries other seeds, which could hide that the saved run was lost. */
async function outcomeOf(saved: SavedFailure, number: number, folder: string) {
  const lab = readLab(number);
  const mode = modeOf(lab, saved.check);
  const bundles = await bundleForModes(readStudentFiles(folder, lab).files, lab.manifest);
  // Otherwise the whole check would find the bug, even if the saved run was converted wrongly.
  const unchanged = { ...saved, checksVersion: versionOfChecks(lab) };
  return verdictOn(createJob(lab, mode, bundles.get(mode).code, {}), supervision(), unchanged);
}

const EARLY_FAILURES = [
  [3, 'ln-agreement'],
  [4, 'ex-two-proposers'],
];
const LATER_FAILURES = [
  [4, 'pn-races'],
  [6, 'el-reigns'],
];

describe.each([
  { version: 1, resultCount: 8, failures: EARLY_FAILURES, newPassCount: 1 },
  { version: 2, resultCount: 8, failures: EARLY_FAILURES, newPassCount: 1 },
  { version: 3, resultCount: 9, failures: LATER_FAILURES, newPassCount: 2 },
  { version: 4, resultCount: 9, failures: LATER_FAILURES, newPassCount: 0 },
  { version: 5, resultCount: 9, failures: LATER_FAILURES, newPassCount: 0 },
  { version: 6, resultCount: 13, failures: [[4, 'pn-races']], newPassCount: 0 },
  { version: 7, resultCount: 14, failures: [[4, 'pn-races']], newPassCount: 0 },
  { version: 8, resultCount: 14, failures: [[4, 'pn-races']], newPassCount: 0 },
  { version: 9, resultCount: 14, failures: [[4, 'pn-races']], newPassCount: 0 },
  { version: 10, resultCount: 14, failures: [[4, 'pn-races']], newPassCount: 0 },
  { version: 11, resultCount: 14, failures: [[4, 'pn-races']], newPassCount: 0 },
])('the data of version $version', ({ version, resultCount, failures, newPassCount }) => {
  /** The data for the tests that leave it as it is. */
  let unchanged: ReturnType<typeof unpack>;
  beforeAll(() => {
    unchanged = unpack(version);
  });

  it('gives the grades and fields of its reports, from the term and from an archive that stays unchanged', async () => {
    const { home, term } = unpack(version);
    const archive = join(term, 'archive', '2020');
    const contents = () => listFiles(archive).map((path) => [path, text(archive, path)]);
    const archived = contents();
    await run(archive, 'report', '--out', join(home, 'out'));
    // The term of version 4 went on after it was archived.
    expect(gradesIn(join(home, 'out'))).toEqual(gradesIn(version < 4 ? home : join(home, 'archive-report')));
    expect(contents()).toEqual(archived);

    // The labs' checks have changed since, which rightly holds back a lab that records its checks.
    const seen = join(term, 'seen.jsonl');
    if (version >= 6) writeFileSync(seen, text(seen).replace(/^.*"what":"checks".*\n/gm, ''));
    await run(term, 'report');
    const expected = gradesIn(home);
    // Lab 5 was never collected, so it stays open, and only the archive has final grades.
    if (version < 3)
      for (const student of expected) {
        student.final = undefined;
        const lab5 = student.labs[4];
        if (lab5?.passed === false) lab5.passed = undefined;
      }
    expect(gradesIn(join(term, 'report'))).toEqual(expected);

    const [before, after] = [json(home, 'report.json'), json(term, 'report/report.json')];
    // It came from the checkout's course.json, and the term's own file has none.
    delete before.course.$schema;
    // Each result has its `firstViolation` instead.
    for (const lab of before.labs) delete lab.firstWrongSteps;
    // It was a what-if across labs, which no grade depended on.
    for (const student of before.students) delete student.best;
    after.students.push(...json(home, 'out/report.json').students);
    expect(lostFields(before, after)).toEqual([]);
  });

  it('loses no value of a result in an upgrade', async () => {
    const { term } = unpack(version);
    const results = resultFilesIn(join(term, 'results')).map((path) => {
      const { isComplete, digest } = readResultFile(path);
      return { path, before: isComplete ? json(path) : JSON.parse(readOriginal(path, digest).toString()) };
    });
    await run(term, 'upgrade');
    expect(results).toHaveLength(resultCount);
    for (const { path, before } of results)
      expect(lostValues(before, loadResult(path, readResultFile(path))), path).toEqual([]);
  });

  it('gets only the passes, once, when the same oral marks are imported again', async () => {
    const { term } = unpack(version);
    // The header gets the columns of a record.
    const rowsIn = (table: string) => table.slice(table.indexOf('\n'));
    const imported = async () => {
      await run(term, 'oral', 'import', join(term, 'oral', 'marking.csv'));
      return rowsIn(text(term, 'adjustments.csv'));
    };
    const before = rowsIn(text(term, 'adjustments.csv'));
    const after = await imported();
    expect(after.slice(0, before.length)).toBe(before);
    const added = after.slice(before.length).split('\n').filter(Boolean);
    expect(added.map((row) => row.split(',')[3])).toEqual(Array(newPassCount).fill('oral-passed'));
    expect(await imported()).toBe(after);
  });

  it('keeps its seeds, similar pairs and oral packets', () => {
    const { term } = unchanged;
    const { pseudonyms, ...seeds } = json(term, 'seeds.json');
    expect(readSecrets(term)).toEqual({ seeds, pseudonymKey: pseudonyms });
    expect(readComparison(term, 'lab4')?.pairs).toMatchObject([{ page: 'pair-001.html' }]);
    const { result } = readPacket(join(term, 'oral/lab4/south/cyd.json'));
    expect(result?.checks.some(({ failure }) => failure?.replay !== undefined)).toBe(true);
  });

  it('tells the run of an oral question from one with other delays', () => {
    // Questions of version 5 show the whole run.
    const { trace, until = version < 5 ? 0 : Number.POSITIVE_INFINITY } =
      readPacket(join(unchanged.term, 'oral/lab4/south/cyd.json')).questions[1]?.run ?? {};
    assert(trace);
    const delayedFrom = (first: number) => ({
      ...trace,
      steps: trace.steps.map((one) => (one.step < first ? one : { ...one, time: one.time + 1 })),
    });
    expect(startsAlike(trace, until, delayedFrom(until + 1))).toBe(true);
    expect(startsAlike(trace, until, delayedFrom(1))).toBe(false);
  });

  it('is refused with a result of a newer release', async () => {
    const { term } = unpack(version);
    const [path = ''] = resultFilesIn(join(term, 'results'));
    writeFileSync(path, '{"schema":"lab-scores/99"}');
    const { exitCode, stderr } = await runCommand(term, 'report', '--private', term);
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('update the tool')]);
  });

  it.each(failures)('repeats a failure of lab %i, %s, only with the bug', async (lab, check) => {
    const from = join(unchanged.home, 'failures', `lab${lab}-${check}`);
    const saved = readFailure(join(from, 'failure.json'));
    expect(saved.hasOtherDelays ?? false).toBe(version === 1 && lab === 3);
    expect(await outcomeOf(saved, lab, join(from, 'submission'))).toMatchObject({
      failure: { kind: 'property' },
    });
    expect(await outcomeOf(saved, lab, solutionOf(lab))).toMatchObject({ verdict: 'pass' });
  });
});

it.each([
  [1, 3, 'ln-agreement'],
  [2, 4, 'ex-two-proposers'],
  [3, 4, 'pn-races'],
  [5, 6, 'el-reigns'],
  [9, 4, 'pn-races'],
  [10, 4, 'pn-races'],
  [11, 4, 'pn-races'],
])('explains a failure of version %i with --replay: lab %i, %s', async (version, lab, check) => {
  const { home } = unpack(version);
  const from = join(home, 'failures', `lab${lab}-${check}`);
  cpSync(join(from, 'failure.json'), join(home, '.lab', `lab${lab}-${check}.json`));
  const args = ['--replay', check, '--impl', join(from, 'submission'), '--json'];
  const { stdout } = await runCommand(home, `lab${lab}`, ...args);
  const { checks } = StoredResult.parse(JSON.parse(stdout));
  expect(checks.find(({ id }) => id === check)).toMatchObject({ failure: { kind: 'property' } });
});

it('keeps the letters of version 5, and asks for none of its decisions again', async () => {
  const { term } = unpack(5);
  await run(term, 'report');
  expect(json(term, 'report/report.json').students).toMatchObject([
    { login: 'ada', letter: 'C', labPartPassed: true, finalPassed: true },
    ...['bob', 'cyd', 'dan'].map((login) => ({
      login,
      letter: 'F',
      labPartPassed: false,
      finalPassed: false,
    })),
  ]);
  const { students } = termOf(readBook(term, readPolicy(term).course));
  const findings = students.flatMap(({ labs }) => labs).flatMap((one) => one.findings);
  expect(findings.filter(({ category }) => category !== 'note')).toEqual([]);
});

it.each([
  [5, 'cyd'],
  [7, 'jon'],
  [8, 'hal'],
  [9, 'fin'],
  [10, 'bob'],
  [11, 'bob'],
])('continues an exam from a draft of version %i', async (version, login) => {
  const { term: folder } = unpack(version);
  const { schema: _, ...saved } = json(folder, `oral/drafts/${login}/034fc48ba584.json`);
  await run(folder, 'upgrade');
  const term = termOf(readBook(folder, readPolicy(folder).course));
  const entry = term.students.find(({ student }) => student.login === login);
  assert(entry);
  const examinee = examineeOf(term, entry);
  const draft = readDraft({ folder, by: 'TA', examinee });
  expect(draft).toMatchObject(saved);
  const marks = agendaOf(term, examinee).entries.flatMap(({ id }) => draft.answers[id]?.mark ?? []);
  expect(marks.sort()).toEqual(['partly', 'right']);
});

it('shows the recorded run of an oral question whose check is gone', async () => {
  const { term } = unpack(1);
  const { stdout, stderr, exitCode } = await runCommand(
    term,
    ...'oral replay lab4/south/cyd --question 6 --private .'.split(' '),
  );
  expect([exitCode, stderr]).toEqual([0, expect.stringContaining('from the packet')]);
  expect(stdout).toContain('prepare');
});
