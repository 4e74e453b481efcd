/** A repository that `learn` made belongs to no course. It has no `labs/course.json`, and its manifest says so. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as z from 'zod';
import { parseValidJson } from '../files/json.ts';
import { MANIFEST } from './assignment-manifest.ts';
import type { Course } from './policy/course.ts';

export const SELF_STUDY_LABS: readonly number[] = [1, 2, 3, 4, 5, 6, 7];

/** The commands of such a repository, beside those of its labs. */
export const SELF_STUDY_COMMANDS: readonly string[] = ['start', 'test'];

/** The rules without a course: nothing is due, unsafe code is limited, and a lab is done when it has all its points. */
export const SELF_STUDY: Course = {
  isSelfStudy: true,
  title: 'Distributed systems',
  timeZone: 'UTC',
  passAt: 100,
  safetyLimit: true,
  labs: SELF_STUDY_LABS.map((number) => ({
    id: `lab${number}`,
    title: `Lab ${number}`,
    work: 'individual',
    grading: 'practice',
    hours: [0, 0],
    deadline: undefined,
  })),
  lastDay: undefined,
  slipDays: {
    free: 0,
    graceMinutes: 0,
    pointsPerExtraDay: 0,
    mode: 'lab-score',
    passing: 'before-deduction',
    passFail: 'ignore',
  },
  finalGrade: { labs: 100 },
};

/** Whether `learn` made the repository `root`. */
export function isSelfStudy(root: string): boolean {
  const manifest = join(root, MANIFEST);
  if (existsSync(join(root, 'labs', 'course.json')) || !existsSync(manifest)) return false;
  const marked = z.object({ isSelfStudy: z.literal(true) });
  return parseValidJson(readFileSync(manifest, 'utf8'), marked) !== undefined;
}

/** Whether `folder` is a learner's `skeletons/LAB`. Her files keep her rules when a clone runs them. */
export function isLearnersLab(folder: string): boolean {
  return isSelfStudy(resolve(folder, '..', '..'));
}
