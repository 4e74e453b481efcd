import { FILE, textHere } from '../../../course/course-here.ts';
import { readAnnouncedCourse } from '../../../course/rules/announced-course.ts';
import { rulesPage } from '../../../feedback/formats/rules-page.ts';
import { type Command, command } from '../../parsing/command.ts';

export const RULES_COMMAND: Command = command({
  name: 'rules',
  purpose: `Checks ${FILE}, and prints its rules as students get them.`,
  example: '',
  options: () => ({}),
  run: () => {
    console.log(rulesPage(readAnnouncedCourse(textHere(), FILE)).trimEnd());
    return 0;
  },
});
