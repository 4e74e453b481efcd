import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { StepperProcess } from '../../../../src/feedback/viewer/stepper/stepper-process.ts';
import { scratchFolder } from '../../../scratch-folder.ts';

afterEach(() => vi.useRealTimers());

function ask(code) {
  const program = join(scratchFolder(), 'stepper.cjs');
  writeFileSync(program, code);
  return new StepperProcess(program).ask({ type: 'view', at: 0 });
}

it('blames the machine if the stepper stays silent', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const answer = ask('process.stdin.resume()');
  vi.runAllTimers();
  expect(await answer).toMatchObject({ ended: true, error: expect.stringContaining('the machine is busy') });
});

it('says why the stepper could not be started', async () => {
  vi.stubGlobal('process', Object.create(process, { execPath: { value: '/no/such/node' } }));
  const answer = ask('');
  vi.unstubAllGlobals();
  expect((await answer).error).toMatch(/^the stepper could not be started: .*ENOENT/);
});

it.each([
  ['process.exit(3)', 'the stepper process ended (exit code 3)'],
  [`console.error('FATAL ERROR: JavaScript heap out of memory' + '.'.repeat(5000))`, 'ran out of memory'],
  [`require('fs').writeSync(3, '{"type":"stalled","cause":"loop","frames":[]}\\n')`, 's of processor time'],
])('names the cause of its end: %s', async (code, cause) => {
  expect(await ask(code)).toMatchObject({ ended: true, error: expect.stringContaining(cause) });
});
