import { rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { labFiles } from '../../src/authoring/handout/lab-files.ts';
import { listedLabs, requireListed } from '../../src/authoring/handout/listed-labs.ts';
import { writeFiles } from '../../src/authoring/handout/repository.ts';
import { readSecrets } from '../../src/authoring/handout/secrets.ts';
import { textHere } from '../../src/course/course-here.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { git } from './handout.ts';

const lab = { folder: 'lab12-x', given: [], exports: { A: 'a.ts' } };
const USED = {
  'labs/lab12-x/lab.ts': '',
  'labs/lab12-x/README.md': '![](../pictures/a.svg)',
  'labs/lab12-x/checks/a.check.ts': "import type { A } from '../../first/a.ts'; import '../../lab1-y/b';",
  'labs/first/a.ts': "export * from '../second/a.js';",
  'labs/second/a.ts': '',
  'labs/pictures/a.svg': '',
  'labs/lab1-y/b.ts': '',
  'skeletons/lab12-x/a.ts': '',
};
const UNUSED = { 'labs/third/a.ts': '', 'labs/lab1-y/lab.ts': '', 'labs/lab12-x/run.log': '' };

const write = (root, files) => writeFiles(root, new Map(Object.entries(files)));
const pathsIn = (root) => [...labFiles(root, [lab]).keys()].sort();

/** A course in a subfolder of a project, in which these commands of git have run. */
async function course(files, ...commands) {
  const root = join(scratchFolder(), 'course');
  write(root, { ...USED, ...UNUSED, ...files });
  for (const command of commands) await git(join(root, '..'), ...command.split(' '));
  return root;
}

const NOTES = { 'labs/lab12-x/notes.md': '', '.gitignore': 'notes.md\n*.log' };

it.each([
  ['without git', {}, []],
  ['that git does not track yet', NOTES, ['init']],
  ['that git tracks', NOTES, ['init', 'add .']],
  ['that the project ignores', { '../.gitignore': 'course' }, ['init', 'add .']],
])('takes just what a lab uses from a course %s', async (_, files, commands) => {
  expect(pathsIn(await course(files, ...commands))).toEqual(Object.keys(USED).sort());
});

it.each(['labs/lab12-x/new.md', 'skeletons/lab12-x/new.ts', 'labs/second/new.ts'])(
  'rejects the untracked file %s among tracked ones',
  async (path) => {
    const root = await course({}, 'init', 'add .');
    write(root, { [path]: '' });
    expect(() => pathsIn(root)).toThrow(path);
  },
);

it.each([
  ['a.check.ts', { '.gitignore': '*.check.ts' }],
  [
    'local.ts',
    { '.gitignore': 'local.ts', 'labs/first/local.ts': '', 'labs/first/a.ts': "import './local.ts';" },
  ],
  [
    'solutions-private/a.ts',
    { 'solutions-private/a.ts': '', 'labs/first/a.ts': "import '../../solutions-private/a.ts';" },
  ],
])('rejects a lab whose %s students would lack', async (name, files) => {
  const root = await course(files, 'init', 'add .');
  expect(() => pathsIn(root)).toThrow(name);
});

it('rejects missing starter code, and links to folders', async () => {
  const root = await course({});
  rmSync(join(root, 'skeletons'), { recursive: true });
  expect(() => pathsIn(root)).toThrow('skeletons/lab12-x/a.ts');
  symlinkSync('../third', join(root, 'labs/lab12-x/linked'));
  expect(() => pathsIn(root)).toThrow('labs/lab12-x/linked');
});

it('hands out only labs that the course lists', async () => {
  vi.stubEnv('DS_LABS_COURSE', await course({ 'labs/course.json': textHere() }));
  expect(listedLabs()).toEqual({
    numbers: [1],
    notes: [2, 3, 4, 5].map((number) => expect.stringContaining(`lab${number}: it has no folder`)),
  });
  expect(() => requireListed([1, 12])).toThrow(/lab12.*labs\/course\.json/);
});

it('knows the solution of a broken lab as a secret, and refuses if the lab has hidden checks', async () => {
  const path = 'solutions-private/lab12-x/solution/a.ts';
  const root = await course({
    [path]: 'export function a() { return first(second, third) + fourth(fifth, sixth) - seventh(eighth); }',
  });
  vi.stubEnv('DS_LABS_COURSE', root);
  const { sequences } = readSecrets(root, undefined);
  expect([...sequences.values()].flatMap((sources) => [...sources.values()])).toContain(path);
  write(root, { 'solutions-private/lab12-x/hidden/a.check.ts': '' });
  expect(() => readSecrets(root, undefined)).toThrow(/hidden checks and mutants of labs\/lab12-x/);
});
