import * as z from 'zod';
import { parseJson } from '../../files/json.ts';
import { type Course, readCourse } from '../policy/course.ts';
import { mapTimes, timesIn } from '../policy/sections.ts';

const WrittenDates = z.object({
  labs: z.array(z.object({ deadline: z.union([z.string(), z.record(z.string(), z.string())]) })),
  lastDay: z.string(),
  oralExam: z.string().optional(),
});

/** Like `readCourse`, but a course without a year keeps its weeks in place of dates. Only for `courseRules`. */
export function readAnnouncedCourse(text: string, path: string): Course {
  const course = readCourse(text, path);
  const written = parseJson(text, path, WrittenDates);
  return {
    ...course,
    labs: course.labs.map((lab, index) => ({
      ...lab,
      deadline: mapTimes(
        written.labs[index]?.deadline,
        (week, section) => timesIn(lab.deadline).find((one) => one.section === section)?.time ?? week,
      ),
    })),
    lastDay: course.lastDay ?? written.lastDay,
    ...(written.oralExam === undefined ? {} : { oralExam: course.oralExam ?? written.oralExam }),
  };
}
