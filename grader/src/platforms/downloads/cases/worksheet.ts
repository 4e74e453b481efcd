/** Compares what Moodle's worksheet says about a student with our uploads and dates. */

import { Temporal } from 'temporal-polyfill';
import { plainTime } from '../../../course/policy/dates.ts';
import { daysLate } from '../../../course/policy/lateness.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Book,
  enterCopy,
  type Found,
  isConfirmed,
  isUpload,
  oncePerLab,
  type Remedy,
  type StudentLab,
  type SubmissionRow,
} from '../../../term/gradebook/gradebook.ts';
import { indexOf } from '../../../term/lookup.ts';
import { shifted, type Worksheet, worksheetOf } from './worksheet-clock.ts';

type Status = Worksheet['statuses'][number];

const statusesIn = oncePerLab((book, lab) =>
  indexOf(worksheetOf(book, lab).statuses, ({ login }) => [login]),
);

/** A text names only the cause, so that all students with that cause share a line. A partner's upload counts for the group. */
export function worksheetConflicts(one: StudentLab, book: Book): Found[] {
  const statusesOf = statusesIn(book, one.work.lab);
  const found = statusesOf(one.work.members).flatMap((status) =>
    [doubtfulStatus, missingUpload, missingExtension, otherLateness].flatMap(
      (compare) => compare(status, one, book) ?? [],
    ),
  );
  return [...new Map(found.map((finding) => [`${finding.kind} ${finding.subject}`, finding])).values()];
}

function doubtfulStatus({ state, unknown, isDownloaded }: Status, { graded }: StudentLab): Found | undefined {
  const kind = 'doubtful-status';
  if (unknown !== undefined)
    return { kind, subject: unknown, text: `Moodle's worksheet has the unknown status "${unknown}"` };
  if (state !== 'none' || !isDownloaded || graded === undefined) return undefined;
  const text = `Moodle's worksheet says "No submission", but a download had an upload`;
  return { kind, subject: graded.key, text };
}

function missingUpload(
  { state, at, corrected, isDownloaded }: Status,
  { work }: StudentLab,
): Found | undefined {
  if (isDownloaded || state === 'none' || state === 'unknown') return undefined;
  const kind = 'missing-upload';
  if (state === 'reopened') {
    const text = 'the attempt was reopened in Moodle, and downloads lack the earlier one';
    const add = enterCopy('Add the earlier attempt');
    return work.pushes.length > 0 ? undefined : { kind, subject: state, text, remedies: [add] };
  }
  if (work.pushes.some(({ submittedAt }) => submittedAt && [at, corrected].includes(submittedAt)))
    return undefined;
  const text = `Moodle's worksheet lists an upload that the download lacks; use "Download all submissions", and collect again`;
  return { kind, subject: at ?? '', text };
}

function missingExtension({ lab, login, extension }: Status, one: StudentLab, book: Book): Found | undefined {
  if (extension === undefined || login !== one.login) return undefined;
  const { dueDates, resits } = one.assessment;
  const local = (at: string): string =>
    Temporal.Instant.from(at)
      .toString({ timeZone: book.course.timeZone })
      .slice(0, 'YYYY-MM-DDThh:mm'.length);
  const [written, corrected] = [local(extension), local(shifted(extension, worksheetOf(book, lab).shift))];
  const ends = [...new Set([corrected, written])];
  const ours = [dueDates.deadline.local, ...resits.map(({ until }) => until)];
  if (ends.some((end) => ours.some((own) => end <= own))) return undefined;
  return {
    kind: 'missing-extension',
    subject: written,
    text: `Moodle's worksheet has an extension until ${plainTime(written)}, but extensions.csv doesn't`,
    remedies: [
      ...ends.map(
        (until): Remedy => ({
          type: 'extension',
          until,
          reason: 'Granted in Moodle',
          label: `Extend until ${plainTime(until)}`,
        }),
      ),
      { type: 'confirm', label: 'Keep the deadline' },
    ],
  };
}

/** The uploads that still have the time which this status contradicts. */
function misdated({ at, corrected }: Status, pushes: readonly SubmissionRow[]): SubmissionRow[] {
  return pushes.filter((row) => corrected !== undefined && isUpload(row) && row.submittedAt === at);
}

function otherLateness(status: Status, { work, assessment }: StudentLab, book: Book): Found | undefined {
  const { lab, at, corrected } = status;
  if (at === undefined || corrected === undefined || misdated(status, work.pushes).length === 0)
    return undefined;
  const { timeZone } = book.course;
  const days = (time: string): number => daysLate(assessment.dueDates.deadline, time);
  if (
    days(at) === days(corrected) &&
    assessment.windows.every(({ end }) => isBy(at, end) === isBy(corrected, end))
  )
    return undefined;
  const { shift } = worksheetOf(book, lab);
  const size = Math.abs(shift);
  const amount = size % 60 === 0 ? formatCount(size / 60, 'hour') : formatCount(size, 'minute');
  return {
    kind: 'other-lateness',
    subject: at,
    text: `the worksheet's times and Moodle's "late" disagree${shift === 0 ? '' : ` by ${amount}`}: your Moodle profile is not in ${timeZone}, or Moodle's due date is not the lab's deadline`,
    remedies: [
      {
        type: 'moodle-times',
        label:
          shift === 0
            ? 'Count lateness as Moodle does'
            : `Make all times ${amount} ${shift > 0 ? 'later' : 'earlier'}`,
      },
      { type: 'confirm', label: 'Keep the time' },
    ],
  };
}

/** The times that Moodle's lateness implies, except where staff have kept ours. */
export function correctedTimes(book: Book, lab: string): Map<SubmissionRow, string | undefined> {
  const times = new Map<SubmissionRow, string | undefined>();
  for (const status of worksheetOf(book, lab).statuses) {
    if (isConfirmed(book, status.login, lab, `other-lateness ${status.at}`)) continue;
    const pushes = book.workOf(status.login).find((one) => one.lab === lab)?.pushes ?? [];
    for (const row of misdated(status, pushes)) times.set(row, status.corrected);
  }
  return times;
}
