import { expect, it } from 'vitest';
import { openZip } from '../../src/platforms/downloads/archive.ts';
import { readContents } from '../../src/platforms/downloads/contents.ts';
import { uploadsIn } from '../../src/platforms/downloads/layout.ts';
import { zip } from './download-term.ts';

function contents(files, limits = undefined) {
  const download = openZip(zip(files));
  return uploadsIn(download.entries).uploads.map((upload) => {
    const { files, problem } = readContents(download, upload, limits);
    return [[...files.keys()].sort().join(' '), problem !== undefined];
  });
}

it('restores the names of files that Canvas renamed', () => {
  const files = { 'a_1_1_node-3f2b8c1e-7a44-4d0b-9c55-0e6a1b2c3d4e.ts': '', 'a_1_2_scenarios-1.test.ts': '' };
  expect(contents(files)).toEqual([['node.ts scenarios.test.ts', false]]);
});

it("doesn't pick one of two files with the same name", () => {
  expect(
    contents({ 'a_1_1_n-1.ts': 'x', 'a_1_2_n-2.ts': 'y', 'b_2_3_n.ts': 'x', 'b_2_4_n.ts': 'y' }),
  ).toEqual([
    ['n-1.ts n-2.ts', false],
    ['', true],
  ]);
});

it('skips folders with backslashes, and all that would look like a repository', () => {
  const files = {
    'a_1_1_my.zip': zip({ 'lab\\a.ts': '', 'lab\\node_modules\\b.ts': '' }),
    ...{ 'a_1_2_.git.zip': zip({ config: '' }), 'a_1_3_.git': '', a_1_4_HEAD: '', a_1_5_objects: '' },
  };
  expect(contents(files)).toEqual([['my/lab/a.ts objects', false]]);
});

it("limits each student's unpacked total", () => {
  const big = zip({ big: 'x'.repeat(600), 'a.ts': '' });
  expect(
    contents({ 'a_1_1_p.zip': big, 'a_1_2_q.zip': big, 'b_2_3_p.zip': big }, { bytes: 1000, files: 9 }),
  ).toEqual([
    ['p/a.ts p/big q/a.ts', true],
    ['p/a.ts p/big', false],
  ]);
});
