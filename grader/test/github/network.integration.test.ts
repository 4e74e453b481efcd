// @module-tag openssl
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, createConnection, type Server } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { gitAccess } from '../../src/platforms/github/git-access.ts';
import { connect } from '../../src/platforms/github/organization.ts';
import { scratchFolder } from '../scratch-folder.ts';

const home = scratchFolder();
const [cert, key] = [join(home, 'cert.pem'), join(home, 'key.pem')];
const portOf = (one: Server) => (one.address() as AddressInfo).port;
const host = (one: Server) => `127.0.0.1:${portOf(one)}`;
let tunnelCount = 0;

const enterprise = createSecureServer(({ url }, response) => {
  if (url === '/api/v3/users/ann')
    response.setHeader('content-type', 'application/json').end('{"login":"ann"}');
  else
    response.end(url?.endsWith('HEAD') ? 'ref: refs/heads/main\n' : `${'a'.repeat(40)}\trefs/heads/main\n`);
});
const proxy = createServer().on('connect', (_, socket) => {
  tunnelCount++;
  socket.write('HTTP/1.1 200 OK\r\n\r\n');
  pipeline(socket, createConnection(portOf(enterprise), '127.0.0.1'), socket, () => {});
});

beforeAll(async () => {
  await execa`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout ${key} -out ${cert}`;
  enterprise.setSecureContext({ cert: readFileSync(cert), key: readFileSync(key) });
  for (const one of [enterprise, proxy]) await once(one.listen(0, '127.0.0.1'), 'listening');
  writeFileSync(
    join(home, '.gitconfig'),
    `[http]\nproxy=${host(proxy)}\n[http "https://${host(enterprise)}"]\nsslCAInfo=~/cert.pem\n`,
  );
});
afterAll(() => {
  for (const one of [enterprise, proxy]) one.close().closeAllConnections();
});

const ISOLATED = { GIT_CONFIG_NOSYSTEM: '1', PATH: process.env.PATH };
const askApi = (variables: object) =>
  connect({
    ...ISOLATED,
    ...variables,
    GITHUB_API_URL: `https://${host(enterprise)}/api/v3/`,
    GITHUB_TOKEN: 'made-up',
    GITHUB_SECOND_MS: '0',
  }).github.user('ann');
function askGit(variables: object) {
  const url = `https://${host(enterprise)}/course/lab1-ann.git`;
  const env = { ...ISOLATED, ...gitAccess(url, 'made-up', { ...ISOLATED, ...variables }) };
  return execa('git', ['ls-remote', '--exit-code', url], { cwd: home, env, extendEnv: false });
}

describe.each([
  ['the API', askApi],
  ['git', askGit],
])('%s on an Enterprise host', (_, ask) => {
  it.each([
    ['a certificate', () => ({ GIT_SSL_CAINFO: cert }), false],
    ['a proxy', () => ({ GIT_SSL_CAINFO: cert, HTTPS_PROXY: `http://${host(proxy)}` }), true],
    ["git's settings", () => ({ HOME: home }), true],
    ['exceptions to the proxy', () => ({ HOME: home, NO_PROXY: '127.0.0.1' }), false],
  ])('uses %s', async (_, variables, isProxied) => {
    tunnelCount = 0;
    await ask(variables());
    expect(tunnelCount > 0).toBe(isProxied);
  });

  it('rejects an unknown certificate', async () => {
    await expect(ask({ GIT_SSL_NO_VERIFY: '1' })).rejects.toThrow(/certificate/);
  });
});
