import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { withOriginals } from 'harness/runtime';
import * as z from 'zod';
import { Mutant } from '../../src/authoring/lab/mutants.ts';
import { type Lab, privateFolder } from '../../src/course/catalogue.ts';
import { readJson } from '../../src/files/json.ts';
import type { Fault } from './reports.ts';

/** A student's mistake in one place of the variant or alternative `base`. */
const Mistake = Mutant.pick({ name: true, file: true, edits: true }).extend({
  base: z.string(),
  /** A slip is a habit from another language. A removal destroys state that is needed later. An omission is a missing statement. */
  kind: z.enum(['slip', 'logic', 'removal', 'omission']),
  /** The faulty lines after the edits. For a forgotten statement: the two next to the gap. */
  lines: z.array(z.number().int().positive()).min(1),
  /** The public fix commit from which it was re-created. Reports aren't tuned for these mistakes. */
  reported: z.url().optional(),
});
export type Mistake = z.infer<typeof Mistake>;

export function readMistakes(lab: Lab): readonly Mistake[] {
  const path = join(privateFolder(lab), 'test/mistakes.json');
  return existsSync(path) ? readJson(path, z.array(Mistake)) : [];
}

/** Their bases are untidy on purpose, so they are kept as `.txt`, which the formatter and the linter skip. */
export function readHeldOutMistakes(
  lab: Lab,
  file: 'mistakes.json' | 'unseen.json' = 'mistakes.json',
): readonly (Fault & Mistake)[] {
  const folder = join(privateFolder(lab), 'test/held-out');
  if (!existsSync(join(folder, file))) return [];
  return readJson(join(folder, file), z.array(Mistake)).map((mistake) => {
    const base = join(folder, mistake.base);
    const files = readdirSync(base).map((name) => ({
      path: basename(name, '.txt'),
      text: readFileSync(join(base, name), 'utf8'),
    }));
    return { ...mistake, baseFiles: withOriginals(files, lab.manifest) };
  });
}

export function readAllMistakes(lab: Lab): readonly (Fault & Mistake)[] {
  return [...readMistakes(lab), ...readHeldOutMistakes(lab), ...readHeldOutMistakes(lab, 'unseen.json')];
}

/** The test of a name against `--only`, which has one or several texts. */
export function selectedBy(only: string): (mistake: Pick<Fault, 'name'>) => boolean {
  const texts = only.split(',').flatMap((word) => word.trim() || []);
  return ({ name }) => texts.length === 0 || texts.some((text) => name.includes(text));
}

export const NONE_SELECTED =
  'No mistake is selected. Compare --lab and --only with solutions-private/**/mistakes.json.';
