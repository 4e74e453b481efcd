/** Each file in Lab 2's private `test/beginners/` replaces one file of the solution. */

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { copySolution } from '../../cli/submissions.ts';
import { markAsOwnCode, runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';

it.each([
  ['http-no-end', 'http-server.ts', 'http', /GET \/github\n.*`end\(\)`.* 15 │.*--replay http-github/s],
  ['rpc-lost-this', 'rpc-server.ts', 'rpc-slow-call', /▸ 26 │.*loses its `this`/s],
  ['rpc-timer-not-cleared', 'rpc-client.ts', 'rpc-close', /timer is still open.*│.*setTimeout/s],
  ['rpc-union-field', 'rpc-client.ts', 'rpc-call', /rpc-client.ts:37/],
  [
    'transport-no-error-listener',
    'transport.ts',
    'tp-dead-peer',
    / 109 │.*ECONN\w+\s+means.*no\s+'error'\s+listener/s,
  ],
  ['transport-zero-falsy', 'transport.ts', 'tp-delivers', /node 0 ◀── node 1 +closes.*▸ 58 │/s],
  ['udp-bind-not-awaited', 'udp-server.ts', 'udp-upper-lower', / 14 │.*'listening'\s+event/s],
  ['udp-first-draft', 'udp-server.ts', 'udp-upper-lower', /its port is 0/],
])('explains %s', async (name, file, only, explanation) => {
  const home = scratchFolder();
  const folder = copySolution(home, 2);
  markAsOwnCode(folder);
  copyFileSync(join(privateFolder(readLab(2)), 'test/beginners', `${name}.txt`), join(folder, file));
  const { stdout } = await runCommand(home, 'lab2', '--check', '--only', only, '--impl', folder);
  expect(stdout).toMatch(explanation);
  expect(stdout).not.toMatch(/node:internal|submission\.js|runner\.cjs|Not final/);
});

it.each([
  [
    'only the pushes that were made, with their error',
    [2, 'framing.ts', 'frame-messages'],
    `export class FrameError extends Error { code = 'malformed'; }
    export class FrameDecoder { push(): void { throw new FrameError('no'); } }`,
    /onMessage\)\s+push\(<\w+>\) → throws FrameError "malformed"\s+(in \w+, which threw.*\s+)?\S*framing.ts:2/,
  ],
  [
    'the missing attempt of a retry that only pauses',
    [1, 'concurrency/retry.ts', 'retry-backs-off'],
    `export async function retry(attempt: any, { clock }: any) {
      await attempt(1).catch(() => {});
      for (let i = 0; i < 5000; i++) await clock.sleep(1);
    }`,
    /never called `attempt\(2\)`/,
  ],
])('shows %s', async (_, [number, file, only], code, explanation) => {
  const home = scratchFolder();
  const folder = copySolution(home, number);
  markAsOwnCode(folder);
  writeFileSync(join(folder, file), code);
  const { stdout } = await runCommand(
    home,
    `lab${number}`,
    '--check',
    '--only',
    only,
    '--impl',
    folder,
    '--verbose',
  );
  expect(stdout).toMatch(explanation);
});
