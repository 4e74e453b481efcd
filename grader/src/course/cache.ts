/** Results that are slow to compute, in `.lab/built/` of the course. Only the owner can read them, since some have hidden checks. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { writeFile } from '../files/write.ts';

/** By path, for a course that can't be written to. */
const unsaved = new Map<string, string>();

/** The value that was saved with this key. A missing or damaged file has none. */
export function readCached<T>(name: string, key: string): T | undefined {
  const path = pathOf(`${name}.json`);
  try {
    const saved = JSON.parse(unsaved.get(path) ?? readFileSync(path, 'utf8'));
    return saved.key === key ? saved.value : undefined;
  } catch {
    return undefined;
  }
}

/** Key and value are replaced in one step, so concurrent commands need no lock. */
export function writeCached(name: string, key: string, value: unknown): void {
  const path = pathOf(`${name}.json`);
  const text = JSON.stringify({ key, value });
  // `learn` takes its labs from the tool itself, and an installed package must stay as npm wrote it.
  if (courseRoot().split(sep).includes('node_modules')) {
    unsaved.set(path, text);
    return;
  }
  try {
    if (!existsSync(pathOf('.gitignore'))) writeFile(pathOf('.gitignore'), '*\n');
    writeFile(path, text);
    unsaved.delete(path);
  } catch {
    unsaved.set(path, text);
  }
}

/** Deletes the other folders beside this one. */
export function keepOnlyCached(folder: string): void {
  const parent = dirname(pathOf(folder));
  try {
    for (const name of readdirSync(parent))
      if (name !== basename(folder)) rmSync(join(parent, name), { recursive: true, force: true });
  } catch {
    // There are none yet, or the course can't be written to.
  }
}

function pathOf(name: string): string {
  return join(courseRoot(), '.lab', 'built', name);
}
