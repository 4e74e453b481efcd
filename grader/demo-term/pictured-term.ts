/** The term in the screenshots of docs/. It has only the submissions that they show, so it is graded quickly. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { mutated, readMutants, readReference } from '../src/authoring/lab/mutants.ts';
import { readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { feedbackPages } from '../src/platforms/github/feedback-pages.ts';
import { readBook } from '../src/term/gradebook/book/book.ts';
import { readPolicy } from '../src/term/gradebook/tables/policy.ts';
import { termOf } from '../src/term/gradebook/term.ts';
import { termCourse } from './course.ts';
import { type PlannedPush, planTerm } from './plan.ts';
import { type Sample, termLab } from './samples.ts';
import { createTerm } from './term.ts';

const SIZE = { students: 8, groups: 4, seed: 0 };

/** Creates a term without results, in which four groups submit different code for Lab 4. The first submits this mutant. */
export function createPicturedTerm(folder: string, mutant: string): void {
  const lab = readLab(4);
  const sampled = termLab(lab);
  const whole = termCourse(readCourseHere());
  const course = { ...whole, labs: whole.labs.filter(({ id }) => id === sampled.id) };
  const [flawed] = readMutants(lab)
    .filter(({ name }) => name === mutant)
    .map((one): Sample => ({ name: one.name, kind: 'flawed', files: mutated(readReference(lab), one) }));
  const good = sampled.samples.filter(({ kind }) => kind === 'good');
  const partial = sampled.samples.findLast(({ kind }) => kind === 'partial');
  const { groups } = planTerm(course, [], SIZE);
  // The last names of a class test how pages escape them, so these come from a larger one.
  const students = planTerm(course, [], { ...SIZE, students: 20 }).students.slice(0, SIZE.students);
  const push = (index: number, sample: Sample | undefined, time: string): PlannedPush => {
    const { group: owner, members: [by] = [] } = groups.get(sampled.id)?.[index] ?? {};
    if (!owner || !by || !sample) throw new Error(`Lab 4 has no submission for group ${index + 1}`);
    const at = Temporal.Instant.from(time);
    return { lab: sampled.id, owner, by, sample, at, timeSource: 'push', sequence: 0 };
  };
  const pushes: PlannedPush[] = [
    push(0, flawed, '2020-03-19T20:41Z'),
    push(1, good[0], '2020-03-21T14:07Z'),
    push(2, good[1], '2020-03-18T15:26Z'),
    push(2, partial, '2020-03-20T09:12Z'),
    { ...push(3, good[2], '2020-03-19T17:53Z'), timeSource: 'commit-unverified' },
  ];
  createTerm(folder, course, [sampled], SIZE, { students, groups, pushes });
  // The demo's decisions are about a course with five labs.
  for (const table of ['extensions', 'exemptions', 'adjustments']) rmSync(join(folder, `${table}.csv`));
}

/** The released feedback of the first group that has a picture of a failure, by path. */
export function picturedFeedback(folder: string): ReadonlyMap<string, string> {
  const term = termOf(readBook(folder, readPolicy(folder).course));
  for (const { work } of term.labs.flatMap(({ id, owners }) => (id === 'lab4' ? owners : []))) {
    const pages = feedbackPages(term, ['lab4'], work.owner, 'https://example.org');
    if ([...pages.keys()].some((path) => path.endsWith('.svg'))) return pages;
  }
  throw new Error('no group has a released failure with a picture');
}
