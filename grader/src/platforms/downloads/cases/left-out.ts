/** Finds the students whom the last download of a lab doesn't cover. They may have submitted work that we haven't seen. */

import { lastInstant } from '../../../course/policy/lateness.ts';
import {
  awaitedBy,
  type Book,
  type Found,
  freeUntil,
  hasOpenGroupChange,
  hasRepository,
  isConfirmed,
  isFromPlainFolder,
  lastAccepted,
  oncePerLab,
  ownFreeUntil,
  readUploads,
  type StudentLab,
  seenIn,
} from '../../../term/gradebook/gradebook.ts';

const KIND = 'missing-upload';
const SUBJECT = 'left-out';

const isPlain = oncePerLab(({ folder }, lab) => isFromPlainFolder(readUploads(folder), lab));

/** In milliseconds. */
interface Gap {
  /** When the last download was collected. */
  readonly leftOutAt: number;
  /** When an earlier one covered the student, or 0. */
  readonly coveredAt: number;
}

function gapOf(book: Book, one: StudentLab): Gap | undefined {
  const { lab, owner } = one.work;
  const last = seenIn(book)
    .of(lab, '')
    .find(({ what }) => what === 'covered');
  if (last?.at === undefined || hasRepository(book, one.work)) return undefined;
  const own = seenIn(book)
    .of(lab, owner)
    .filter(({ what }) => what === 'covered' || what === 'download');
  if (own.some(({ hash }) => hash === last.hash) || awaitedBy(book, one) === undefined) return undefined;
  return {
    leftOutAt: Date.parse(last.at),
    coveredAt: Math.max(0, ...own.flatMap(({ at }) => (at ? Date.parse(at) : []))),
  };
}

/** Assistants may each download their own group, so any download since the deadline, or since the slip days, will do. */
export function leftOutOfDownload(one: StudentLab, book: Book): Found[] {
  const gap = gapOf(book, one);
  // The download covered her old group, and the change has its own finding.
  if (gap === undefined || hasOpenGroupChange(one, book)) return [];
  const { lab, pushes } = one.work;
  const passed = [
    lastInstant(one.assessment.dueDates.usual).epochMilliseconds,
    freeUntil(book.course, lab),
    ownFreeUntil(book.course, one.assessment),
  ].filter((at) => at < gap.leftOutAt);
  // Staff enter the work of a student who isn't on the platform.
  const isEntered = gap.coveredAt === 0 && pushes.length > 0;
  if (isEntered || gap.coveredAt > Math.max(0, ...passed)) return [];
  const text = isPlain(book, lab)
    ? 'the last folder lacks their section, or work that an earlier one or --times has; collect a folder of the whole class'
    : "the last download doesn't cover them; collect one of the whole class, in Moodle with its worksheet";
  return [{ kind: KIND, subject: SUBJECT, text }];
}

/** Whether the word that the last download has all work says nothing about this student. */
export function isLeftOut(book: Book, one: StudentLab): boolean {
  const gap = gapOf(book, one);
  return (
    gap !== undefined &&
    gap.coveredAt <= lastAccepted(one.assessment) &&
    !isConfirmed(book, one.login, one.work.lab, `${KIND} ${SUBJECT}`)
  );
}
