/**
 * The judge process: reads a job from the first line of standard input. Further lines are ids of checks, which the parent process hands out
 * one at a time.
 */

import { judge } from '../judge/judge.ts';
import { Job } from '../judge/records.ts';
import { lineReader } from '../system/json-lines.ts';
import * as author from './author.ts';

const nextLine = lineReader(0);
void judge(Job.parse(JSON.parse(nextLine() ?? '')), author, nextLine);
