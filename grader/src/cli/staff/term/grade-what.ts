/** Chooses what `npm run grade` does, by its first argument. */

import { BrokenLab } from '../../../course/built-labs.ts';
import { hasSockets, listedLabNumbers, readLabOf } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import { parseLabs } from '../../../course/parse-labs.ts';
import type { Course } from '../../../course/policy/course.ts';
import {
  privateFolderAt,
  privateFolderPath,
  readCourseOf,
  requireOwnCourse,
} from '../../../term/gradebook/gradebook.ts';
import { askingAboutChecks } from '../../../term/grading/replaced-checks.ts';
import { UsageError } from '../../../usage-error.ts';
import { askInTerminal } from '../ask.ts';
import { type GradeOptions, gradeCommand } from './grade.ts';
import { printNextStep } from './status.ts';

/** A broken lab can't be graded, so it needs nothing of the jail. */
function usesSockets(course: Course, number: number): boolean {
  try {
    return hasSockets(readLabOf(course, number));
  } catch (error) {
    if (error instanceof BrokenLab) return false;
    throw error;
  }
}

interface WhatOptions extends GradeOptions {
  readonly shard?: string | undefined;
  readonly student?: string | undefined;
  readonly jobs?: number | undefined;
  readonly pseudonyms: boolean;
}

/** `npm run grade`: runs the command in the first argument, or grades submissions. Returns the exit code. */
export async function gradeWhat(options: WhatOptions): Promise<number> {
  const [first, ...rest] = options.submissions;
  if (first !== 'batch') {
    const [name] =
      Object.entries({
        shard: options.shard,
        jobs: options.jobs,
        student: options.student,
        pseudonyms: options.pseudonyms || undefined,
      }).find(([, value]) => value !== undefined) ?? [];
    if (name !== undefined)
      throw new UsageError(`--${name} requires batch:  ${commandLine('grade', `batch --${name}`)}`);
  }
  switch (first) {
    case undefined:
      throw new UsageError(
        'Specify a submission (a repository, a bundle or a folder), or a command such as batch. See --help.',
      );
    case 'doctor': {
      const { doctor } = await import('../../../jail/doctor.ts');
      const { withSandbox } = await import('../../../jail/open.ts');
      const course = readCourseOf(privateFolderPath(options.private));
      const needsInner = listedLabNumbers(course).some((number) => usesSockets(course, number));
      return withSandbox('bubblewrap', (sandbox) => doctor(sandbox, needsInner));
    }
    case 'batch': {
      if (rest.length > 0)
        throw new UsageError(
          "`batch` grades the submissions in submissions.csv of the private folder. Don't list any on the command line.",
        );
      for (const [name, isGiven] of Object.entries({
        commit: options.commit !== undefined,
        json: options.json,
      })) {
        if (isGiven) throw new UsageError(`--${name} can't be used with batch.`);
      }
      const { batch } = await import('../../../term/grading/batch.ts');
      const exitCode = await batch(readCourseOf(privateFolderPath(options.private)), {
        ...options,
        ask: askInTerminal,
      });
      if (options.out === undefined && !options.pseudonyms) printNextStep(options);
      return exitCode;
    }
    case 'merge': {
      const { merge } = await import('../../../term/grading/merge.ts');
      const exitCode = await askingAboutChecks(askInTerminal, () => merge(rest, options));
      if (options.out === undefined) printNextStep(options);
      return exitCode;
    }
    case 'seeds': {
      const { drawSeeds } = await import('../../../term/gradebook/gradebook.ts');
      const named = options.labs === undefined ? undefined : parseLabs(options.labs);
      const folder = privateFolderAt(options.private);
      requireOwnCourse(folder);
      const labs = (named ?? listedLabNumbers(readCourseOf(folder))).map((number) => `lab${number}`);
      drawSeeds(folder, labs);
      console.log(`${folder} has secret seeds for ${labs.join(', ')}.`);
      return 0;
    }
    default:
      return gradeCommand(readCourseOf(privateFolderPath(options.private)), options);
  }
}
