import { once } from 'node:events';
import { cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { serveLocally } from '../../../../src/feedback/viewer/page/local-server.ts';
import { adviseTunnel, openPage } from '../../../../src/feedback/viewer/page/open-browser.ts';
import { pageAddress } from '../../../../src/feedback/viewer/page/page-address.ts';
import { readRecord } from '../../../../src/feedback/viewer/page/server-record.ts';
import { scratchFolder } from '../../../scratch-folder.ts';
import { stopPageServers } from '../../../stop-servers.ts';

/** More than a socket buffers. */
const HTML = `<p>${'å'.repeat(4_000_000)}</p>`;
let [folder, page, printed] = ['', '', ''];

beforeEach(() => {
  folder = scratchFolder();
  page = join(folder, 'my page.html');
  writeFileSync(page, HTML);
  printed = '';
  // A server ends when this folder is deleted.
  vi.spyOn(process, 'cwd').mockReturnValue(folder);
  vi.spyOn(console, 'error').mockImplementation((line) => {
    printed += `${line}\n`;
  });
  // Keeps the real browser of this machine closed.
  vi.stubEnv('SSH_TTY', 'test');
  vi.stubEnv('LAB_PROXY_URL', '');
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

it('serves the page to a browser elsewhere, and again when it reloads', async () => {
  const editor = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void editor.close());
  await once(editor, 'listening');
  const script = join(folder, 'pass on.cjs');
  writeFileSync(
    script,
    `require('net').connect(${editor.address().port}, '127.0.0.1').end(process.argv[2]);`,
  );
  vi.stubEnv('BROWSER', `"${process.execPath}" "${script}"`);
  const opened = openPage(page);
  const [socket] = await once(editor, 'connection');
  const address = await text(socket);
  expect((await fetch(new URL('/', address))).status).toBe(404);
  expect((await fetch(address, { method: 'HEAD' })).status).toBe(200);
  expect((await (await fetch(address)).text()) === HTML).toBe(true);
  await opened;
  expect(printed).not.toContain('No browser');
  expect(printed).toContain(`${page} at ${address}`);
  writeFileSync(page, 'newer');
  expect(await (await fetch(address)).text()).toBe('newer');
  rmSync(page);
  expect(await (await fetch(address)).text()).toContain('Run the command again');
});

it('shares one server, which serves no file by its name', async () => {
  const address = await pageAddress(page);
  const other = await pageAddress(join(folder, 'other.html'));
  expect(new URL(other).port).toBe(new URL(address).port);
  expect(await pageAddress(page)).toBe(address);
  for (const name of ['my page.html', page, '../../../a'])
    expect((await fetch(new URL(encodeURIComponent(name), address))).status).toBe(404);
});

it('has no server left after a test file', { tags: ['linux'] }, async () => {
  const socket = connect(Number(new URL(await pageAddress(page)).port), '127.0.0.1');
  await once(socket, 'connect');
  const closed = new Promise((resolve) => socket.on('error', () => {}).once('close', resolve));
  const kill = vi.spyOn(process, 'kill');
  stopPageServers();
  expect(kill).toHaveBeenCalled();
  await closed;
});

it('gives working links to commands that start together', async () => {
  const pages = ['a', 'b', 'c', 'd'].map((name) => join(folder, name));
  for (const path of pages) writeFileSync(path, path);
  const addresses = await Promise.all(pages.map(pageAddress));
  expect(await Promise.all(addresses.map(async (one) => (await fetch(one)).text()))).toEqual(pages);
});

it('starts a new server if another program has the port of the last one', async () => {
  await pageAddress(page);
  const other = await serveLocally({ answer: async () => ({ type: 'text/plain', body: 'other' }) });
  onTestFinished(other.close);
  const records = join(folder, '.lab', 'page-servers');
  const file = join(
    records,
    readdirSync(records).find((name) => name.endsWith('.json')),
  );
  writeFileSync(file, JSON.stringify({ ...readRecord(file), ...other }));
  expect((await (await fetch(await pageAddress(page))).text()) === HTML).toBe(true);
});

it('says why no server starts', async () => {
  vi.stubEnv('LAB_PROXY_URL', 'no address');
  expect(await pageAddress(page)).toBeUndefined();
  expect(printed).toContain('$LAB_PROXY_URL must be');
});

it('gives the address at the proxy of an editor in a browser', async () => {
  vi.stubEnv('VSCODE_PROXY_URI', 'https://editor.invalid/proxy/{{port}}/');
  const { address, close } = await serveLocally({ answer: async () => undefined });
  await close();
  expect(address).toMatch(/^https:\/\/editor\.invalid\/proxy\/\d+\/[\w-]{32}\/$/);
});

it.each([
  ['none', ''],
  ['no-such-browser', 'no-such-browser was not found'],
  [`"${process.execPath}" -e process.exit(3)`, 'exited with code 3'],
])('names the file if BROWSER is %s', async (browser, reason) => {
  vi.stubEnv('BROWSER', browser);
  await openPage(page);
  expect(printed).toContain(reason);
  expect(printed).toContain(`Open this file in one:  ${page}`);
});

it('gives a copy of the folder its own server', async () => {
  await pageAddress(page);
  const copy = scratchFolder();
  cpSync(folder, copy, { recursive: true });
  vi.spyOn(process, 'cwd').mockReturnValue(copy);
  writeFileSync(join(copy, 'my page.html'), 'copy');
  expect(await (await fetch(await pageAddress('my page.html'))).text()).toBe('copy');
});

it.each([true, false])('says how to reach a page or a server only over ssh: %s', async (isOverSsh) => {
  vi.stubEnv('BROWSER', 'none');
  if (!isOverSsh) for (const name of ['SSH_CONNECTION', 'SSH_CLIENT', 'SSH_TTY']) vi.stubEnv(name, '');
  adviseTunnel('http://127.0.0.1:4321/secret/');
  await openPage(page);
  expect(/scp USER@SERVER:(["']).*my page\.html\1 \./.test(printed)).toBe(isOverSsh);
  expect(printed.includes('ssh -N -L 4321:127.0.0.1:4321 ')).toBe(isOverSsh);
});
