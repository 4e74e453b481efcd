/** Staff get the names of students whose last chance ends within two days. They stay listed as long afterwards, in case no run saw them. */

import { labName } from '../../course/policy/lab-id.ts';
import { plainText } from '../../plain-text.ts';
import type { Term } from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import { formatMoment } from './next-step.ts';
import { lastChanceOf, REMINDER_MS } from './personal/last-chance.ts';
import type { Need } from './staff/need.ts';

export function lastChances({ book, students, labs }: Term): Need[] {
  const now = Date.parse(book.now);
  return labs.flatMap(({ id: lab }) => {
    const near = students.flatMap((entry) => {
      const at = lastChanceOf(book, entry, lab);
      return at !== undefined && Math.abs(at - now) <= REMINDER_MS ? { ...entry.student, at } : [];
    });
    return [...groupBy(near, ({ at }) => String(at)).values()].map((same) => {
      const [{ at }] = same;
      const names = same.map(({ name, login }) => `${name.replaceAll('\n', ' ')} (${login})`).join(', ');
      const end = `${at < now ? 'ended' : 'ends'} on ${formatMoment(at, book.course.timeZone)}`;
      return {
        keys: same.map(({ login }) => `last-chance ${lab} ${login} ${at}`),
        lines: [plainText(`The last chance to repair ${labName(lab)} ${end} for ${names}.`)],
      };
    });
  });
}
