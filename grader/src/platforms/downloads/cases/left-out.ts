/** Only a person or Moodle's worksheet can say that there is no work, because a download may have only one section. */

import { toUtc } from '../../../files/times.ts';
import type { Book, Found } from '../../../term/gradebook/gradebook.ts';
import {
  hasOpenGroupChange,
  leftOutAt,
  neededAfter,
  runningUntil,
  type StudentLab,
  waitsForDownload,
} from '../../../term/gradebook/gradebook.ts';

export function leftOutOfDownload(one: StudentLab, book: Book): Found[] {
  const { work } = one;
  if (runningUntil(book, one.assessment) !== undefined) return [];
  // The download may have her old group, and the change has its own finding.
  if (!waitsForDownload(book, one) || hasOpenGroupChange(one, book)) return [];
  const at = leftOutAt(book, work);
  if (at <= (neededAfter(book, one) ?? Infinity)) return [];
  const text = 'the last download has no work from them; collect one that has it, or say that there is none';
  const label = work.pushes.length === 0 ? 'They submitted nothing' : 'They submitted nothing newer';
  return [{ kind: 'no-upload', subject: toUtc(at), text, remedies: [{ type: 'confirm', label }] }];
}
