import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { zipSync } from 'fflate';
import { create } from 'tar';
import { afterEach, expect, it, vi } from 'vitest';
import { openZip } from '../../src/files/zip.ts';
import { openDownload, openTarball } from '../../src/platforms/downloads/archive.ts';
import { readContents } from '../../src/platforms/downloads/contents.ts';
import { uploadsIn } from '../../src/platforms/downloads/layout.ts';
import { folderWith } from '../gradebook/folders.ts';
import { DownloadTerm, zip } from './download-term.ts';

afterEach(() => vi.useRealTimers());

async function read(files, limits = undefined) {
  const download = await openZip(files instanceof Uint8Array ? files : zip(files));
  const all = await Promise.all(
    uploadsIn(download.entries).uploads.map((one) => readContents(download, one, limits)),
  );
  return all.map(({ files, problem }) => ({
    files: new Map([...files].map(([path, bytes]) => [path, Buffer.from(bytes)])),
    problem,
  }));
}

const contents = async (files, limits = undefined) =>
  (await read(files, limits)).map(({ files, problem }) => [
    [...files.keys()].sort().join(' '),
    problem !== undefined,
  ]);

it('restores the names of files that Canvas renamed', async () => {
  const files = { 'a_1_1_node-3f2b8c1e-7a44-4d0b-9c55-0e6a1b2c3d4e.ts': '', 'a_1_2_scenarios-1.test.ts': '' };
  expect(await contents(files)).toEqual([['node.ts scenarios.test.ts', false]]);
});

it("doesn't pick one of two files with the same name", async () => {
  expect(
    await contents({ 'a_1_1_n-1.ts': 'x', 'a_1_2_n-2.ts': 'y', 'b_2_3_n.ts': 'x', 'b_2_4_n.ts': 'y' }),
  ).toEqual([
    ['n-1.ts n-2.ts', false],
    ['', true],
  ]);
});

it('skips folders with backslashes, and all that would look like a repository', async () => {
  const files = {
    'a_1_1_my.zip': zip({ 'lab\\a.ts': '', 'lab\\node_modules\\b.ts': '' }),
    ...{ 'a_1_2_.git.zip': zip({ config: '' }), 'a_1_3_.git': '', a_1_4_HEAD: '', a_1_5_objects: '' },
  };
  expect(await contents(files)).toEqual([['my/lab/a.ts objects', false]]);
});

it("limits each student's unpacked total", async () => {
  const big = zip({ big: 'x'.repeat(600), 'a.ts': '' });
  expect(
    await contents({ 'a_1_1_p.zip': big, 'a_1_2_q.zip': big, 'b_2_3_p.zip': big }, { bytes: 1000, files: 9 }),
  ).toEqual([
    ['p/a.ts p/big q/a.ts', true],
    ['p/a.ts p/big', false],
  ]);
});

it('restores the names of files of every type', async () => {
  const files = { 'a_1_1_questions-1.md': '', 'a_1_2_run-2.JSON': '', 'a_1_3_NOTES-1': '' };
  expect(await contents(files)).toEqual([['NOTES questions.md run.JSON', false]]);
});

const CODE = '95.000';
const tarball = (files) =>
  create({ sync: true, portable: true, noMtime: true, cwd: folderWith(files) }, Object.keys(files)).read();
const zipped = (level) => Buffer.from(zipSync({ 'a.ts': Buffer.from(CODE) }, { level, mtime: '2020-02-01' }));
const FIELDS = { flags: 6, method: 8, checksum: 14, size: 22 };

/** Changes a field in both headers of the only file. */
function withField(level, field, value) {
  const bytes = zipped(level);
  for (const header of [0, bytes.lastIndexOf('PK\x01\x02') + 2])
    bytes.writeUInt16LE(value, header + FIELDS[field]);
  return bytes;
}

it.each([
  ['checksum', 1, ''],
  ['size', 0, ''],
  ['size', 2, ''],
  ['size', 99, ''],
  ['flags', 1, ' (it has a password)'],
])('rejects a zip with the %s %i', async (field, value, reason) => {
  for (const level of [0, 6])
    expect(await read({ 'a_1_1_my.zip': withField(level, field, value) })).toEqual([
      { files: new Map(), problem: `my/a.ts can't be unpacked${reason}` },
    ]);
});

it('holds back only the student whose archive is damaged', async () => {
  const term = new DownloadTerm();
  await term.collect({
    'alderada_11_1_my.zip': withField(0, 'checksum', 1),
    'birchbo_22_2_my.zip': zipped(0),
  });
  expect(term.outcome().slice(0, 2)).toEqual(['unreadable', 95]);
});

it('verifies the files of the download itself', async () => {
  const bytes = Buffer.from(
    zipSync({ 'a_1_1_a.ts': Buffer.from(CODE), 'b_2_2_a.ts': Buffer.from('1') }, { level: 0 }),
  );
  bytes[bytes.indexOf(CODE)] ^= 8;
  expect(await contents(bytes)).toEqual([
    ['', true],
    ['a.ts', false],
  ]);
});

it('never returns changed code after a bit has flipped', async () => {
  const archives = fc.constantFrom(
    ['zip', zipped(0)],
    ['zip', zipped(6)],
    ['tgz', gzipSync(tarball({ 'a.ts': CODE }))],
  );
  const law = fc.asyncProperty(archives, fc.nat(), fc.nat(7), async ([type, intact], at, bit) => {
    const bytes = Buffer.from(intact);
    bytes[at % bytes.length] ^= 1 << bit;
    const [{ files }] = await read({ [`a_1_1_my.${type}`]: bytes });
    for (const code of files.values()) expect(String(code)).toBe(CODE);
  });
  await fc.assert(law, { seed: 1 });
});

it('unpacks Deflate64 and .tar.gz', async () => {
  const tar = tarball({ 'a.ts': CODE, '._a.ts': '', 'node_modules/b.ts': '' });
  // Without long matches, Deflate and Deflate64 are the same.
  const uploads = await read({ 'a_1_1_my.zip': withField(6, 'method', 9), 'b_2_2_my.tar.gz': gzipSync(tar) });
  expect(uploads).toEqual(Array(2).fill({ files: new Map([['my/a.ts', Buffer.from(CODE)]]) }));
});

it('rejects archives that are too large, cut off or compressed twice', async () => {
  const files = { 'a.ts': CODE, 'b.ts': CODE };
  const bytes = gzipSync(tarball(files));
  await expect(openZip(zip(files), 1)).rejects.toThrow('more than 1 files');
  await expect(openTarball(bytes, 1, 1e6)).rejects.toThrow('more than 1 files');
  await expect(openTarball(gzipSync(tarball({ log: 'x'.repeat(2 ** 20) })), 9, 2 ** 20)).rejects.toThrow(
    'more than 1 MiB',
  );
  await expect(openTarball(gzipSync(bytes), 9, 1e6)).rejects.toThrow('twice');
  for (const length of [0, 100, 514])
    await expect(openTarball(gzipSync(gunzipSync(bytes).subarray(0, length)), 9, 1e6)).rejects.toThrow(
      'TAR_',
    );
});

it('names a link, and reads none', async () => {
  const linked = zipSync({ 'a.ts': [Buffer.from('../b.ts'), { os: 3, attrs: 0o120777 * 2 ** 16 }] });
  expect(await read({ 'a_1_1_my.zip': linked })).toEqual([
    { files: new Map(), problem: 'my/a.ts is a link' },
  ]);
});

it('unpacks inner archives, up to a limit that it names', async () => {
  const nested = (depth) => (depth === 1 ? zip({ 'a.ts': CODE }) : zip({ 'in.zip': nested(depth - 1) }));
  expect(await contents({ 'a_1_1_my.zip': nested(4) })).toEqual([['my/in/in/in/a.ts', false]]);
  expect((await read({ 'a_1_1_my.zip': nested(5) }))[0].problem).toContain('inside 4 other archives');
});

it("leaves out a picture with an invalid name, and holds nothing against the upload's other files", async () => {
  expect(await contents({ 'a_1_1_my.zip': zip({ 'a.ts': CODE, [`${'x'.repeat(300)}.png`]: '' }) })).toEqual([
    ['my/a.ts', false],
  ]);
});

// Other systems have only names in UTF-8.
it.runIf(process.platform === 'linux')("reads a folder whose name isn't UTF-8", async () => {
  const folder = folderWith({});
  const odd = Buffer.from(`${folder}/\xdcbung`, 'latin1');
  mkdirSync(odd);
  writeFileSync(Buffer.concat([odd, Buffer.from('/a.ts')]), CODE);
  const download = await openDownload(folder);
  const [[{ path }, bytes]] = await download.read(download.entries);
  rmSync(odd, { recursive: true });
  expect([path, String(bytes)]).toEqual(['\uFFFDbung/a.ts', CODE]);
});
