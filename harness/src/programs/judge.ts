/**
 * The judge process: reads a job from the first line of standard input. Further lines are ids of checks, which the parent process hands out
 * one at a time.
 */

import { judge } from '../judge/judge.ts';
import { Job } from '../judge/records.ts';
import { lineReader } from '../system/json-lines.ts';
import * as author from './author.ts';

/** Called by `dist/judge.cjs`. The parent process kills this one after its last record; `beforeEnd` is called before. */
export async function run(beforeEnd: () => void): Promise<void> {
  const nextLine = lineReader(0);
  await judge(Job.parse(JSON.parse(nextLine() ?? '')), author, nextLine, beforeEnd);
}
