import { readOriginals } from 'harness/runtime';
import { expect, it } from 'vitest';
import { variantNames } from '../../src/authoring/private-part.ts';
import { readVariant } from '../../src/authoring/sources.ts';
import { readLab } from '../../src/course/catalogue.ts';

it.each([2, 4, 5, 6])('the variants of Lab %i have the original given files, each once', (number) => {
  const lab = readLab(number);
  const originals = readOriginals(lab.manifest).sort((a, b) => (a.path < b.path ? -1 : 1));
  expect(variantNames(lab)).not.toEqual([]);
  for (const name of variantNames(lab))
    expect(readVariant(lab, name).filter(({ path }) => lab.manifest.given.includes(path))).toEqual(originals);
});
