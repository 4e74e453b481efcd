import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { builtFile, installationRoot, originalsPath } from 'harness/runtime';
import { beforeEach, describe, expect, it } from 'vitest';
import { checksHash, toolHash } from '../../src/grading/tool-hash.ts';
import { readLab } from '../../src/labs/catalogue.ts';
import { scratchFolder } from '../scratch-folder.ts';

let root = '';
let dist = '';
/** Copies everything that the hash covers. */
beforeEach(() => {
  root = scratchFolder();
  dist = join(root, 'dist');
  mkdirSync(dist);
  const built = dirname(builtFile('judging.mjs'));
  for (const name of readdirSync(built)) {
    if (/\.(mjs|cjs|js|sha256)$/.test(name)) cpSync(join(built, name), join(dist, name));
  }
  for (const path of ['harness/src', 'package-lock.json', 'tsconfig.json'])
    cpSync(join(installationRoot(), path), join(root, path), { recursive: true });
});

describe('the hash of the tool', () => {
  it('covers everything that decides a result, in the jail and outside', () => {
    const before = toolHash(root, dist);
    expect(before).toBe(toolHash());
    const isCovered = (path: string) => {
      const content = readFileSync(path);
      writeFileSync(path, Buffer.concat([content, Buffer.from('\n')]));
      const after = toolHash(root, dist);
      writeFileSync(path, content);
      return after !== before;
    };
    for (const name of [
      'judging.mjs',
      'reader.mjs',
      'judge-program.cjs',
      'runner.cjs',
      'student.js',
      'outside.sha256',
    ])
      expect(isCovered(join(dist, name)), name).toBe(true);
    // The type check reads the students' API from its source.
    for (const name of ['harness/src/node/node.ts', 'harness/src/student-globals.d.ts', 'tsconfig.json'])
      expect(isCovered(join(root, name)), name).toBe(true);
    expect(isCovered(join(dist, 'cli.cjs'))).toBe(false);
  });

  it("covers all types of the students' API, which import no other files", () => {
    const source = join(installationRoot(), 'harness', 'src');
    const api = readFileSync(join(source, 'student.ts'), 'utf8');
    const files = [...api.matchAll(/from '(.*)'/g)].map(([, path = '']) => path);
    expect(files).toEqual(['./node/node.ts', './node/not-implemented.ts']);
    for (const path of files) expect(readFileSync(join(source, path), 'utf8'), path).not.toMatch(/^import/m);
  });

  it('covers the modules that compute a result outside the jail', async () => {
    const { metafile } = await build({
      absWorkingDir: installationRoot(),
      bundle: true,
      write: false,
      metafile: true,
      format: 'esm',
      platform: 'node',
      logLevel: 'silent',
      external: ['esbuild', 'ts-morph', 'typescript'],
      outfile: 'outside.mjs',
      entryPoints: ['grader/src/grading/decides.ts'],
    });
    const modules = [
      'grading/official-result.ts',
      'judging/score.ts',
      'sandbox/selection.ts',
      'sandbox/overlay.ts',
    ];
    expect(Object.keys(metafile.inputs)).toEqual(
      expect.arrayContaining(modules.map((name) => `grader/src/${name}`)),
    );
  });
});

it('the hash of the checks covers the check files and the given files', () => {
  const lab = readLab(5);
  const [path = ''] = lab.manifest.given;
  expect(path).not.toBe('');
  const before = checksHash(lab);
  expect(checksHash({ ...lab, hash: 'other' })).not.toBe(before);
  const originals = originalsPath(lab.manifest.folder);
  const given = join(root, originals);
  cpSync(join(installationRoot(), originals), given);
  expect(checksHash(lab, root)).toBe(before);
  writeFileSync(given, JSON.stringify({ [path]: 'export {};' }));
  expect(checksHash(lab, root)).not.toBe(before);
});
