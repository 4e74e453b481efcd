import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Body } from '../../src/checks/lab-test.ts';
import { judgeProcesses } from '../../src/judge/judge-processes.ts';
import { CheckJob, type Outcome } from '../../src/judge/records.ts';
import { builtFile } from '../../src/load/source/installation.ts';
import { WireLog } from '../../src/sockets/wire/log.ts';
import { bundleProgram } from '../sockets/student.ts';

const LIMIT_MS = 200;

/** Judges checks that never end. Returns their outcomes, and how often each one ran. */
async function judgeHanging(ids: readonly string[], isBusy: boolean, options: Partial<CheckJob> = {}) {
  const { code, files } = await bundleProgram('export const a = 1;', 'a');
  const runs = Object.fromEntries(ids.map((id) => [id, 0]));
  const bodies = new Map<string, Body<unknown>>(
    ids.map((id) => [
      id,
      async (student) => {
        runs[id] = (runs[id] ?? 0) + 1;
        return (student as { within(what: string, wait: Promise<void>): Promise<void> }).within(
          'no reply',
          new Promise(() => {}),
        );
      },
    ]),
  );
  const job = CheckJob.parse({
    ...{ submission: code, exports: files, checks: [], ids: [...ids], seeds: [1], limitMs: LIMIT_MS },
    ...{ locked: true, mode: 'processes', ...options },
  });
  const outcomes: Outcome[] = [];
  await judgeProcesses(
    job,
    bodies,
    builtFile('runner.cjs'),
    (record) => {
      if (record.type === 'end') outcomes.push(record.outcome);
    },
    () => isBusy,
  );
  return { outcomes, runs };
}

describe('a check that times out twice', () => {
  it('has failed', async () => {
    const { outcomes, runs } = await judgeHanging(['one'], false);
    expect(outcomes).toMatchObject([{ verdict: 'fail', failure: { message: 'no reply within 0.2 s' } }]);
    expect(runs).toEqual({ one: 2 });
  });

  it('gets more time and no verdict on a busy machine', async () => {
    const { outcomes } = await judgeHanging(['one'], true);
    expect(outcomes).toMatchObject([
      { verdict: 'inconclusive', cause: 'busy', failure: { message: 'no reply within 0.8 s' } },
    ]);
  });
});

it('later checks are not repeated once several have timed out twice', async () => {
  const ids = Array.from({ length: 12 }, (_, i) => `check-${i}`);
  const { outcomes, runs } = await judgeHanging(ids, false);
  expect(outcomes.map(({ verdict }) => verdict)).toEqual(ids.map(() => 'fail'));
  expect(runs['check-11']).toBe(1);
});

it('a timeout is a failure if nothing else runs', async () => {
  const { outcomes, runs } = await judgeHanging(['one'], true, { isAlone: true });
  expect(outcomes).toMatchObject([{ verdict: 'fail' }]);
  expect(runs).toEqual({ one: 1 });
});

it.each([
  [true, 'fail'],
  [undefined, 'inconclusive'],
])(
  'with failsSilence %s, silent processes on a busy machine get the verdict %s',
  async (failsSilence, verdict) => {
    // A real process would have to start within the limit, which depends on the machine's load.
    const silence = vi.spyOn(WireLog.prototype, 'isSilentFor').mockReturnValue(true);
    onTestFinished(() => silence.mockRestore());
    const { outcomes } = await judgeHanging(['one'], true, { failsSilence });
    expect(outcomes).toMatchObject([{ verdict }]);
  },
);
