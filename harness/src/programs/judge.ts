/**
 * The judge process: reads a job from the first line of standard input. Further lines are ids of checks, which the parent process hands out
 * one at a time. An empty line ends them, and a job that `isKept` can be followed by another.
 */

import { fileURLToPath } from 'node:url';
import * as author from '../author.ts';
import { withSmallYoungSpace } from '../host/node/node-options.ts';
import { startWatchdog } from '../host/node/watchdog.ts';
import { judge } from '../judge/judge.ts';
import type { JudgeHost } from '../judge/judge-host.ts';
import { CheckJob, Job } from '../judge/records.ts';
import { lineReader, RECORD_FD, writeRecord } from '../system/json-lines.ts';

/** A run that grows by this part of the heap is stopped while its line can still be found. */
const MAX_HEAP_SHARE = 0.5;

const nextLine = lineReader(0);

const host: JudgeHost = {
  write: (record) => writeRecord(record),
  nextId: async () => nextLine() || undefined,
  async nextJob() {
    const line = nextLine();
    return line === undefined ? undefined : CheckJob.parse(JSON.parse(line));
  },
  async watch(limitMs, locate) {
    const maxBytes = locate && locate.heapMiB * 1024 * 1024 * MAX_HEAP_SHARE;
    const started = startWatchdog({ fd: RECORD_FD, maxCpuMs: limitMs, maxBytes });
    // A run can use up the memory before the thread has started, but not the time.
    if (locate !== undefined) await started;
  },
  runRecording: withSmallYoungSpace,
  async judgeProcesses(job, bodies) {
    const { judgeProcesses } = await import('../judge/judge-processes.ts');
    await judgeProcesses(job, bodies, fileURLToPath(new URL('./runner.cjs', import.meta.url)), host.write);
  },
};

void judge(Job.parse(JSON.parse(nextLine() ?? '')), author, host).then(() => {
  // The parent kills the process at this record, so the code cache must be saved first.
  process.once('exit', () => host.write({ type: 'finished' }));
  process.exit(0);
});
