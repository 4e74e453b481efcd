/**
 * The judge process: reads a job from the first line of standard input. Further lines are ids of checks, which the parent process hands out
 * one at a time. An empty line ends them, and a job that `isKept` can be followed by another.
 */

import * as author from '../author.ts';
import { judge } from '../judge/judge.ts';
import { CheckJob, Job } from '../judge/records.ts';
import { lineReader } from '../system/json-lines.ts';

const nextLine = lineReader(0);

void judge(Job.parse(JSON.parse(nextLine() ?? '')), author, {
  nextId: () => nextLine() || undefined,
  nextJob: () => {
    const line = nextLine();
    return line === undefined ? undefined : CheckJob.parse(JSON.parse(line));
  },
});
