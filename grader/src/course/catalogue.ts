import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  courseRoot,
  type ExpectedCheck as Expected,
  type LabManifest,
  type Requirement,
} from 'harness/runtime';
import { sha256 } from '../files/hash.ts';
import { UsageError } from '../usage-error.ts';
import { BrokenLab, builtPart, canBuild, labFolders } from './built-labs.ts';
import { readCourseHere, textHere } from './course-here.ts';
import { numberOfFolder } from './lab-folders.ts';
import type { Course } from './policy/course.ts';
import { FULL_POINTS } from './policy/pass-mark.ts';
import { withStages } from './stages.ts';

/** A scored check of a lab. */
export interface ExpectedCheck extends Expected {
  /** Whether its part is a bonus, which is shown but not counted. */
  readonly bonus?: boolean;
}

interface CheckFile {
  readonly name: string;
  readonly code: string;
  readonly hidden: boolean;
}

/** A lab with everything that is needed to grade it. */
export interface Lab {
  readonly manifest: LabManifest;
  /** The numbered requirements of the handout. */
  readonly requirements: readonly Requirement[];
  readonly expected: readonly ExpectedCheck[];
  /** Whether this is a staff checkout, which has the hidden checks, or the solution of a lab that needs none. */
  readonly staff: boolean;
  /** The points of the hidden checks, even if they are not in this checkout. All points add up to 100. */
  readonly hiddenPoints: number;
  /** Bundled check files, public ones first. */
  readonly checks: readonly CheckFile[];
  /** The bundled code for running the lab as real processes. */
  readonly cluster?: { readonly name: string; readonly code: string };
  /** Whether `--cluster --load` has something to measure. */
  readonly hasLoad?: true;
  /** SHA-256 of the manifest and the checks. A score is valid only for this version. */
  readonly hash: string;
}

/** The data of a lab that judge processes need. */
export type JudgedLab = Pick<Lab, 'manifest' | 'expected'> & {
  readonly checks: readonly Omit<CheckFile, 'hidden'>[];
};

export { FULL_POINTS };

/** The numbers of all labs that have a folder, even if they are broken or the course doesn't list them. */
export function labNumbers(): number[] {
  return [...new Set(labFolders().map(numberOfFolder))];
}

/** The numbers of the labs that have a folder and that `course` lists. Commands use them unless `--lab` names others. */
export function listedLabNumbers(course: Course): number[] {
  return labNumbers().filter((number) => course.labs.some(({ id }) => id === `lab${number}`));
}

/**
 * Reads a lab with the `stages` of this checkout, and builds it first if it has changed. Throws `UsageError` if it is missing or broken.
 * A term can have other stages, so code about a term uses `readLabOf`.
 */
export function readLab(number: number): Lab {
  // Students get labs that already have the course's points.
  const hasStages = canBuild() && textHere().includes('"stages"');
  return readLabOf(hasStages ? readCourseHere() : undefined, number);
}

/** Like `readLab`, with the `stages` of another course. Without one, the lab is as its authors wrote it. */
export function readLabOf(course: Pick<Course, 'labs'> | undefined, number: number): Lab {
  const folder = folderOf(number);
  const stages = course?.labs.find(({ id }) => id === `lab${number}`)?.stages;
  const text = builtPart(folder, 'lab');
  const whole: Pick<Lab, 'manifest' | 'requirements' | 'expected' | 'checks' | 'cluster' | 'hasLoad'> =
    JSON.parse(text);
  const built = stages === undefined ? whole : withStages(whole, stages);
  const isBonus = (part: string) => built.manifest.parts.some(({ id, bonus }) => id === part && bonus);
  const expected = built.expected.map((check) => ({ ...check, ...(isBonus(check.part) && { bonus: true }) }));
  const publicPoints = expected
    .filter((check) => !check.hidden && !check.bonus)
    .reduce((sum, check) => sum + check.points, 0);
  return {
    ...built,
    expected,
    staff:
      whole.expected.some(({ hidden }) => hidden) ||
      (publicPoints >= FULL_POINTS && existsSync(join(privateFolder(built), 'solution'))),
    hiddenPoints: FULL_POINTS - publicPoints,
    hash: sha256(stages === undefined ? text : text + JSON.stringify(expected)),
  };
}

/** Only the manifest, for a lab whose checks may import given files that aren't generated yet. */
export function readManifest(number: number): LabManifest {
  return JSON.parse(builtPart(folderOf(number), 'manifest'));
}

function folderOf(number: number): string {
  const [folder, other] = labFolders().filter((name) => numberOfFolder(name) === number);
  if (folder === undefined) {
    throw new UsageError(`Lab ${number} doesn't exist. Available labs: ${labNumbers().join(', ')}`);
  }
  if (other !== undefined)
    throw new BrokenLab(
      folder,
      `labs/${folder} and labs/${other} have the same number. Renumber one, or move it out of labs/.`,
    );
  return folder;
}

/** The default folder for the student's files. */
export function skeletonFolder(lab: JudgedLab): string {
  return join(courseRoot(), 'skeletons', lab.manifest.folder);
}

/** The recorded run of a lab. */
export function exampleFile({ manifest }: Pick<Lab, 'manifest'>): string {
  return join(courseRoot(), 'labs', manifest.folder, 'example.json');
}

/** The folder with the staff files of a lab. It exists only in a staff checkout. */
export function privateFolder(lab: Pick<Lab, 'manifest'>, root = courseRoot()): string {
  return join(root, 'solutions-private', lab.manifest.folder);
}

/** Whether a lab runs processes of students. */
export function hasSockets({ manifest }: Pick<Lab, 'manifest'>): boolean {
  return manifest.processes !== undefined;
}
