import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { applyMutant, readMutants } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { solutionOf } from '../cli/submissions.ts';
import { markAsOwnCode, runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** Delays the large messages. It counts timers, as the check does, so load doesn't change which of them waits longer. */
const PAUSE = `
let pause: Promise<void> | undefined;
const sendNow = Transport.prototype.send;
Transport.prototype.send = async function (to, message) {
  if (typeof message === 'object') {
    pause ??= (async () => {
      for (let i = 0; i < 20; i++) await new Promise((resolve) => setTimeout(resolve, 10));
    })();
    await pause;
  }
  return sendNow.call(this, to, message);
};
`;

async function checkWithPause(folder: string) {
  appendFileSync(join(folder, 'transport.ts'), PAUSE);
  markAsOwnCode(folder);
  const args = ['--check', '--only', 'tp-slow-peer', '--json', '--impl', folder];
  const { checks } = JSON.parse((await runCommand(scratchFolder(), 'lab2', ...args)).stdout);
  return checks.find(({ id }) => id === 'tp-slow-peer');
}

it('passes a correct transport whose sends pause', async () => {
  const folder = scratchFolder();
  cpSync(solutionOf(2), folder, { recursive: true });
  expect(await checkWithPause(folder)).toMatchObject({ verdict: 'pass' });
});

it('fails a transport that writes to a full socket, even if its sends pause', async () => {
  const [lab, folder] = [readLab(2), join(scratchFolder(), 'mutant')];
  applyMutant(
    lab,
    readMutants(lab).find(({ name }) => name === 'drain-ignored'),
    folder,
  );
  expect(await checkWithPause(folder)).toMatchObject({
    verdict: 'fail',
    failure: { message: expect.stringContaining('wait while node 1 does not read') },
  });
});
