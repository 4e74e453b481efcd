/** The one measure of how well a report finds a mistake: one of the first lines of code that `--check` shows is near the fault. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { OWN_CODE_VARIABLE, type SourceFile, toolRoot, withOriginals } from 'harness/runtime';
import { readBase } from '../../src/authoring/lab/designs.ts';
import { type Mutant, mutated } from '../../src/authoring/lab/mutants.ts';
import { readPrivateCode } from '../../src/authoring/lab/sources.ts';
import { type Lab, privateFolder } from '../../src/course/catalogue.ts';
import { withScratch } from '../../src/files/scratch.ts';
import { writeTree } from '../../src/files/write.ts';
import { UsageError } from '../../src/usage-error.ts';

const MAX_LINES_OF_CODE = 8;
/** In lines from the fault: for a line that shows it, and for a mark that is right. */
const MAX_DISTANCE = { shown: 2, mark: 4 };
/** Reports shorten long lines, so only their start is compared. */
const COMPARED_CHARACTERS = 20;
/** Unlike the programs in grader/bin, this keeps the course of the environment in another working directory. */
const RUN_CLI =
  'const [, start, ...args] = process.argv; const cli = await (await import(start)).loadCli(); process.exitCode = await cli.runCli(args);';

/** A mistake in one file of the reference solution, or of the variant or alternative `base`. */
export interface Fault extends Pick<Mutant, 'name' | 'file' | 'edits' | 'source'> {
  readonly base?: string | undefined;
  /** The code of a base that is neither a variant nor an alternative. */
  readonly baseFiles?: readonly SourceFile[];
  /** The faulty lines after the edits. By default, those that differ. */
  readonly lines?: readonly number[];
}

/** How well the reports of some faults find them. */
export interface MarkCounts {
  readonly reportCount: number;
  /** The reports that show the fault. */
  readonly shownCount: number;
  readonly markCount: number;
  readonly rightMarkCount: number;
}

/** A report of `--check`. */
export interface MarkedReport {
  readonly name: string;
  readonly text: string;
  readonly isShown: boolean;
  /** For each marked line, in order: whether it is right. */
  readonly marks: readonly boolean[];
}

/** Checks each fault, and prints a line for it and then the rates. */
export async function measureMarks(
  lab: Lab,
  faults: readonly Fault[],
  onReport: (report: MarkedReport) => void = () => {},
): Promise<MarkCounts> {
  const reports: MarkedReport[] = [];
  for (const fault of faults) {
    const report = await reportOf(lab, fault);
    const marks = report.marks.map((isRight) => (isRight ? 'right' : 'wrong')).join(' ') || 'none';
    console.log(
      `  ${report.name}: ${lineCountOf(report)} lines, fault ${report.isShown ? '' : 'not '}shown, marks: ${marks}`,
    );
    onReport(report);
    reports.push(report);
  }
  const counts = countMarks(reports);
  const { reportCount, shownCount, markCount, rightMarkCount } = counts;
  console.log(
    `${lab.manifest.id}: ${shownCount} of ${reportCount} reports show the fault; ${rightMarkCount} of ${markCount} marks are right`,
  );
  return counts;
}

export function countMarks(reports: readonly MarkedReport[]): MarkCounts {
  const marks = reports.flatMap((report) => report.marks);
  return {
    reportCount: reports.length,
    shownCount: reports.filter(({ isShown }) => isShown).length,
    markCount: marks.length,
    rightMarkCount: marks.filter(Boolean).length,
  };
}

function lineCountOf({ text }: MarkedReport): number {
  return text.split('\n').length;
}

/** An alternative, unlike a variant, need not solve the optional parts. */
export function baseOf(lab: Lab, fault: Fault): readonly SourceFile[] {
  const { base = '', baseFiles } = fault;
  if (baseFiles !== undefined) return baseFiles;
  return base !== '' && existsSync(join(privateFolder(lab), 'alternatives', base))
    ? withOriginals(readPrivateCode(lab, 'alternatives', base), lab.manifest)
    : readBase(lab, fault);
}

/** Runs the students' command in a fresh folder, so that it sees no saved failures, and returns its output. `inspect` sees what it left there. */
export async function checkAfresh(
  lab: Lab,
  { name, files }: { readonly name: string; readonly files: readonly SourceFile[] },
  options: readonly string[],
  inspect?: (folder: string) => void,
): Promise<string> {
  const { exitCode, stdout, stderr } = await withScratch('lines', async (cwd) => {
    writeTree(
      join(cwd, 'impl'),
      files.map(({ path, text }) => [path, text]),
    );
    const start = pathToFileURL(join(toolRoot(), 'grader', 'bin', 'start.mjs'));
    const args = [
      '--input-type=module',
      '--eval',
      RUN_CLI,
      '--',
      start.href,
      lab.manifest.id,
      '--check',
      '--impl',
      'impl',
      ...options,
    ];
    const ended = await execa(process.execPath, args, {
      cwd,
      reject: false,
      env: { NO_COLOR: '1', [OWN_CODE_VARIABLE]: cwd },
    });
    inspect?.(cwd);
    return ended;
  });
  if (stdout === '' || (exitCode !== 0 && exitCode !== 1))
    throw new UsageError(`Can't measure ${name}, because --check gave no verdict:\n${stdout}${stderr}`);
  return stdout;
}

export async function reportOf(
  lab: Lab,
  fault: Fault,
  inspect?: (folder: string) => void,
): Promise<MarkedReport> {
  const base = baseOf(lab, fault);
  const files = mutated(base, fault);
  const stdout = await checkAfresh(lab, { name: fault.name, files }, [], inspect);
  const [before = '', after = ''] = [base, files].map(
    (all) => all.find(({ path }) => path === fault.file)?.text,
  );
  return {
    name: fault.name,
    text: stdout,
    ...judgeReport(stdout, after, fault.lines ?? changedLines(before, after)),
  };
}

/** The lines from the first difference to the last. For a removed statement: the two next to the gap. */
export function changedLines(before: string, after: string): number[] {
  const [old, now] = [before.split('\n'), after.split('\n')];
  const first = now.findIndex((line, i) => line !== old[i]);
  const last = now.findLastIndex((line, i) => i >= first && line !== old[i + old.length - now.length]);
  const isGap = now.slice(first, last + 1).every((line) => line.trim() === '');
  return isGap
    ? [first, Math.max(first, last + 1) + 1]
    : Array.from({ length: last + 1 - first }, (_, i) => first + 1 + i);
}

/** Judges the lines of code in a report, such as `replica.ts:48 │ code` and `▸ 48 │ code`. They must quote `source`. */
export function judgeReport(
  report: string,
  source: string,
  faultyLines: readonly number[],
): Pick<MarkedReport, 'isShown' | 'marks'> {
  const lines = source.split('\n');
  const quoted = [...report.matchAll(/(▸?) *(?:\S+:)?(\d+) │ *(.*)/g)].map(([, mark, number, code = '']) => {
    const [start = ''] = code.slice(0, COMPARED_CHARACTERS).split(/ {2}| ?…/);
    const own = lines[Number(number) - 1]?.trim().slice(0, start.length) ?? '';
    const distance = Math.min(...faultyLines.map((line) => Math.abs(line - Number(number))));
    return {
      isMark: mark !== '',
      distance: own !== '' && start.startsWith(own) ? distance : Number.POSITIVE_INFINITY,
    };
  });
  return {
    isShown: quoted.slice(0, MAX_LINES_OF_CODE).some(({ distance }) => distance <= MAX_DISTANCE.shown),
    marks: quoted.filter(({ isMark }) => isMark).map(({ distance }) => distance <= MAX_DISTANCE.mark),
  };
}
