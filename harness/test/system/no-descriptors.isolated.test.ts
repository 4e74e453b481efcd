import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { NodeProcesses } from '../../src/cluster/node-processes.ts';
import { judgeTask } from '../../src/judge/judge-processes.ts';
import { runChecks } from '../../src/judge/supervisor.ts';
import { BARE_ENV, Child } from '../../src/system/child.ts';

const REASON = 'could not be started: this machine allows no more open files (EMFILE)';
const withReason = (subject: string) => expect.stringContaining(`${subject} ${REASON}`);

/** This process can open no further file until the test ends. Linux only. */
function forbidDescriptors(): void {
  const limit = (count: number) => `--pid=${process.pid} --nofile=${count}:`;
  // This process can't start the program that raises the limit again, so it starts it now.
  const restorer = spawn('sh', ['-c', `read line; prlimit ${limit(1024)}`]);
  onTestFinished(async () => {
    restorer.stdin.end();
    await once(restorer, 'close');
  });
  execFileSync('prlimit', limit(3).split(' '));
}

describe('without free file descriptors', { tags: ['prlimit'] }, () => {
  it('a child ends, and accepts all calls', async () => {
    forbidDescriptors();
    const child = new Child([process.execPath], { env: BARE_ENV });
    child.send(1);
    child.endInput();
    child.guard(1000);
    child.stop();
    expect(await child.ended).toMatchObject({ hasStarted: false, exit: expect.stringContaining(REASON) });
  });

  it('a submission is not examined', async () => {
    forbidDescriptors();
    await expect(
      runChecks({ ids: ['a'] }, { program: 'judge', guardMs: 60_000, heapMiB: 256 }),
    ).rejects.toMatchObject({
      name: 'NotExamined',
      message: withReason('the judge process'),
    });
  });

  it('checks that wait for another judge are not run, and no earlier check is blamed', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'judge-test-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const program = join(folder, 'judge.cjs');
    const records = [
      { type: 'declared', checks: ['a', 'b'] },
      { type: 'start', id: 'a' },
    ].map((record) => `${JSON.stringify(record)}\n`);
    writeFileSync(program, `require('fs').writeSync(3, ${JSON.stringify(records.join(''))})`);
    const onProgress = vi.fn().mockImplementationOnce(forbidDescriptors);
    const { outcomes } = await runChecks(
      { ids: ['a', 'b'] },
      { program, guardMs: 60_000, heapMiB: 256, onProgress },
    );
    const notRun = { verdict: 'inconclusive', cause: 'not-run', reason: withReason('the judge process') };
    expect(outcomes).toMatchObject([notRun, notRun]);
  });

  it('a check with processes is inconclusive', async () => {
    forbidDescriptors();
    const task = { id: 'a', check: 'a', code: '' };
    const body = (students) => students.start('node 0');
    const { outcome } = await judgeTask(task, body, { exports: {}, seeds: [1] }, 'runner', 60_000);
    expect(outcome).toMatchObject({
      verdict: 'inconclusive',
      cause: 'not-run',
      reason: withReason('node 0'),
    });
  });

  it('a cluster names the node that did not start', async () => {
    forbidDescriptors();
    const processes = new NodeProcesses({}, 2, 'trace', {});
    await expect(processes.start([0, 1])).rejects.toMatchObject({ message: withReason('node 0') });
    expect(processes.isUp(0)).toBe(false);
  });
});
