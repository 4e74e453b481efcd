import { mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { portOf, type ServedSite, serveSite } from '../../src/authoring/site/serve.ts';
import { writeSite } from '../../src/authoring/site/site-folder.ts';
import { UsageError } from '../../src/usage-error.ts';
import { writeInto } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const FILES = ['index.html', 'a.js', 'a.wasm', 'a.json', 'my notes/å.html'];
let folder = '';
let served: ServedSite;

function publish(version: string): void {
  writeSite(folder, new Map(FILES.map((path) => [path, Buffer.from(`${version} ${path}`)])));
}

/** Unlike `fetch`, it sends the path as it is written. */
async function ask(path: string, headers = {}) {
  const response = await new Promise((resolve, reject) =>
    get({ host: '127.0.0.1', port: portOf(folder), path, headers, agent: false }, resolve).on(
      'error',
      reject,
    ),
  );
  return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
}

beforeEach(async () => {
  // Another program may have a folder's port.
  for (let attempt = 1; ; attempt++) {
    folder = join(scratchFolder(), 'site');
    publish('old');
    try {
      served = await serveSite(folder);
      return;
    } catch (error) {
      if (!(error instanceof UsageError) || attempt === 10) throw error;
    }
  }
});
afterEach(() => served.close());

it('serves a folder at the same address on loopback each time, and other folders elsewhere', async () => {
  const { address } = served;
  expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
  await served.close();
  served = await serveSite(join(folder, '..', 'site'));
  expect(served.address).toBe(address);
  expect(new Set(['/a/site', '/b/site', '/a/other'].map(portOf)).size).toBe(3);
});

it('says what to do if the port is in use', async () => {
  const again = serveSite(folder);
  await expect(again).rejects.toThrow(UsageError);
  await expect(again).rejects.toThrow(/port \d+ is in use.*earlier --serve.*stop the program/s);
});

it.each([
  ['/', 'text/html; charset=utf-8', 'index.html'],
  ['/a.js?b', 'text/javascript; charset=utf-8', 'a.js'],
  ['/a.wasm', 'application/wasm', 'a.wasm'],
  ['/my%20notes/%C3%A5.html', 'text/html; charset=utf-8', 'my notes/å.html'],
])('serves %s as %s, compressed if the browser can read that', async (path, type, file) => {
  const [plain, packed] = [await ask(path), await ask(path, { 'accept-encoding': 'gzip, br' })];
  expect([plain.headers['content-type'], String(plain.body)]).toEqual([type, `old ${file}`]);
  expect([packed.headers['content-encoding'], gunzipSync(packed.body)]).toEqual(['gzip', plain.body]);
});

it('sends a file again only after an update', async () => {
  const headers = { 'accept-encoding': 'gzip' };
  const known = { ...headers, 'if-none-match': (await ask('/', headers)).headers.etag };
  expect((await ask('/', known)).status).toBe(304);
  publish('new');
  expect(String(gunzipSync((await ask('/', known)).body))).toBe('new index.html');
});

it('serves nothing but the files of the site', async () => {
  writeInto(folder, { '.git/a.json': 'secret', 'notes.html': 'secret', '../outside.html': 'secret' });
  const paths = [
    '.git/a.json',
    'notes.html',
    '.written',
    '../outside.html',
    '%2e%2e/outside.html',
    'my%20notes',
    '%00.html',
    '%ff',
    'gone.html',
  ];
  for (const path of paths) expect((await ask(`/${path}`)).status, path).toBe(404);
});

it.skipIf(process.platform === 'win32').each(['../outside.json', '.git/a.json'])(
  'follows no link to %s, even under the name of its own file',
  async (target) => {
    mkdirSync(join(folder, '.git'));
    writeInto(folder, { [target]: 'secret' });
    rmSync(join(folder, 'a.json'));
    symlinkSync(join(folder, target), join(folder, 'a.json'));
    expect((await ask('/a.json')).status).toBe(404);
  },
);

it('answers only under a name of this machine', async () => {
  expect((await ask('/', { host: 'localhost:1' })).status).toBe(200);
  expect((await ask('/', { host: 'other' })).status).toBe(404);
});

it('refuses --serve without --site', async () => {
  expect(await runCommand(folder, 'handout', '--serve')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('--serve requires --site'),
  });
});
