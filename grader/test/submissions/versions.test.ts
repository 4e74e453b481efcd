import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { readLab, skeletonFolder } from '../../src/course/catalogue.ts';
import { copyFlags, ourSolutions } from '../../src/submissions/our-solutions.ts';
import { readFolder } from '../../src/submissions/read-folder.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';

const lab = readLab(3);
const NAMES = ['evt-failure-detector.ts', 'leader-node.ts', 'mon-leader-detector.ts'];
const work = (under: string, text = 'mine') =>
  Object.fromEntries(NAMES.map((name) => [under + name, `// ${text} ${name}`]));
const STARTER = readFileSync(join(skeletonFolder(lab), 'leader-node.ts'), 'utf8');
const read = (files) => readFolder(folderWith(files), [lab]).labs.get('lab3');

it.each([
  'leader-node (1).ts',
  'leader-node-2.ts',
  'Copy of Leader_Node.ts',
  'leaderNode final.ts',
  'leader-node.js',
  'leader-node.ts.txt',
  'elsewhere/leader-node.js',
])('finds the version %s', (name) => {
  expect(read({ ...work('lab/'), [name.includes('/') ? name : `lab/${name}`]: 'other' }).versions).toEqual([
    name.includes('/') ? name : `lab/${name}`,
  ]);
});

it.each([
  [{ ...work(''), ...work('final/', 'other') }, ['final/']],
  [{ ...work('lab/'), 'fix/leader-node.ts': 'other' }, ['fix/']],
  [{ ...work('a/'), ...work('b/', 'other') }, ['a/', 'b/']],
  [work('labs/lab3/'), ['labs/lab3/']],
])('names the folder of a version (%#)', (files, versions) => {
  expect(read(files).versions).toEqual(versions);
});

it.each([
  [
    'starter code',
    { 'old/leader-node.ts': STARTER.replaceAll('\n', '\r\n'), 'lab/leader-node (1).ts': STARTER },
  ],
  ['an identical folder', work('backup/')],
  ['an identical copy', { 'lab/leader-node (1).ts': '// mine leader-node.ts' }],
  ["another lab's folder", work('lab4/', 'other')],
  [
    'packages and built code',
    { 'node_modules/x/leader-node.ts': 'x', 'dist/leader-node.js': 'x', '.history/leader-node_1.ts': 'x' },
  ],
  ['tests and notes', { 'lab/leader-node.test.ts': 'x', 'lab/leader-node.md': 'x' }],
  [
    'a file that her code imports',
    { 'lab/leader-node.ts': "import './leader-node-state.ts';", 'lab/leader-node-state.ts': 'x' },
  ],
])('takes %s for no version', (_, files) => {
  expect(read({ ...work('lab/'), ...files }).versions).toEqual([]);
});

it('says why a folder was skipped, and takes no year for a lab', () => {
  expect(read(work('lab4/')).flags).toContain('skipped: lab4/ (named after another lab)');
  expect(read(work('Lab 2026-01-22/')).prefix).toBe('Lab 2026-01-22/');
});

it('reads UTF-16 as the same code, and still reads a stray byte', () => {
  const text = '// Blåbær\n';
  const [utf8, little, big, latin] = [
    Buffer.from(text),
    Buffer.from(`\uFEFF${text}`, 'utf16le'),
    Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
    Buffer.from(text, 'latin1'),
  ].map((bytes) => read({ 'leader-node.ts': bytes }));
  expect([little.codeHash, big.codeHash, big.files[0].text]).toEqual([
    utf8.codeHash,
    utf8.codeHash,
    `\uFEFF${text}`,
  ]);
  expect(latin.files[0].text).toBe('// Bl\uFFFDb\uFFFDr\n');
});

it.each([1, 2, 3, 4, 5, 6, 7])(
  'recognizes each solution of Lab %i, and finds no second version in it',
  (number) => {
    const own = readLab(number);
    for (const { name, files } of ourSolutions(own)) {
      const folder = folderWith(
        Object.fromEntries(files.map(({ path, text }) => [path, text.replaceAll('\n', '\r\n')])),
      );
      const { codeHash, versions } = readFolder(folder, [own]).labs.get(own.manifest.id);
      expect([copyFlags(own, codeHash), versions]).toEqual([[expect.stringContaining(name)], []]);
    }
    expect(copyFlags(own, 'other')).toEqual([]);
  },
);

it('finds a copy of a file that her code imports', () => {
  const files = { ...work(''), 'leader-node.ts': "import './log.ts';", 'log.ts': 'old', 'log (1).ts': 'new' };
  expect(read(files).versions).toEqual(['log (1).ts']);
});

it.each([1, 2, 3, 4, 5, 6, 7])("finds no version of Lab %i in a student's whole repository", (number) => {
  const own = readLab(number);
  const repository = folderWith({});
  for (const top of ['labs', 'skeletons'])
    cpSync(join(courseRoot(), top), join(repository, 'mine', top), { recursive: true });
  const { files } = ourSolutions(own).at(-1);
  writeInto(
    join(repository, 'mine/skeletons', own.manifest.folder),
    Object.fromEntries(files.map(({ path, text }) => [path, text])),
  );
  for (const folder of [repository, join(repository, 'mine')])
    expect(readFolder(folder, [own]).labs.get(own.manifest.id)).toMatchObject({
      prefix: expect.stringContaining('skeletons'),
      versions: [],
    });
});
