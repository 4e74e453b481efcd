import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, withOriginals } from 'harness/runtime';
import { expect, it } from 'vitest';
import { implementations, isCorrect } from '../../../src/authoring/audit/runs/implementations.ts';
import { labNumbers, privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { outlineOf } from '../../../src/judging/explain/with-hints.ts';
import { findHints } from '../../../src/judging/hints/find-hints.ts';

it.each(labNumbers())('finds no hint in the starter code and the correct solutions of Lab %i', (number) => {
  const lab = readLab(number);
  const folder = join(privateFolder(lab), 'alternatives');
  const alternatives = (existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [])
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => ({ name, files: readSubmission(join(folder, name), lab.manifest.files).files }));
  const correct = implementations(lab).filter(
    (one) => isCorrect(one) || one.class === 'safe-design' || one.kind === 'skeleton',
  );
  const hints = [...correct, ...alternatives].flatMap(({ name, files }) =>
    findHints(withOriginals(files, lab.manifest), outlineOf(lab)).hints.map(
      ({ path, line, message }) => `${name}/${path}:${line} ${message}`,
    ),
  );
  expect(hints).toEqual([]);
});
