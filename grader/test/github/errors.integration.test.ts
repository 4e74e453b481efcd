// @module-tag unix
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { git } from '../../src/git.ts';
import { gitAccess } from '../../src/platforms/github/git-access.ts';
import { connect } from '../../src/platforms/github/organization.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** Runs `script` in place of git. */
function standIn(script: string) {
  const folder = scratchFolder();
  writeFileSync(join(folder, 'git'), `#!/bin/sh\nprintf x >> calls\n${script}\n`, { mode: 0o755 });
  const env = { ...gitAccess('file:///course', 'made-up'), PATH: `${folder}:${process.env.PATH}` };
  return {
    run: (command: string) => git(folder, command.split(' '), { env }).toString(),
    callCount: () => readFileSync(join(folder, 'calls')).length,
  };
}

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it.each(['push', 'clone', 'ls-remote', '-c a.b=c fetch'])('repeats git %s after an error', (command) => {
  expect(standIn('grep xx calls').run(command)).toBe('xx\n');
});

it.each([
  ['push', 2],
  ['show push', 1],
])('gives up git %s after attempt %i', (command, count) => {
  const { run, callCount } = standIn('exit 1');
  expect(() => run(command)).toThrow('exit code 1');
  expect(callCount()).toBe(count);
});

it("reports all of git's error, without credentials", () => {
  const { run } = standIn(`cat >&2 <<END
remote: Internal Server Error for made-up
remote: $GIT_CONFIG_VALUE_0
hint: pull first
error: no reply from http://ta:secret@proxy.example
END
exit 1`);
  expect(() => run('push')).toThrow(
    'remote: Internal Server Error for ***; remote: Authorization: Basic ***; error: no reply from http://***@proxy.example',
  );
});

it('stops git if the server never answers', async () => {
  const url = await serve(() => {});
  expect(() => git(scratchFolder(), ['ls-remote', url], { timeoutMs: 100 })).toThrow(
    "git ls-remote didn't finish",
  );
});

it('prints no warning about a deprecated request', async () => {
  const warn = vi.spyOn(console, 'warn');
  onTestFinished(() => warn.mockRestore());
  const url = await serve((_, response) =>
    response.writeHead(200, { 'content-type': 'application/json', deprecation: 'true' }).end('{}'),
  );
  await connect({ GITHUB_API_URL: url, GITHUB_TOKEN: 'made-up' }).github.closeIssue('course', 'lab1-ann', 1);
  expect(warn).not.toHaveBeenCalled();
});

it('rejects a token of several lines without quoting it', () => {
  expect(() => connect({ GITHUB_TOKEN: 'made-up\nuser: ta' })).toThrow(
    /^\$GITHUB_TOKEN has several lines(?!.*made-up)/,
  );
});
