import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { builtFile, originalsPath, toolRoot } from 'harness/runtime';
import { beforeEach, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { checksHash } from '../../src/course/checks-hash.ts';
import { writeJson } from '../../src/files/json.ts';
import { toolHash } from '../../src/term/grading/tool-hash.ts';
import { scratchFolder } from '../scratch-folder.ts';

let root = '';
let dist = '';
beforeEach(() => {
  root = scratchFolder();
  dist = join(root, 'dist');
  mkdirSync(dist);
  const built = dirname(builtFile('judging.mjs'));
  for (const name of readdirSync(built)) {
    // Small programs keep the test fast.
    if (/\.(mjs|cjs|js|sha256)$/.test(name)) writeFileSync(join(dist, name), 'start();');
  }
  for (const path of ['harness/src', 'package-lock.json', 'tsconfig.json'])
    cpSync(join(toolRoot(), path), join(root, path), { recursive: true });
});

describe('the hash of the tool', () => {
  it('covers everything that decides a result, in the jail and outside', () => {
    const before = toolHash(root, dist);
    const isCovered = (path: string) => {
      const content = readFileSync(path);
      writeFileSync(path, Buffer.concat([content, Buffer.from('\nchanged();')]));
      const after = toolHash(root, dist);
      writeFileSync(path, content);
      return after !== before;
    };
    for (const name of [
      'judging.mjs',
      'reader.mjs',
      'judge.cjs',
      'runner.cjs',
      'student.js',
      'outside.sha256',
    ])
      expect(isCovered(join(dist, name)), name).toBe(true);
    // Only the type check reads these, and no points depend on it.
    for (const name of ['harness/src/node/node.ts', 'harness/src/student-globals.d.ts', 'tsconfig.json'])
      expect(isCovered(join(root, name)), name).toBe(false);
    expect(isCovered(join(dist, 'cli.cjs'))).toBe(false);
  });

  it('ignores comments, and the versions of the project and of packages that the jail never loads', () => {
    const before = toolHash(root, dist);
    for (const name of [
      'dist/judge.cjs',
      'harness/src/node/node.ts',
      'harness/src/student-globals.d.ts',
      'tsconfig.json',
    ])
      writeFileSync(join(root, name), `/** Reworded. */\n${readFileSync(join(root, name))}`);
    for (const name of ['package.json', 'package-lock.json', 'node_modules/yaml/package.json'])
      writeJson(join(root, name), { version: '99.0.0' });
    expect(toolHash(root, dist)).toBe(before);
    writeJson(join(root, 'node_modules/ts-morph/package.json'), { version: '99.0.0' });
    expect(toolHash(root, dist)).not.toBe(before);
  });

  it('covers the modules that compute a result outside the jail', async () => {
    const { metafile } = await build({
      absWorkingDir: toolRoot(),
      bundle: true,
      write: false,
      metafile: true,
      format: 'esm',
      platform: 'node',
      logLevel: 'silent',
      external: ['esbuild', 'ts-morph', 'typescript'],
      outfile: 'outside.mjs',
      entryPoints: ['grader/src/term/grading/decides.ts'],
    });
    const modules = [
      'term/grading/official-result.ts',
      'judging/points/score.ts',
      'submissions/selection.ts',
      'submissions/overlay.ts',
    ];
    expect(Object.keys(metafile.inputs)).toEqual(
      expect.arrayContaining(modules.map((name) => `grader/src/${name}`)),
    );
  });
});

it('the hash of the checks ignores comments, hints and the handout, but not points', () => {
  const lab = readLab(3);
  const reworded = JSON.parse(JSON.stringify(lab).replaceAll('compares strings', 'compares text'));
  expect(reworded.checks).not.toEqual(lab.checks);
  reworded.checks[0].code += '\n// A comment.';
  expect(checksHash({ ...reworded, requirements: [], hash: 'other' })).toBe(checksHash(lab));
  reworded.expected[0].points++;
  expect(checksHash(reworded)).not.toBe(checksHash(lab));
});

it('the hash of the checks covers the check files and the given files', () => {
  const lab = readLab(5);
  const [path = ''] = lab.manifest.given;
  expect(path).not.toBe('');
  const before = checksHash(lab);
  expect(checksHash({ ...lab, checks: [] })).not.toBe(before);
  const originals = originalsPath(lab.manifest.folder);
  const given = join(root, originals);
  cpSync(join(toolRoot(), originals), given);
  expect(checksHash(lab, root)).toBe(before);
  const texts = JSON.parse(readFileSync(given, 'utf8'));
  writeJson(given, { ...texts, [path]: `// A comment.\n${texts[path]}` });
  expect(checksHash(lab, root)).toBe(before);
  writeFileSync(given, JSON.stringify({ [path]: 'export {};' }));
  expect(checksHash(lab, root)).not.toBe(before);
});
