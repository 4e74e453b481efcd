/** Rules about work from a download of Canvas or Moodle: whose it is, when it came, and whether it is whole. */

import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { localTime } from '../../../course/policy/dates.ts';
import { isChosen } from '../../../course/policy/grades/choice.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { listFiles } from '../../../files/list.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Book,
  choices as choicesOf,
  enterWork,
  type FindingKind,
  type Found,
  folderKey,
  type Graded,
  isNoteOf,
  isResultOfRow,
  noteOfRow,
  type OwnerWork,
  oncePerLab,
  type Remedy,
  readUploads,
  type StudentLab,
  type SubmissionRow,
  type UploadNote,
  unreadableReason,
  versionRemedies,
  workOfUpload,
} from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { sameName } from '../../../term/names.ts';
import { isCorrectedTo } from './worksheet-clock.ts';

interface Upload {
  /** As in `choices.csv`. */
  readonly id: string;
  readonly row: SubmissionRow;
  readonly note: UploadNote;
  readonly graded: Graded | undefined;
}

/** The uploads without an owner, except those that staff have given to someone. */
const unassignedIn = oncePerLab((book, lab) =>
  readUploads(book.folder).uploads.filter(
    (note) =>
      note.lab === lab &&
      note.unassigned !== undefined &&
      (note.unassigned.reason === 'shared' || workOfUpload(book, note) === undefined),
  ),
);

/** Oldest first. */
function uploadsOf(book: Book, work: OwnerWork): Upload[] {
  return work.pushes.flatMap((row) => {
    const note = noteOfRow(book, row);
    if (note === undefined) return [];
    const graded = work.graded.find((one) => isResultOfRow(row, one));
    return { id: graded?.key ?? folderKey(row.repository), row, note, graded };
  });
}

/** Only a graded submission with a time can be chosen. */
function choices(uploads: readonly Upload[]): Remedy[] {
  return uploads
    .filter(({ row, graded }) => graded !== undefined && row.submittedAt !== undefined)
    .map(({ id }) => ({ type: 'choose', commit: id }));
}

function nameOf({ id }: Pick<Upload, 'id'>): string {
  return `upload ${id.slice(0, 12)}`;
}

/** `100 points on Mon 3 February 2020 12:00`. An assumed time would mislead, so the id stands in for it. */
function withPoints(book: Book, upload: Upload): string {
  const { graded, note, row } = upload;
  const points = graded ? formatCount(graded.result.points, 'point') : 'not graded';
  const isKnown = row.submittedAt !== undefined && !(note.isTimeAssumed && note.at === row.submittedAt);
  return `${points} ${isKnown ? `on ${formatTimes(book, [row.submittedAt])}` : `in ${nameOf(upload)}`}`;
}

function timeOf(book: Book, commit: string, at: string | undefined): Remedy {
  return { type: 'time', commit, at, ...(at && { label: `Use ${formatTimes(book, [at])}` }) };
}

function formatTimes({ course }: Book, times: readonly string[]): string {
  return times.map((at) => localTime(Temporal.Instant.from(at), course.timeZone)).join(' and ');
}

/** Uploads without an owner that may be this student's. */
export function unassignedUploads({ work }: StudentLab, book: Book): Found[] {
  return unassignedIn(book, work.lab).flatMap((note): Found[] => {
    const { repository, unassigned, at } = note;
    if (unassigned === undefined || work.pushes.some((row) => isNoteOf(note, row))) return [];
    const { reason, candidates, excluded = [] } = unassigned;
    const isCandidate = candidates.some((login) => isMember(book, work, login));
    const isEmpty = work.pushes.length === 0;
    const why = {
      unknown:
        isEmpty && !work.members.every((one) => excluded.includes(one)) && 'its author is not in the roster',
      left: isEmpty && isCandidate && 'its author was in the group and has left',
      ambiguous: isCandidate && "its name, address and id don't point to one student",
      shared: isCandidate && 'its group in Moodle is not a group in groups.csv',
    }[reason];
    if (why === false) return [];
    const text = `the upload in ${repository} may belong here: ${why}`;
    const remedies: Remedy[] = [
      enterWork(repository, '', at, 'Count it as their submission'),
      { type: 'confirm', label: 'Ignore the upload' },
    ];
    return [{ kind: 'unassigned-upload', subject: repository, text, remedies }];
  });
}

function isMember({ enrollment }: Book, { members }: OwnerWork, login: string): boolean {
  return members.includes(enrollment.byLogin.get(login)?.login ?? '');
}

/** A folder in a row under a member's login doesn't count for the group. */
export function uploadsOfMembers({ work }: StudentLab, book: Book): Found[] {
  const { lab, owner, members, pushes } = work;
  // Collecting again gives the group its own copy.
  const keyOf = (row: SubmissionRow): string => noteOfRow(book, row)?.key ?? folderKey(row.repository);
  return members
    .flatMap((login) => (sameName(login, owner) ? [] : book.rowsOf(lab, login)))
    .filter((row) => row.commit === '' && !pushes.some((own) => keyOf(own) === keyOf(row)))
    .map(({ repository, submittedAt: at, source }) => ({
      kind: 'upload-of-member',
      subject: folderKey(repository).slice(0, 12),
      text: `${source} doesn't count, because its owner is a member and not the group ${owner}`,
      remedies: [enterWork(repository, '', at, 'Count it for the group')],
    }));
}

/** The last uploads of partners differ, or it is unknown which upload is the last. */
export function competingUploads({ work, graded, assessment }: StudentLab, book: Book): Found[] {
  const { choice, counted } = assessment;
  // All work that a choice didn't see is compared with it.
  if (isChosen(choice, counted.submission)) return [];
  const dated = uploadsOf(book, work).filter(({ row }) => row.submittedAt !== undefined);
  // Work for a resit doesn't compete with the first attempt.
  const attempts = groupBy(dated, ({ row }) => String(isBy(row.submittedAt, assessment.dueDates.cutoff)));
  return [...attempts].flatMap(([isFirst, uploads]): Found[] => {
    if (isFirst === 'false' && assessment.resits.length === 0) return [];
    if (choice && uploads.some(({ id }) => id.startsWith(choice.commit))) return [];
    const last = [...groupBy(uploads, ({ note }) => note.uploader).values()].flatMap(possiblyLast);
    const versions = groupBy(last, ({ id, graded }) =>
      graded === undefined || unreadableReason(graded) !== undefined ? id : graded.grading.hashes.files,
    );
    if (versions.size < 2) return [];
    const differing = [...versions.values()].map(([first]) => first).sort((a, b) => (a.id < b.id ? -1 : 1));
    return [
      {
        kind: 'competing-uploads',
        subject: differing.map(({ id }) => id.slice(0, 12)).join(' '),
        text: `the uploads differ, and the platform doesn't tell which one counts: ${differing.map((one) => withPoints(book, one)).join(', ')}`,
        // The best result may be that of another attempt.
        remedies: choices([
          ...differing,
          ...dated.filter((one) => one.graded === graded && !uploads.includes(one)),
        ]),
      },
    ];
  });
}

/** An assumed time doesn't put an upload after one that was collected later, or that has newer files. */
function possiblyLast(uploads: readonly Upload[]): Upload[] {
  const last = uploads.at(-1);
  if (last === undefined) return [];
  const isAssumed = last.note.isTimeAssumed && last.note.at === last.row.submittedAt;
  const mayBeLater = ({ row, note }: Upload): boolean =>
    row.sequence > last.row.sequence || (note.fileId ?? 0) > (last.note.fileId ?? Infinity);
  return [last, ...uploads.filter((one) => isAssumed && mayBeLater(one))];
}

/** Uploads that have no time, although `--times` has one, or although a later copy has one. */
export function undecidedTimes({ work, assessment }: StudentLab, book: Book): Found[] {
  const due = lastInstant(assessment.dueDates.deadline);
  return uploadsOf(book, work).flatMap((upload): Found[] => {
    const { id, row, note } = upload;
    const copyAt = work.submissions.find(({ commits }) => commits.includes(id))?.at?.toString();
    // The time of another upload of the same code will do, unless it is late and this one may be earlier.
    if (row.submittedAt !== undefined || isBy(copyAt, due)) return [];
    const remedies = [...note.times, undefined].map((at) => timeOf(book, id, at));
    if (note.times.length === 0) {
      const text = `${nameOf(upload)} has no submission time, and may be earlier than a late upload of the same code`;
      return copyAt === undefined ? [] : [{ kind: 'no-time', subject: id, text, remedies }];
    }
    if (note.times.every((time) => isBy(copyAt, Temporal.Instant.from(time)))) return [];
    const times = formatTimes(book, note.times);
    return [{ kind: 'no-time', subject: id, text: whyUndecided(upload, times), remedies }];
  });
}

function whyUndecided(upload: Upload, times: string): string {
  const {
    times: [first = '', second],
    isLate,
    seenAt = first,
  } = upload.note;
  if (second !== undefined) return `several times are given for ${nameOf(upload)}: ${times}`;
  if (Date.parse(seenAt) < Date.parse(first))
    return `${nameOf(upload)} was downloaded before its time, ${times}`;
  return `Canvas calls ${nameOf(upload)} ${isLate ? 'late' : 'punctual'}, but its time ${times} is ${isLate ? 'not late' : 'late'}`;
}

/** A later `--times` disagrees with the time that an earlier one gave. */
export function changedTimes({ work, assessment }: StudentLab, book: Book): Found[] {
  return uploadsOf(book, work).flatMap((upload): Found[] => {
    const { at } = upload.note;
    const times = upload.note.times.filter((time) => !isCorrectedTo(book, work.lab, time, at));
    if (at === undefined || at !== upload.row.submittedAt || times.length === 0 || times.includes(at))
      return [];
    const due = lastInstant(assessment.dueDates.deadline);
    if ([at, ...times].every((time) => isBy(time, due))) return [];
    const text = `${nameOf(upload)} has the time ${formatTimes(book, [at])}, but the last table of times says ${formatTimes(book, times)}`;
    const remedies = times.map((time) => timeOf(book, upload.id, time));
    const subject = `${upload.id} ${times.join(' ')}`;
    return [{ kind: 'changed-time', subject, text, remedies }];
  });
}

/** The upload that counts is a draft, or comes from someone who is now in another group. */
export function doubtfulUploads({ login, work, graded, assessment }: StudentLab, book: Book): Found[] {
  if (graded === undefined || isChosen(assessment.choice, assessment.counted.submission)) return [];
  const uploads = uploadsOf(book, work);
  const upload = uploads.find(({ id }) => id === graded.key);
  if (upload === undefined) return [];
  const { isDraft, authors, unassigned, attempt, uploader } = upload.note;
  const remedies = [{ type: 'confirm' } as const, ...choices(uploads.filter((one) => one !== upload))];
  const found: Found[] = [];
  const add = (kind: FindingKind, text: string): void => {
    found.push({ kind, subject: upload.id, text: `${nameOf(upload)} ${text}`, remedies });
  };
  if (isDraft) add('draft-upload', 'is a draft in Moodle, and was not submitted');
  const enrolled = authors.filter((one) => book.enrollment.byLogin.has(one));
  if (unassigned === undefined && enrolled.length > 0 && !enrolled.some((one) => isMember(book, work, one)))
    add('foreign-upload', 'comes from a student who is not in this group');
  else if (attempt !== undefined && enrolled.some((one) => !isMember(book, work, one)))
    add('foreign-upload', 'also belongs to a student who is not in this group, according to Canvas');
  else if (
    attempt !== undefined &&
    uploader.startsWith('group ') &&
    !enrolled.some((one) => book.enrollment.byLogin.get(one)?.login === login)
  )
    add('foreign-upload', 'is that of a group in Canvas which they were not in');
  return found;
}

/** Buttons for the latest submissions. The page of the submission offers all. */
const MAX_CHOICES = 4;

/** A commit or upload without code. Staff can choose it, to count it with 0 points. */
export function unreadableWork({ work, graded, assessment }: StudentLab, book: Book): Found[] {
  const reason = graded && unreadableReason(graded)?.replace(/\.$/, '');
  if (graded === undefined || reason === undefined) return [];
  const { commit } = graded.grading;
  const own = work.submissions.find((one) => work.resultOf(one) === graded);
  if (isChosen(assessment.choice, own)) return [];
  const upload = uploadsOf(book, work).find(({ id }) => id === graded.key);
  const hasVersions = graded.result.submission.versions !== undefined;
  const text =
    upload && !hasVersions
      ? `${nameOf(upload)} has no code that can be graded${whyNoCode(book, upload.note, reason)}`
      : `${commit === undefined ? 'upload' : 'commit'} ${(commit ?? graded.key).slice(0, 12)} can't be read (${reason})`;
  const offered = work.submissions.filter((one) => one === own || !assessment.counted.tooLate.includes(one));
  const others = choicesOf(...offered.slice(-MAX_CHOICES));
  const remedies = upload ? [...versionRemedies(graded, upload.row), ...others] : others;
  return [{ kind: 'unreadable', subject: graded.key, text, remedies }];
}

const MAX_FILE_NAMES = 3;

/** Such as `: it has report.pdf`, or empty. */
export function whyNoCode({ folder }: Book, { problem, repository }: UploadNote, reason: string): string {
  if (problem !== undefined) return `: ${problem}`;
  // Otherwise a limit was hit, or two names clash.
  if (!reason.includes('has no file of this lab')) return `: ${reason}`;
  const files = listFiles(join(folder, repository));
  const more = files.length > MAX_FILE_NAMES ? ` and ${files.length - MAX_FILE_NAMES} more` : '';
  return files.length === 0 ? '' : `: it has ${files.slice(0, MAX_FILE_NAMES).join(', ')}${more}`;
}
