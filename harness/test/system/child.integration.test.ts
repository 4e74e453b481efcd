import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { BARE_ENV, Child } from '../../src/system/child.ts';

afterEach(() => vi.useRealTimers());

const FOREVER = 'setInterval(() => {}, 1000);';

function start(code, options = {}) {
  const prelude = `const write = (text) => require('fs').writeSync(3, text);`;
  const child = new Child([process.execPath, '-e', prelude + code], { env: BARE_ENV, ...options });
  const records = [];
  child.onRecord = (record) => records.push(record);
  return { child, records };
}

it('reports all records before the end, and how the process ended', async () => {
  const { child, records } = start(
    `write('{"a":'); write('1}\\nno json\\n'); write(require('fs').readFileSync(0)); console.error('oops'); process.exit(7)`,
  );
  child.send('a\u2028b');
  child.endInput();
  expect(await child.ended).toMatchObject({ ending: 'itself', exit: 'exit code 7', stderr: 'oops\n' });
  expect(records).toEqual([{ a: 1 }, undefined, 'a\u2028b']);
});

it('reports a program that is missing', async () => {
  const { exit } = await new Child(['/no/such/program'], { env: BARE_ENV }).ended;
  expect(exit).toMatch(/^could not be started: .*ENOENT/);
});

it('reports an error that Node throws at the start', async () => {
  expect(await new Child(['no\0program'], { env: BARE_ENV }).ended).toMatchObject({ hasStarted: false });
});

it('passes on only the given environment', async () => {
  vi.stubEnv('SECRET', '1');
  const { child, records } = start(`write(JSON.stringify([process.env.SECRET, process.env.TZ]) + '\\n')`);
  await child.ended;
  expect(records).toEqual([[null, 'UTC']]);
});

it.each([{ maxLine: 1000 }, { maxOutput: 1000 }])('stops a flood: %o', async (options) => {
  const { child } = start(`write('x'.repeat(1001)); ${FOREVER}`, options);
  expect((await child.ended).ending).toBe('flood');
});

it('ends a descendant that keeps the pipes open', async () => {
  const { child } = start(
    `require('child_process').spawn(process.execPath, ['-e', '${FOREVER}'], { stdio: [0, 1, 2, 3] }).unref()`,
  );
  expect(await child.ended).toMatchObject({ ending: 'itself', exitCode: 0 });
});

it('keeps the first cause of a stop', async () => {
  const { child } = start(FOREVER);
  child.stopOn(AbortSignal.abort());
  child.stop('flood');
  expect((await child.ended).ending).toBe('stopped');
});

it('reads a record that arrived while this process was blocked, before it reports silence', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'child-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const written = join(folder, 'written');
  // After an immediate, as after a timer, the event loop reads input before it runs new immediates.
  // The child starts in the same turn, so that its record can't be read any earlier.
  await new Promise(setImmediate);
  const { child, records } = start(
    `write('1\\n'); require('fs').writeFileSync(${JSON.stringify(written)}, ''); process.stdin.resume()`,
  );
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  child.guard(1000);
  while (!existsSync(written));
  vi.runAllTimers();
  await new Promise(setImmediate);
  child.endInput();
  expect([(await child.ended).ending, records]).toEqual(['itself', [1]]);
});

it('counts silence from the last record', async () => {
  const { child } = start(`process.stdin.on('data', write)`);
  const echo = () =>
    new Promise((resolve) => {
      child.onRecord = resolve;
      child.send(1);
    });
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  child.guard(1000);
  for (let i = 0; i < 10; i++) {
    vi.advanceTimersByTime(999);
    expect(await Promise.race([echo(), child.ended])).toBe(1);
  }
  vi.runAllTimers();
  expect((await child.ended).ending).toBe('silent');
});
