/** What a site is made from: the repository of a course's students, or the folder of someone who learns alone. */

import { toolRoot } from 'harness/runtime';
import type { Tree } from '../../course/assignment-manifest.ts';
import { type Lab, readLabOf } from '../../course/catalogue.ts';
import { readCourseHere } from '../../course/course-here.ts';
import type { Course } from '../../course/policy/course.ts';
import { SELF_STUDY } from '../../course/self-study.ts';
import { sha256 } from '../../files/hash.ts';
import { realPath } from '../../files/real-path.ts';
import { isEmptyFolder } from '../../files/staging.ts';
import { platformsIn, readCourseId, type TermRules } from '../../term/gradebook/gradebook.ts';
import { assignmentTree, guides } from '../handout/contents.ts';
import { withCoursePassages, withoutCoursePassages } from '../handout/course-passages.ts';
import { readLearnersLab, visitorTree } from '../learn/contents.ts';
import { TUTORIAL_GUIDE } from './paths.ts';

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
  /** The tutorial's Markdown, which still has its marks. A course's own manual may lack it. */
  readonly tutorial: string | undefined;
}

/** A site is a course's, unless the labs are those of the tool itself, and no private folder holds a term. */
export function readSiteSource(
  root: string,
  numbers: readonly number[],
  privateFolder: string,
  term: TermRules | undefined,
): SiteSource {
  const course = term?.course ?? readCourseHere();
  const isCourse = realPath(root) !== realPath(toolRoot()) || !isEmptyFolder(privateFolder);
  const labs = numbers.map((number) => (isCourse ? readLabOf(course, number) : readLearnersLab(number)));
  const tutorial = guides(root, labs).get(TUTORIAL_GUIDE)?.toString('utf8');
  return {
    id: sha256(`site of ${readCourseId() ?? 'the tool'}`).slice(0, 16),
    title: course.title,
    isCourse,
    course: isCourse ? course : SELF_STUDY,
    labs,
    repository: isCourse
      ? assignmentTree(root, labs, term, platformsIn(privateFolder))
      : visitorTree(root, labs),
    tutorial: tutorial && (isCourse ? withCoursePassages : withoutCoursePassages)(tutorial),
  };
}
