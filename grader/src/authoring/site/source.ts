/** What a site is made from: the repository of a course's students, or the folder of someone who learns alone. */
import { existsSync } from 'node:fs';
import { toolRoot } from 'harness/runtime';
import type { Tree } from '../../course/assignment-manifest.ts';
import { type Lab, readLabOf } from '../../course/catalogue.ts';
import { readCourseHere } from '../../course/course-here.ts';
import type { Course } from '../../course/policy/course.ts';
import { SELF_STUDY } from '../../course/self-study.ts';
import { sha256 } from '../../files/hash.ts';
import { realPath } from '../../files/real-path.ts';
import type { TermRules } from '../../term/gradebook/age/student-rules.ts';
import { readCourseId } from '../../term/gradebook/folder/course-id.ts';
import { assignmentTree } from '../handout/contents.ts';
import { readLearnersLab, visitorTree } from '../learn/contents.ts';

export interface SiteSource {
  /** The same for all sites of a course, whatever their labs and rules are. */
  readonly id: string;
  readonly title: string;
  readonly isCourse: boolean;
  /** The rules of `--check` in `repository`. */
  readonly course: Course;
  /** With the points that they have in `repository`. They may have hidden checks, so a site takes its checks from there. */
  readonly labs: readonly Lab[];
  readonly repository: Tree;
}

/** A site is a course's, unless it is made by the tool itself, and there is no private folder. */
export function readSiteSource(
  root: string,
  numbers: readonly number[],
  privateFolder: string,
  term: TermRules | undefined,
): SiteSource {
  const course = term?.course ?? readCourseHere();
  const { title } = course;
  const id = sha256(`site of ${readCourseId() ?? 'the tool'}`).slice(0, 16);
  if (realPath(root) === realPath(toolRoot()) && !existsSync(privateFolder)) {
    const labs = numbers.map(readLearnersLab);
    return { id, title, isCourse: false, course: SELF_STUDY, labs, repository: visitorTree(root, labs) };
  }
  const labs = numbers.map((number) => readLabOf(course, number));
  return { id, title, isCourse: true, course, labs, repository: assignmentTree(root, labs, term) };
}
