import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, type SourceFile } from 'harness/runtime';
import { mutated, readMutants, readReference } from '../src/authoring/lab/mutants.ts';
import { labsWithPrivatePart, variantNames } from '../src/authoring/lab/private-part.ts';
import { readVariant } from '../src/authoring/lab/sources.ts';
import {
  type Lab,
  listedLabNumbers,
  privateFolder,
  readLab,
  skeletonFolder,
} from '../src/course/catalogue.ts';
import type { Course } from '../src/course/policy/course.ts';
import { UsageError } from '../src/usage-error.ts';

/** A submission for a synthetic term. */
export interface Sample {
  /** Such as `reference` or `mutant asks-only-the-alive`. */
  readonly name: string;
  readonly kind: 'good' | 'flawed' | 'partial' | 'skeleton';
  readonly files: readonly SourceFile[];
}

/** A lab of a synthetic term. */
export interface TermLab {
  readonly id: string;
  /** Such as `lab3-failure-detector`. */
  readonly folder: string;
  readonly skeleton: readonly SourceFile[];
  readonly samples: readonly Sample[];
}

/** Each distinct submission takes time to grade. */
const MIN_SAMPLES = 12;

/** The labs of the course that have solutions. A larger class has more distinct submissions. */
export function termLabs(course: Course, students: number): TermLab[] {
  const solved = labsWithPrivatePart();
  const numbers = listedLabNumbers(course).filter((number) => solved.includes(number));
  if (numbers.length === 0)
    throw new UsageError('The demo needs the reference solutions, which are not in this repository.');
  return numbers.map((number) => termLab(readLab(number), Math.max(MIN_SAMPLES, students)));
}

/** A lab with its reference solution, its starter code, unfinished and alternative solutions, and mutants. */
export function termLab(lab: Lab, sampleCount = MIN_SAMPLES): TermLab {
  const { files: globs, folder, id } = lab.manifest;
  const reference = readReference(lab);
  const skeleton = readSubmission(skeletonFolder(lab), globs).files;
  const samples: Sample[] = [
    { name: 'reference', kind: 'good', files: reference },
    { name: 'skeleton', kind: 'skeleton', files: skeleton },
    ...partialSolutions(reference, skeleton),
    ...variantNames(lab)
      .slice(0, 2)
      .map((name): Sample => ({ name: `variant ${name}`, kind: 'good', files: readVariant(lab, name) })),
  ];
  const hasMutants = existsSync(join(privateFolder(lab), 'mutants'));
  const mutants = hasMutants ? readMutants(lab) : [];
  const count = Math.min(sampleCount - samples.length, mutants.length);
  // Evenly spaced, because mutants of the same file are next to each other.
  const chosen = Array.from(
    { length: count },
    (_, index) => mutants[Math.floor((index * mutants.length) / count)],
  ).filter((mutant) => mutant !== undefined);
  return {
    id,
    folder,
    skeleton,
    samples: [
      ...samples,
      ...chosen.map(
        (mutant): Sample => ({
          name: `mutant ${mutant.name}`,
          kind: 'flawed',
          files: mutated(reference, mutant),
        }),
      ),
    ],
  };
}

/** Solutions with one or two finished files and starter code in all others. */
function partialSolutions(reference: readonly SourceFile[], skeleton: readonly SourceFile[]): Sample[] {
  const changed = reference.filter(
    ({ path, text }) => skeleton.find((file) => file.path === path)?.text !== text,
  );
  return [1, 2].flatMap((count): Sample[] => {
    if (count >= changed.length) return [];
    const done = changed.slice(0, count).map(({ path }) => path);
    const files = reference.map((file) =>
      done.includes(file.path) ? file : (skeleton.find(({ path }) => path === file.path) ?? file),
    );
    return [{ name: `only ${done.join(' and ')}`, kind: 'partial', files }];
  });
}
