import type { DatedCourse } from '../../course/policy/course.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import {
  type Book,
  changeFolder,
  neededAfter,
  openBook,
  recordSeen,
  type Student,
  studentLab,
  waitsForDownload,
  withoutWait,
} from '../../term/gradebook/gradebook.ts';
import { UsageError } from '../../usage-error.ts';
import { openDownload } from './archive.ts';
import { Authors } from './authors.ts';
import { withContents } from './contents.ts';
import { uploadsIn } from './layout.ts';
import { plainLayout } from './plain-folder.ts';
import {
  askIfAbsent,
  askIfPunctual,
  askWhenMade,
  doesAgeMatter,
  parseDownloaded,
  type Staff,
} from './questions.ts';
import { requireAuthors } from './refusals.ts';
import { remarksOn } from './remarks.ts';
import { readSheet } from './sheet.ts';
import { type Recorded, store } from './store.ts';

export interface Download {
  /** A zip file or a folder. */
  readonly from: string;
  /** Moodle's grading worksheet, or a table with `login` and `submittedAt`. */
  readonly times?: string | undefined;
  /** When it was made, or `now`. */
  readonly downloaded?: string | undefined;
  readonly early?: boolean | undefined;
}

/**
 * Copies the work in a plain folder, or in a download of Canvas or Moodle, into the private folder, and adds it to `submissions.csv`. What is in doubt is
 * noted in `uploads.json`, and holds students back. Throws `UsageError` and writes nothing if the download or the times can't be read.
 * Returns whether scores wait for the download's time.
 */
export async function collectDownload(
  folder: string,
  course: DatedCourse,
  labs: readonly number[],
  { from, times, downloaded, early }: Download,
  staff: Staff,
): Promise<boolean> {
  if (labs.length !== 1) throw new UsageError('A download has one assignment. Name one lab with --from.');
  const lab = `lab${labs[0]}`;
  const open = (): Book => withoutWait(openBook(folder, course, { withChoices: false }), early ? [lab] : []);
  const before = open();
  const stated = downloaded === undefined ? undefined : parseDownloaded(before, lab, downloaded);
  if (stated?.problem !== undefined) throw new UsageError(plainText(`--downloaded ${stated.problem}.`));
  const download = await openDownload(from);
  const sheet = readSheet(times, lab);
  const known = new Authors(before, lab, sheet);
  const plain = plainLayout(from, download, known);
  const { uploads, others } = plain ?? uploadsIn(download.entries, (one) => known.fit(one));
  if (plain === undefined) requireAuthors(from, { uploads, others }, known);
  const needsAge = !early && doesAgeMatter(before, lab);
  const at =
    stated?.value ?? (plain ? before.now : needsAge ? await askWhenMade(before, lab, staff) : undefined);

  const { planned, found, hash, covered } = await withContents(download, uploads, async (contentsOf) => {
    const record = (vouched: readonly string[]): Recorded =>
      changeFolder(folder, () => store(open(), lab, { from, sheet, uploads, contentsOf, at, vouched }));
    const first = record([]);
    const vouched = await askIfPunctual(before, lab, first.planned, staff);
    return vouched.length === 0 ? first : record(vouched);
  });

  const after = open();
  const count = planned.filter(({ line }) => line !== undefined).length;
  const lines = [
    ...found
      .filter((one) => one.isStarterCode)
      .map(
        ({ author, upload }) =>
          `${author.work?.owner ?? upload.name}: the upload has only our starter code, so it is no submission`,
      ),
    ...planned.flatMap((one) => remarksOn(after, one, times)),
    ...(plain ? [] : known.unusedRows()).map(
      ({ source, owner }) => `${source} is not used: "${owner}" is not a student or group of ${lab}`,
    ),
    ...others.map((path) => `Not part of a submission: ${path}`),
    `${lab}: ${formatCount(count, 'submission')} in ${plain ? from : `the download of ${uploads[0]?.platform}`}`,
  ];
  for (const line of lines) console.log(plainText(line));
  const absent = after.work.filter((work) => work.lab === lab && !covered.includes(work.owner));
  const idle = await askIfAbsent(after, absent, at, staff);
  if (idle.length > 0)
    recordSeen(
      folder,
      idle.map(({ owner }) => ({ lab, what: 'download', owner, at, hash })),
    );
  if (times === undefined && found.some(({ isPunctual }) => isPunctual))
    console.log(
      "Canvas gives no times. Work that it doesn't call late counts as on time, so its due date must be the lab's deadline.",
    );
  if (sheet.some(({ id }) => id !== ''))
    console.log(
      `The worksheet's times are read in ${course.timeZone}, so your Moodle profile must have this time zone.`,
    );
  const isWaiting = ({ login }: Student): boolean => {
    const one = studentLab(after, login, lab);
    return (
      covered.includes(one.work.owner) &&
      neededAfter(after, one) !== undefined &&
      waitsForDownload(after, one)
    );
  };
  const needsTime = at === undefined && !early && after.students.some(isWaiting);
  if (needsTime)
    console.log(
      'Scores wait until you say when this download was made. Repeat the command with --downloaded now, or with its time.',
    );
  return needsTime;
}
