/** The rules that depend on where students submit. */

import type { Course } from '../policy/course.ts';
import type { Platform } from './platform.ts';
import { BRANCH_RULE, GOING_BACK, MERGE_RULE, TIME_RULE } from './time-rule.ts';

/** Such as `Canvas`. Empty if the term has no uploads to a platform. */
function uploadSites(platforms: readonly Platform[]): string {
  return platforms.filter((one) => one !== 'GitHub' && one !== 'folder').join(' or ');
}

function takesFiles(platforms: readonly Platform[]): boolean {
  return platforms.length === 0 || platforms.some((one) => one !== 'GitHub');
}

export function submittingRules(course: Course, platforms: readonly Platform[]): string[] {
  const isOnGitHub = platforms.includes('GitHub');
  const sites = uploadSites(platforms);
  const rules: string[] = [];
  if (isOnGitHub && takesFiles(platforms))
    rules.push(
      `Staff tell you which labs you submit on GitHub, and which ${sites === '' ? 'as a zip file' : `in ${sites}`}.`,
    );
  if (isOnGitHub)
    rules.push(
      'On GitHub, each push to the default branch (usually main) submits the labs whose files it changed. Work on another branch counts only once you merge it.',
      "If GitHub's website shows your latest changes on the default branch, you have submitted them.",
      "The workflow Autograding Tests shows your public points. It is green only if you earn all of them, so a red cross doesn't mean that you fail.",
    );
  if (takesFiles(platforms))
    rules.push(
      `The command npm run ${course.labs[0]?.id} -- --zip writes a zip file with your code for that lab, and each lab has the same option. ${whereToSubmit(platforms)}. Write it again after each change.`,
    );
  if (course.labs.some(({ work }) => work === 'group'))
    rules.push('A group submits one solution, which counts for all its members.');
  return rules;
}

function whereToSubmit(platforms: readonly Platform[]): string {
  const sites = uploadSites(platforms);
  if (sites === '') return 'Submit it where staff tell you';
  return `Upload it to the lab's assignment in ${sites}${platforms.includes('folder') ? ', unless staff name another place' : ''}`;
}

export function timeRules(platforms: readonly Platform[]): string[] {
  return [
    ...(platforms.includes('GitHub') ? [BRANCH_RULE, `${TIME_RULE} ${GOING_BACK}`, MERGE_RULE] : []),
    ...(takesFiles(platforms)
      ? ['The time of a zip file is when you submit it, not the date of its files.']
      : []),
  ];
}

export function feedbackRules(course: Course, platforms: readonly Platform[]): string[] {
  const isOnGitHub = platforms.includes('GitHub');
  // Gradescope takes no files from staff.
  const sites = uploadSites(platforms.filter((one) => one !== 'Gradescope'));
  const rules: string[] = [];
  if (isOnGitHub)
    rules.push(
      "On GitHub, your score and the checks that failed are on the branch feedback of the lab's repository (lab-feedback if that name is taken). The lab's page there has a link to ask for a regrade.",
      'Your personal page, scores.md, has all your deadlines and scores. It is on that branch in the repository of your first individual lab. If you have none, staff send it to you.',
    );
  if (takesFiles(platforms))
    rules.push(
      `Staff return a page with your score, the checks that failed and your deadlines${sites === '' ? '' : ` in ${sites}`}. If you think that a check is wrong, ask them for a regrade.`,
    );
  if (course.earlyVerdict)
    rules.push(
      'From your deadline on, your feedback says whether your work passes so far. Your score and the hidden checks follow later.',
      ...(isOnGitHub
        ? [
            "The issue News about your labs mentions you when there is news, so keep GitHub's notifications on.",
          ]
        : []),
    );
  return rules;
}
