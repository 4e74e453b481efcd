/** Which check shows each seeded bug. A quick audit tries that one first, so a wrong or missing entry only costs time. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { type Lab, privateFolder } from '../../../course/catalogue.ts';
import { formatJson, readJson, writeJson } from '../../../files/json.ts';
import { type Implementation, implementations } from './implementations.ts';

/** Check ids, by `keyOf` the bug. */
const Remembered = z.record(z.string(), z.string());
export type Remembered = z.infer<typeof Remembered>;

export function rememberedFile(lab: Lab): string {
  return join(privateFolder(lab), 'shown-by.json');
}

export function keyOf({ kind, name }: Implementation): string {
  return `${kind}/${name}`;
}

export function readRemembered(lab: Lab): Remembered {
  const file = rememberedFile(lab);
  const advice = 'Delete the file: `audit --quick` writes it again.';
  return existsSync(file) ? readJson(file, Remembered, { advice }) : {};
}

/** Saves the checks that settled these bugs, and forgets bugs that were deleted. Returns whether anything changed. */
export function remember(
  lab: Lab,
  audited: readonly (Implementation & { readonly settledBy?: string | undefined })[],
): boolean {
  const before = readRemembered(lab);
  const found = new Map(audited.map((one) => [keyOf(one), one.settledBy]));
  const entries = implementations(lab)
    .map(keyOf)
    .sort()
    .map((key) => [key, found.has(key) ? found.get(key) : before[key]]);
  const after = Object.fromEntries(entries);
  if (formatJson(after) === formatJson(before)) return false;
  writeJson(rememberedFile(lab), after);
  return true;
}
