/** Each file in Lab 2's private `beginners/` replaces one file of the solution. */

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { copySolution } from '../cli/submissions.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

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
])('explains %s on one screen', async (name, file, only, explanation) => {
  const home = scratchFolder();
  const folder = copySolution(home, 2);
  copyFileSync(join(privateFolder(readLab(2)), 'beginners', `${name}.txt`), join(folder, file));
  const { stdout } = await runCommand(home, 'lab2', '--check', '--only', only, '--impl', folder);
  expect(stdout).toMatch(explanation);
  expect(stdout).not.toMatch(/node:internal|submission\.js|runner\.cjs|Provisional/);
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
});
