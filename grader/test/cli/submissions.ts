import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { Result } from '../../src/judging/result/schema.ts';
import { runCommand } from '../run-command.ts';

export function solutionOf(lab: number): string {
  return join(privateFolder(readLab(lab)), 'solution');
}

/** Copies the solution of a lab to a new folder in `scratch`. */
export function copySolution(scratch: string, lab: number): string {
  const folder = mkdtempSync(join(scratch, 'submission-'));
  cpSync(solutionOf(lab), folder, { recursive: true });
  return folder;
}

/** Replaces text in a file, which must contain it. */
export function replaceIn(folder: string, file: string, from: string, to: string): void {
  const path = join(folder, file);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(from);
  writeFileSync(
    path,
    text.replaceAll(from, () => to),
  );
}

/** Runs a command that judges a submission. `checks` are those that it chose. */
export async function runForResult(cwd: string, ...args: string[]) {
  const { stdout, stderr, exitCode } = await runCommand(cwd, ...args, '--json');
  expect(stderr).toBe('');
  const result = Result.parse(JSON.parse(stdout));
  return { result, checks: result.checks.filter(({ verdict }) => verdict !== 'not-run'), exitCode };
}
