import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import * as z from 'zod';
import { readBase } from '../../src/authoring/lab/designs.ts';
import { Mutant, mutated } from '../../src/authoring/lab/mutants.ts';
import { type Lab, privateFolder } from '../../src/course/catalogue.ts';
import { readJson } from '../../src/files/json.ts';

const SCREEN_LINES = 40;
/** A screen with more code than this could show the faulty line by chance. */
const MAX_CODE_LINES = 20;
/** Reports shorten long lines, so only their start is compared. */
const COMPARED_CHARACTERS = 25;

/** A student's mistake in one place of the variant `base`. */
const Mistake = Mutant.pick({ name: true, file: true, edits: true }).extend({
  base: z.string(),
  /** A slip is a habit from another language. */
  kind: z.enum(['slip', 'logic']),
  /** The faulty lines after the edits. For a forgotten statement: the two next to the gap. */
  lines: z.array(z.number().int().positive()).min(1),
});
export type Mistake = z.infer<typeof Mistake>;

export function readMistakes(lab: Lab): readonly Mistake[] {
  const path = join(privateFolder(lab), 'mistakes.json');
  return existsSync(path) ? readJson(path, z.array(Mistake)) : [];
}

export function filesOfMistake(lab: Lab, mistake: Mistake): readonly SourceFile[] {
  return mutated(readBase(lab, mistake), mistake);
}

export function firstScreen(report: string): string {
  return report.split('\n').slice(0, SCREEN_LINES).join('\n');
}

/** Whether the first screen names the file, and quotes a faulty line with its number. */
export function showsFault(
  report: string,
  { file, lines }: Pick<Mistake, 'file' | 'lines'>,
  files: readonly SourceFile[],
): boolean {
  const screen = firstScreen(report);
  const quotes = [...screen.matchAll(/\b(\d+) │ *(.*)/g)];
  if (!screen.includes(file) || quotes.length > MAX_CODE_LINES) return false;
  const source = files.find(({ path }) => path === file)?.text.split('\n');
  return lines.some((line) => {
    const start = source?.[line - 1]?.trim().slice(0, COMPARED_CHARACTERS);
    if (start === undefined) return false;
    return quotes.some(([, number, code]) => Number(number) === line && code?.startsWith(start));
  });
}
