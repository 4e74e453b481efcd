import { labNumbers } from '../../../course/catalogue.ts';
import { FILE, readCourseHere, textHere } from '../../../course/course-here.ts';
import { readGradable } from '../../../course/parse-labs.ts';
import type { Course } from '../../../course/policy/course.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { passes, passMarkOf } from '../../../course/policy/pass-mark.ts';
import { readAnnouncedCourse } from '../../../course/rules/announced-course.ts';
import { rulesPage } from '../../../feedback/formats/rules-page.ts';
import { announceTermRules, platformsIn, privateFolderPath } from '../../../term/gradebook/gradebook.ts';
import { type Command, command } from '../../parsing/command.ts';

/** The audits of our labs show that work which skips the main task earns no more than this. */
const MAX_UNFINISHED_POINTS = 60;

export const RULES_COMMAND: Command = command({
  name: 'rules',
  purpose: `Checks ${FILE}, and prints the rules as students get them.`,
  example: '',
  options: () => ({}),
  run: () => {
    const here = { path: FILE, course: readCourseHere(), text: textHere() };
    const folder = privateFolderPath(undefined);
    const { path, course, text } = announceTermRules(folder) ?? here;
    const missing = course.labs.filter(({ id }) => !labNumbers().includes(labNumber(id)));
    // The stages of a broken lab can't be checked, so it must be fixed first.
    for (const lab of course.labs)
      if (lab.stages && !missing.includes(lab)) readGradable(course, labNumber(lab.id));
    console.log(rulesPage(readAnnouncedCourse(text, path), platformsIn(folder)).trimEnd());
    for (const { id } of missing)
      console.error(`Warning: ${id} has no folder in labs/. Add the folder, or remove the lab from ${path}.`);
    warnOfLowScores(course, path);
    return 0;
  },
});

function warnOfLowScores(course: Course, path: string): void {
  const labs = course.labs
    .filter(
      ({ id, grading }) => grading !== 'practice' && passes(MAX_UNFINISHED_POINTS, passMarkOf(course, id)),
    )
    .map(({ id }) => labName(id));
  if (labs.length === 0) return;
  console.error(
    [
      `Warning: unfinished work may pass ${new Intl.ListFormat('en').format(labs)}.`,
      `The labs are designed for a passing score above ${MAX_UNFINISHED_POINTS}: work that skips the main task can earn up to ${MAX_UNFINISHED_POINTS} points.`,
      `To prevent this, give ${labs.length === 1 ? 'this lab' : 'each of these labs'} "passAt": ${MAX_UNFINISHED_POINTS + 1} in ${path}.`,
    ].join('\n'),
  );
}
