/** Finds the hints of a stage in its handout: the folded `<details>` in the section whose heading ends with the stage's title. */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { labFolders } from './built-labs.ts';

/** The place of the first hint. */
export function hintsOfStage(
  lab: string,
  title: string,
): { readonly path: string; readonly line: number } | undefined {
  const folder = labFolders().find((name) => name.startsWith(`${lab}-`));
  const handout = folder && join(courseRoot(), 'labs', folder, 'README.md');
  if (handout === undefined || !existsSync(handout)) return undefined;
  const line = firstHintIn(readFileSync(handout, 'utf8'), title);
  return line === undefined ? undefined : { path: relative('', handout), line };
}

function firstHintIn(handout: string, title: string): number | undefined {
  let isInStage = false;
  for (const [i, line] of handout.split('\n').entries()) {
    if (line.startsWith('## ')) isInStage = line.trimEnd().endsWith(` ${title}`);
    if (isInStage && line.startsWith('<details>')) return i + 1;
  }
  return undefined;
}
