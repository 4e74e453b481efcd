import {
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { BrokenLab, prebuiltFiles } from '../../src/course/built-labs.ts';
import { labNumbers, readLab } from '../../src/course/catalogue.ts';
import { gradingLabs } from '../../src/course/parse-labs.ts';
import { scratchFolder } from '../scratch-folder.ts';

const LAB = 'labs/lab12-echo';
const CHECK = `${LAB}/checks/a.check.ts`;
const HIDDEN = 'solutions-private/lab12-echo/hidden/b.check.ts';
const CACHE = '.lab/built/lab12-echo.lab.json';
const MANIFEST = `import { defineLab } from 'harness/author';
export default defineLab({
  id: 'lab12', folder: 'lab12-echo', title: 'Echo', files: ['*.ts'], exports: { Echo: 'echo.ts' }, seed: 1,
  parts: [{ id: 'echo', title: 'Echo' }],
});`;
const check = (id, part = 'echo') => `import { checksOf } from 'harness/author';
import { POINTS } from '../../../labs/shared/points.ts';
checksOf('${part}')('${id}', { title: 'Echoes', points: POINTS, hint: 'Reply.' }, () => {});
`;

let root = '';
function write(path, text) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
  // Edits must be noticed without the help of times.
  utimesSync(join(root, path), 1, 1);
}
function newCourse(below = '') {
  root = join(scratchFolder(), below);
  vi.stubEnv('DS_LABS_COURSE', root);
  write('labs/course.json', readFileSync(join(toolRoot(), 'labs/course.json')));
  write('labs/shared/points.ts', 'export const POINTS = 10;');
  write(`${LAB}/lab.ts`, MANIFEST);
  write(`${LAB}/README.md`, '- **1.1** Reply.');
  write(CHECK, check('open'));
}
const courseOf = (...numbers) => ({ labs: numbers.map((number) => ({ id: `lab${number}` })) });
const ids = () => readLab(12).expected.map(({ id }) => id);
const dsLabs = (cwd, ...args) =>
  execa(process.execPath, [join(toolRoot(), 'grader/bin/ds-labs.mjs'), ...args], { cwd, reject: false });

beforeEach(() => newCourse());

describe('a built lab', () => {
  it('is reused, unless the cache is damaged or from another tool', () => {
    const lab = readLab(12);
    const { ino } = statSync(join(root, CACHE));
    expect(readLab(12)).toEqual(lab);
    expect(statSync(join(root, CACHE)).ino).toBe(ino);
    for (const text of ['{"key', JSON.stringify({ key: 'older', value: { text: '{}', inputs: {} } })]) {
      write(CACHE, text);
      expect(readLab(12)).toEqual(lab);
    }
  });

  it('follows edited, added and deleted files', () => {
    expect(ids()).toEqual(['open']);
    write('labs/shared/points.ts', 'export const POINTS = 20;');
    expect(readLab(12).expected[0].points).toBe(20);
    write(`${LAB}/README.md`, '- **1.2** Reply.');
    expect(readLab(12).requirements[0].id).toBe('1.2');
    write(HIDDEN, check('secret'));
    expect(ids()).toEqual(['open', 'secret']);
    expect(prebuiltFiles([readLab(12)]).join()).not.toContain('secret');
    write(`${LAB}/checks/c.check.ts`, check('added'));
    expect(ids()).toEqual(['open', 'added', 'secret']);
    rmSync(join(root, HIDDEN));
    expect(ids()).toEqual(['open', 'added']);
    rmSync(join(root, 'labs/shared/points.ts'));
    expect(ids).toThrow(`${CHECK}:2:`);
  });

  it('works where no cache can be written', () => {
    write('.lab', '');
    expect(ids()).toEqual(['open']);
  });

  it('has the same hash wherever the course is', () => {
    const text = `${check('secret')}import * as author from 'harness/author'; import * as student from 'harness/student';
      import picomatch from 'picomatch'; console.log(author, student, picomatch('*')('a'));`;
    write(HIDDEN, text);
    const { hash } = readLab(12);
    newCourse('a project/course');
    write(HIDDEN, text);
    write('../package.json', '{ "type": "module", "sideEffects": false }');
    write('tsconfig.json', '{ "compilerOptions": { "strict": true } }');
    renameSync(join(root, 'solutions-private'), join(root, '../staff'));
    symlinkSync('../staff', join(root, 'solutions-private'));
    expect(readLab(12).hash).toBe(hash);
  });
});

describe('a broken lab', () => {
  it.each([
    ['a syntax error', CHECK, '\nconst = 1;', `${CHECK}:2:`],
    [
      'an exception',
      'labs/shared/points.ts',
      '\nexport const POINTS = missing();',
      'labs/shared/points.ts:2:',
    ],
    ['an unknown part', HIDDEN, check('secret', 'other'), `${HIDDEN}:3:`],
    ['an invalid field', `${LAB}/lab.ts`, MANIFEST.replace('seed: 1', "seed: 'x'"), /lab\.ts:2:\d+ `seed`/],
    ['the id of another lab', `${LAB}/lab.ts`, MANIFEST.replace("'lab12'", "'lab3'"), `${LAB}/lab.ts:3 `],
    [
      'an export that the harness lacks',
      CHECK,
      "import { labTest, tell } from 'harness/author';\nlabTest('later', () => tell('hi'));",
      `${CHECK}:2:\\d+ harness/author has no export .tell.`,
    ],
    ['an exit', CHECK, 'process.exit(0);', LAB],
    ['a number that is used twice', 'labs/lab12-copy/lab.ts', MANIFEST, 'labs/lab12-copy'],
  ])('names the place of %s', (_what, path, text, place) => {
    write(path, text);
    expect(ids).toThrow(
      expect.objectContaining({ constructor: BrokenLab, message: expect.stringMatching(place) }),
    );
  });

  it('fails a grading after the others were graded', async () => {
    write('labs/lab6-lost/checks/a.check.ts', '');
    expect(labNumbers()).toEqual([6, 12]);
    const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
    const grade = vi.fn(async () => 0);
    expect(await gradingLabs(courseOf(6, 12), undefined, grade)).toBe(2);
    expect(grade).toHaveBeenCalledWith([readLab(12)]);
    expect(printed).toHaveBeenCalledWith(expect.stringContaining('labs/lab6-lost/lab.ts'));
    printed.mockRestore();
  });

  it("doesn't fail the grading of a course that doesn't list it", async () => {
    write('labs/lab6-lost/checks/a.check.ts', '');
    const grade = vi.fn(async () => 0);
    expect(await gradingLabs(courseOf(12), undefined, grade)).toBe(0);
    expect(grade).toHaveBeenCalledWith([readLab(12)]);
  });
});

describe('ds-labs', () => {
  it('runs concurrently anywhere in a course, and recommends commands that need no npm script', async () => {
    write('labs/lab6-broken/lab.ts', 'export default {');
    const [broken, ...working] = await Promise.all([
      dsLabs(root, 'lab6'),
      dsLabs(root, 'lab12'),
      dsLabs(join(root, LAB), 'lab12'),
    ]);
    expect(broken).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('labs/lab6-broken/lab.ts:1:'),
    });
    for (const { stdout, stderr } of working) expect(stdout, stderr).toContain('npx ds-labs lab12 --check');
  });

  it('needs a course, except for its help', async () => {
    expect(await dsLabs(scratchFolder(), 'lab12')).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('ds-labs init'),
    });
    expect((await dsLabs(scratchFolder(), '--help')).exitCode).toBe(0);
  });
});
