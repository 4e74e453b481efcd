/** The terms in the screenshots of docs/. They have only the pictured submissions, so they are graded quickly. */

import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { mutated, readMutants, readReference } from '../src/authoring/lab/mutants.ts';
import { readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { feedbackPages } from '../src/platforms/github/feedback-pages.ts';
import { addPlatformRules } from '../src/platforms/rules.ts';
import { readBook, readPolicy, recordSeen, termOf } from '../src/term/gradebook/gradebook.ts';
import { termCourse } from './course.ts';
import { type PlannedPush, planTerm } from './plan.ts';
import { type Sample, termLab } from './samples.ts';
import { createTerm } from './term.ts';

addPlatformRules();

const SIZE = { students: 8, groups: 4, seed: 0 };

/** Creates a term without results, in which four groups submit different code for Lab 4. The first submits this mutant. */
export function createPicturedTerm(folder: string, mutant: string): void {
  const lab = readLab(4);
  const sampled = termLab(lab);
  // Without oral exams, the pages have no empty column for them.
  const { oralExam: _, ...whole } = termCourse(readCourseHere());
  const course = {
    ...whole,
    oralExamRequired: false,
    labs: whole.labs.filter(({ id }) => id === sampled.id),
  };
  const [flawed] = readMutants(lab)
    .filter(({ name }) => name === mutant)
    .map((one): Sample => ({ name: one.name, kind: 'flawed', files: mutated(readReference(lab), one) }));
  const good = sampled.samples.filter(({ kind }) => kind === 'good');
  const partial = sampled.samples.findLast(({ kind }) => kind === 'partial');
  const { students, groups } = planTerm(course, [], SIZE);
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
  // The demo's decisions and marks are about a course with five labs.
  for (const table of ['extensions', 'exemptions', 'adjustments', 'marks'])
    rmSync(join(folder, `${table}.csv`));
  recordSeen(
    folder,
    pushes.map(({ owner }) => ({ lab: sampled.id, what: 'github', owner, at: '2020-04-23T04:00:00Z' })),
  );
}

/** Creates a term without results, in which one student submits the folder `solution` for Lab 12. */
export function createExamTerm(folder: string, solution: string): void {
  const course = termCourse(readCourseHere());
  const lab = {
    id: 'lab12',
    title: 'Broadcast',
    work: 'individual',
    grading: 'points',
    weight: 1,
    hours: [2, 4],
    deadline: course.lastDay,
  };
  cpSync(solution, join(folder, 'cleo'), { recursive: true });
  writeFileSync(join(folder, 'course.json'), JSON.stringify({ ...course, labs: [lab] }));
  writeFileSync(join(folder, 'roster.csv'), 'name,studentId,login,email\nCleo Ruud,240027,cleo,\n');
  writeFileSync(
    join(folder, 'submissions.csv'),
    'lab,owner,repository,commit,submittedAt,timeSource,sequence\nlab12,cleo,cleo,,2020-03-19T12:00:00Z,staff,0\n',
  );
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
