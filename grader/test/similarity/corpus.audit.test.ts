import { join } from 'node:path';
import {
  builtFile,
  bundleSubmission,
  inspectStructure,
  readSubmission,
  runChecks,
  withOriginals,
} from 'harness/runtime';
import { expect, it } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { AUTHORS } from './corpus.ts';

it('each solution in the corpus gets 100 points', async () => {
  const lab = readLab(4);
  const others: Record<string, string> = {};
  for (const author of AUTHORS) {
    const own = readSubmission(join(privateFolder(lab), 'alternatives', author), lab.manifest.files);
    const files = withOriginals(own.files, lab.manifest);
    expect((await inspectStructure(files)).errors).toEqual([]);
    const bundle = await bundleSubmission(files, lab.manifest.exports);
    expect(bundle.problems).toEqual([]);
    others[author] = bundle.code;
  }
  const ids = AUTHORS.flatMap((author) => lab.expected.map(({ id }) => `${author}/${id}`));
  // Long timeouts, so that a busy machine doesn't look like a hang.
  const { outcomes } = await runChecks(
    {
      submission: '',
      others,
      exports: lab.manifest.exports,
      checks: [...lab.checks],
      ids,
      seeds: [lab.manifest.seed],
      limitMs: 60_000,
      locked: true,
      mode: 'simulated',
    },
    { program: builtFile('judge.cjs'), guardMs: 300_000, heapMiB: 1024 },
  );
  expect(outcomes.filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
  expect(outcomes).toHaveLength(ids.length);
});
