import { readdirSync } from 'node:fs';
import { readOriginals, withOriginals } from 'harness/runtime';
import { expect, it } from 'vitest';
import { variantNames } from '../../../src/authoring/lab/private-part.ts';
import { readPrivateCode, readVariant } from '../../../src/authoring/lab/sources.ts';
import { labNumbers, privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { findTypeErrors } from '../../../src/judging/load/type-errors.ts';

it.each([2, 4, 5, 6, 7])('the variants of Lab %i have the original given files, each once', (number) => {
  const lab = readLab(number);
  const originals = readOriginals(lab.manifest).sort((a, b) => (a.path < b.path ? -1 : 1));
  expect(variantNames(lab)).not.toEqual([]);
  for (const name of variantNames(lab))
    expect(readVariant(lab, name).filter(({ path }) => lab.manifest.given.includes(path))).toEqual(originals);
});

// They lack the given files, so `npm run check:types` leaves them out.
it.each(labNumbers())('the other solutions of Lab %i have no type errors', async (number) => {
  const lab = readLab(number);
  const folders = readdirSync(privateFolder(lab), { recursive: true }).filter((path) =>
    /^(variants|alternatives).[\w-]+$/.test(path),
  );
  expect(folders.length).toBeGreaterThanOrEqual(2);
  const files = folders.flatMap((folder) =>
    withOriginals(readPrivateCode(lab, folder), lab.manifest).map(({ path, text }) => ({
      path: `${folder}/${path}`,
      text,
    })),
  );
  expect(await findTypeErrors(files, { node: lab.manifest.processes !== undefined })).toEqual([]);
});
