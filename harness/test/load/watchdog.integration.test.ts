import { build } from 'esbuild';
import { execa } from 'execa';
import { expect, it } from 'vitest';

const PROGRAM = `
import { writeSync } from 'node:fs';
import { startWatchdog } from '../../src/host/node/watchdog.ts';
import { sharedProgress } from '../../src/host/node/progress.ts';
import { markIdle, markProgress } from '../../src/node/progress.ts';

startWatchdog({ fd: 1, maxCpuMs: 1 }).then(() => {
  markProgress();
  sharedProgress.inSubmission[0] = 1;
  while (Atomics.load(sharedProgress.mark, 0) !== -1);
  markIdle();
  writeSync(1, 'the next check\\n');
});
// Without this, the process would end before the thread has started.
setInterval(() => {}, 1000);
`;

it('lets no further check start once it has decided to end the process', async () => {
  const { outputFiles } = await build({
    stdin: { contents: PROGRAM, loader: 'ts', resolveDir: import.meta.dirname },
    ...{ bundle: true, write: false, platform: 'node' },
  });
  const { stdout, signal } = await execa(process.execPath, { input: outputFiles[0].text, reject: false });
  expect(signal).toBe('SIGKILL');
  expect(JSON.parse(stdout)).toMatchObject({ type: 'stalled', cause: 'loop' });
});
