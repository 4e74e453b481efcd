import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { expect, it, vi } from 'vitest';
import { createLab } from '../../../src/authoring/lab/new-lab.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { readScenarioFile } from '../../../src/feedback/own-tests/scenario-file.ts';
import { writeInto } from '../../gradebook/folders.ts';
import { scratchFolder } from '../../scratch-folder.ts';

const NAME = 'lab12-broadcast';
const [LAB, STARTER, SOLUTION] = [`labs/${NAME}`, `skeletons/${NAME}`, `solutions-private/${NAME}/solution`];
const read = (...path) => readFileSync(join(...path), 'utf8');
const node = (cwd, ...args) =>
  execa(process.execPath, args, { cwd, reject: false, all: true, env: { DS_LABS_COURSE: cwd } });

it('generates the given files that a lab imports, and then uses only their originals', async () => {
  const [root, out] = [scratchFolder(), join(scratchFolder(), 'students')];
  const dsLabs = (...args) => node(root, join(toolRoot(), 'grader/bin/ds-labs.mjs'), ...args);
  vi.stubEnv('DS_LABS_COURSE', root);
  writeInto(root, { 'labs/course.json': read(toolRoot(), 'labs/course.json') });
  createLab(root, NAME);
  writeInto(root, {
    [`${SOLUTION}/words.ts`]: "export * from './word';",
    [`${SOLUTION}/word.ts`]: "export const WORD: string = 'first';",
    [`${LAB}/lab.ts`]: `import '../../${STARTER}/words.ts';
${read(root, LAB, 'lab.ts').replace('files:', "given: ['words.ts', 'word.ts'], files:")}`,
    [`${LAB}/testing.ts`]: `${read(root, LAB, 'testing.ts')}export * from '../../${STARTER}/words.ts';`,
    [`${LAB}/checks/word.check.ts`]: `import { checksOf } from 'harness/author';
import { WORD } from '../../../${STARTER}/words.ts';
checksOf('broadcast')(WORD, { title: 'A word', points: 0, stage: 'no-loss' }, () => {});`,
    [`solutions-private/${NAME}/starter/word.test.ts`]: `import { scenario, WORD } from '../../${LAB}/testing.ts';
scenario(WORD, () => {});`,
  });
  expect(() => readLab(12)).toThrow('npm run skeletons');
  expect(await dsLabs('skeletons', '--check')).toMatchObject({ exitCode: 1, stderr: '' });
  for (const word of ['first', 'second']) {
    writeInto(root, { [`${SOLUTION}/word.ts`]: `export const WORD: string = '${word}';` });
    expect(await dsLabs('skeletons')).toMatchObject({ exitCode: 0, stderr: '' });
    expect(readLab(12).expected.map(({ id }) => id)).toContain(word);
  }
  const { hash } = readLab(12);
  expect(await dsLabs('handout', '--out', out, '--lab', '12')).toMatchObject({ exitCode: 0 });

  for (const folder of [root, out]) {
    rmSync(join(folder, STARTER, 'words.ts'));
    writeInto(folder, { [`${STARTER}/word.ts`]: 'export const {' });
  }
  rmSync(join(root, '.lab'), { recursive: true });
  expect(readLab(12).hash).toBe(hash);
  const { scenarios } = await readScenarioFile(join(root, STARTER, 'word.test.ts'));
  expect(scenarios).toMatchObject([{ title: 'second' }]);
  symlinkSync(join(toolRoot(), 'node_modules'), join(out, 'node_modules'), 'junction');
  const { all } = await node(out, 'node_modules/vitest/vitest.mjs', 'list', '/word.');
  expect(all.match(/word\.(check|test)\.ts > (test-)?second/g), all).toHaveLength(2);

  writeInto(root, { [`${LAB}/given.json`]: '{' });
  expect(() => readLab(12)).toThrow(/lab\.ts:1:.*given\.json\. Restore/);
});
