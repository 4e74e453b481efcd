/** The one measure of how well a report finds a mistake: its changed line is on the first screen of `--check`. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { type SourceFile, toolRoot } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { withScratch } from '../../files/scratch.ts';
import { writeTree } from '../../files/write.ts';
import { UsageError } from '../../usage-error.ts';
import { readBase } from '../lab/designs.ts';
import { type Mutant, mutated } from '../lab/mutants.ts';

const SCREEN_LINES = 40;
/** A screen with more code than this could show the faulty line by chance. */
const MAX_CODE_LINES = 20;
/** Reports shorten long lines, so only their start is compared. */
const COMPARED_CHARACTERS = 25;
/** Unlike the programs in grader/bin, this keeps the course of the environment in another working directory. */
const RUN_CLI =
  'const [, start, ...args] = process.argv; const cli = await (await import(start)).loadCli(); process.exitCode = await cli.runCli(args);';

/** A mistake in one file of the reference solution, or of the variant `base`. */
export interface Fault extends Pick<Mutant, 'name' | 'file' | 'edits' | 'source'> {
  readonly base?: string | undefined;
  /** The faulty lines after the edits. By default, those that differ. */
  readonly lines?: readonly number[];
}

/** Runs the students' command in a fresh folder, so that it sees no saved failures. */
export async function firstScreen(
  lab: Lab,
  fault: Fault,
): Promise<{ readonly screen: string; readonly isShown: boolean }> {
  const base = readBase(lab, fault);
  const files = mutated(base, fault);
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
    ];
    return execa(process.execPath, args, { cwd, reject: false, env: { NO_COLOR: '1' } });
  });
  if (stdout === '' || (exitCode !== 0 && exitCode !== 1))
    throw new UsageError(`Can't measure ${fault.name}, because --check gave no verdict:\n${stdout}${stderr}`);
  const screen = stdout.split('\n').slice(0, SCREEN_LINES).join('\n');
  const [before = '', after = ''] = [base, files].map(
    (all) => all.find(({ path }) => path === fault.file)?.text,
  );
  return {
    screen,
    isShown: showsFault(
      screen,
      { file: fault.file, lines: fault.lines ?? changedLines(before, after) },
      files,
    ),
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

/** Whether the first screen names the file, and quotes a faulty line with its number. */
export function showsFault(
  report: string,
  { file, lines }: { readonly file: string; readonly lines: readonly number[] },
  files: readonly SourceFile[],
): boolean {
  const screen = report.split('\n').slice(0, SCREEN_LINES).join('\n');
  const quotes = [...screen.matchAll(/\b(\d+) │ *(.*)/g)];
  if (!screen.includes(file) || quotes.length > MAX_CODE_LINES) return false;
  const source = files.find(({ path }) => path === file)?.text.split('\n');
  return lines.some((line) => {
    const start = source?.[line - 1]?.trim().slice(0, COMPARED_CHARACTERS);
    if (start === undefined) return false;
    return quotes.some(([, number, code]) => Number(number) === line && code?.startsWith(start));
  });
}
