/** The files of a learner's repository: those of an assignment repository, without all that needs a course. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import type { Tree } from '../../course/assignment-manifest.ts';
import {
  type ExpectedCheck,
  FULL_POINTS,
  type Lab,
  readLabOf,
  readManifest,
} from '../../course/catalogue.ts';
import { SELF_STUDY_COMMANDS, SELF_STUDY_LABS } from '../../course/self-study.ts';
import { quote } from '../../course/shell-text.ts';
import { apportion } from '../../course/stages.ts';
import { repositoryTree } from '../handout/contents.ts';
import { withoutCoursePassages } from '../handout/course-passages.ts';

const README = 'grader/handout/learner-readme.md';
const VISITORS_README = 'grader/handout/visitor-readme.md';
const NEEDS_COURSE = /^(\.github\/|labs\/course\.schema\.json$)/;

/** `pathFromClone` leads from the clone `root` to the learner's folder. It is printed in her README. */
export function learnerTree(root: string, pathFromClone: string): Tree {
  const readme = readFileSync(join(toolRoot(), README), 'utf8').replace(/@FOLDER@(\S+)/, (_, below: string) =>
    quote(pathFromClone + below),
  );
  return selfStudyTree(root, SELF_STUDY_LABS.map(readLearnersLab), readme);
}

/** The same folder for a site's visitor, who has no clone, and only the site's labs. */
export function visitorTree(root: string, labs: readonly Lab[]): Tree {
  return selfStudyTree(root, labs, readFileSync(join(toolRoot(), VISITORS_README), 'utf8'));
}

export function readLearnersLab(number: number): Lab {
  return withPublicPoints(readLabOf(undefined, number));
}

function selfStudyTree(root: string, labs: readonly Lab[], readme: string): Tree {
  return repositoryTree(root, labs, {
    ownFiles: new Map([['README.md', Buffer.from(readme)]]),
    leftOut: NEEDS_COURSE,
    commands: SELF_STUDY_COMMANDS,
    editPage: withoutCoursePassages,
    isSelfStudy: true,
  });
}

/** The files from which the checks load her code. */
export function entryFiles(): string[] {
  return SELF_STUDY_LABS.map(readManifest).flatMap(({ folder, exports }) =>
    Object.values(exports).map((path) => `skeletons/${folder}/${path}`),
  );
}

/** Scales the public checks to all points. Hidden ones stay with no points, so that the handout keeps the requirements that they test. */
export function withPublicPoints(lab: Lab): Lab {
  const weightOf = ({ hidden, bonus, points }: ExpectedCheck): number => (hidden || bonus ? 0 : points);
  const shares = apportion(lab.expected.map(weightOf), FULL_POINTS);
  const expected = lab.expected.map((check, i) =>
    check.bonus ? check : { ...check, points: shares[i] ?? 0 },
  );
  return { ...lab, expected, hiddenPoints: 0 };
}
