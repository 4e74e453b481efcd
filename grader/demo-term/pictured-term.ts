/** The term in the screenshots of docs/. It has only the submissions that they show, so it is graded quickly. */

import { mutated, readMutants, readReference } from '../src/authoring/lab/mutants.ts';
import { readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { feedbackPages } from '../src/platforms/github/feedback-pages.ts';
import { readBook } from '../src/term/gradebook/book/book.ts';
import { readPolicy } from '../src/term/gradebook/tables/policy.ts';
import { termOf } from '../src/term/gradebook/term.ts';
import { termCourse } from './course.ts';
import { type Sample, termLab } from './samples.ts';
import { createTerm } from './term.ts';

/** Creates a term without results, in which groups submit Lab 4: the starter code, the solution, or this mutant. */
export function createPicturedTerm(folder: string, mutant: string): void {
  const lab = readLab(4);
  const all = termLab(lab);
  const reference = readReference(lab);
  const samples: Sample[] = [
    ...readMutants(lab)
      .filter(({ name }) => name === mutant)
      .map((one): Sample => ({ name: one.name, kind: 'flawed', files: mutated(reference, one) })),
    { name: 'reference', kind: 'good', files: reference },
    { name: 'skeleton', kind: 'partial', files: all.skeleton },
  ];
  createTerm(folder, termCourse(readCourseHere()), [{ ...all, samples }], {
    students: 20,
    groups: 8,
    seed: 0,
  });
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
