import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cacheFolder, prepareFolder, readCache, writeCache } from '../../src/programs/cache-folder.ts';

function filled() {
  const tool = mkdtempSync(join(tmpdir(), 'lab-cache-'));
  onTestFinished(() => rmSync(tool, { recursive: true }));
  const folder = cacheFolder(tool);
  const file = join(folder, 'cli.all.1');
  expect(prepareFolder(folder)).toBe(true);
  writeCache(file, Buffer.from('code'));
  expect(String(readCache(file, tool))).toBe('code');
  return { tool, folder, file, parent: dirname(folder) };
}

test.each(['', 'node_modules/tool', 'node_modules/other/node_modules/tool'])(
  'the cache of project/%s is in no package',
  (tool) => {
    expect(cacheFolder(join('/project', tool))).toBe(join('/project/node_modules/.cache/ds-labs-code'));
  },
);

test('a new version replaces only its own cache', () => {
  const { folder } = filled();
  for (const name of ['cli.check.1', 'cli.all.2']) writeCache(join(folder, name), Buffer.from('code'));
  expect(readdirSync(folder).sort()).toEqual(['cli.all.2', 'cli.check.1']);
});

test.skipIf(process.platform === 'win32').each([
  ['file', 0o666],
  ['folder', 0o775],
  ['parent', 0o777],
] as const)('ignores a cache whose %s others can write', (part, mode) => {
  const paths = filled();
  chmodSync(paths[part], mode);
  expect(readCache(paths.file, paths.tool)).toBeUndefined();
  expect(prepareFolder(paths.folder)).toBe(part === 'file');
});
