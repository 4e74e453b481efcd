import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { DatedCourse } from '../../course/policy/course.ts';
import { dueDatesOf } from '../../course/policy/grades.ts';
import { type Row, readExactFile, requireTable } from '../../files/csv.ts';
import { sha256 } from '../../files/hash.ts';
import { listFiles } from '../../files/list.ts';
import { parseInstant } from '../../files/times.ts';
import { writeFolder, writeTree } from '../../files/write.ts';
import { counted, plainText } from '../../plain-text.ts';
import { type Book, type OwnerWork, openBook } from '../../term/gradebook/book/book.ts';
import { changeFolder } from '../../term/gradebook/tables/change.ts';
import type { Student } from '../../term/gradebook/tables/roster.ts';
import { addLines, type SubmissionLine } from '../../term/grading/submissions-file.ts';
import { sameName } from '../../term/names.ts';
import { UsageError } from '../../usage-error.ts';
import { type Files, type Upload, unpack, uploadsIn } from './layout.ts';

export interface Download {
  /** A zip file or a folder. */
  readonly from: string;
  /** Moodle's grading worksheet, or a table with `login` and `submittedAt`. */
  readonly times?: string | undefined;
}

/** Copies the work in a download of Canvas or Moodle into the private folder, and adds it to `submissions.csv`. Throws `UsageError` and writes nothing if it can't tell whose a file is. */
export function collectDownload(
  folder: string,
  course: DatedCourse,
  labs: readonly number[],
  { from, times }: Download,
): void {
  if (labs.length !== 1) throw new UsageError('A download has one assignment. Name one lab with --from.');
  const lab = `lab${labs[0]}`;
  const { uploads, others } = uploadsIn(filesIn(from));
  if (uploads.length === 0)
    throw new UsageError(
      `${from} has no submissions with the file names of Canvas or Moodle. Use "Download Submissions" or "Download all submissions", without anonymous grading in Canvas.`,
    );
  if (times !== undefined && !existsSync(times)) throw new UsageError(`--times: there is no file ${times}.`);
  const rows = times === undefined ? [] : requireTable(times, readExactFile).rows;
  changeFolder(folder, () => {
    const book = openBook(folder, course, { withChoices: false });
    const errors: string[] = [];
    const found = uploads.flatMap((upload) => {
      const own = rows.find(
        ({ cells: [first = ''] }) =>
          upload.platform === 'Moodle' && first.match(/\D(\d+)$/)?.[1] === upload.id,
      );
      const work = workOf(book, lab, upload, own);
      if (work !== undefined) {
        const row =
          own ??
          rows.find((one) =>
            [...work.members, work.owner].some((name) =>
              sameName(name, one.cell('login') || one.cell('group')),
            ),
          );
        return { upload, work, submittedAt: timeOf(book, work, upload, row, errors) };
      }
      const remedy =
        upload.platform === 'Canvas'
          ? `add the canvasId ${upload.id} to their row in roster.csv`
          : 'add --times with the grading worksheet, or correct the name in roster.csv';
      errors.push(`can't tell who "${upload.name}" is; ${remedy}, or remove their files from the download`);
      return [];
    });
    if (errors.length > 0)
      throw new UsageError(plainText(['Nothing was collected:', ...errors].join('\n  ')));
    const lines = found.map(({ upload, work: { owner }, submittedAt }, index): SubmissionLine => {
      const hash = sha256(
        JSON.stringify(
          [...upload.files]
            .map(([path, bytes]) => [path, sha256(Buffer.from(bytes).toString('latin1'))])
            .sort(),
        ),
      );
      const [rows, name] = [book.rowsOf(lab, owner), `uploads/${lab}/${owner}/${hash.slice(0, 12)}`];
      const last = rows.at(-1)?.repository ?? '';
      // Going back to earlier files is a new submission.
      const repository = last.startsWith(name)
        ? last
        : rows.some((row) => row.repository === name)
          ? `${name}-${rows.length}`
          : name;
      if (!existsSync(join(folder, repository)))
        writeFolder(join(folder, repository), (to) => writeTree(to, upload.files));
      const sequence = rows.length + found.slice(0, index).filter(({ work }) => work.owner === owner).length;
      return {
        lab,
        owner,
        repository,
        commit: '',
        submittedAt,
        timeSource: submittedAt ? 'staff' : 'none',
        sequence,
      };
    });
    addLines(folder, lines);
    for (const { owner, repository, submittedAt } of lines) {
      const old = book.rowsOf(lab, owner).find((row) => row.repository === repository);
      if ((submittedAt ?? old?.submittedAt) === undefined)
        console.log(`${owner}: the download has no time; add --times, or enter it in submissions.csv`);
      else if (
        times &&
        old?.submittedAt &&
        submittedAt &&
        Date.parse(old.submittedAt) !== Date.parse(submittedAt)
      )
        console.log(
          `${owner}: these files keep their time in ${old.source}; change it there if ${submittedAt} is right`,
        );
    }
    console.log(`${lab}: ${counted(lines.length, 'submission')} in the download of ${uploads[0]?.platform}`);
  });
  if (times === undefined && uploads.some(({ platform }) => platform === 'Canvas'))
    console.log(
      "Canvas gives no times. Work that it doesn't call late counts as on time, so its due date must be the lab's deadline.",
    );
  for (const path of others) console.log(plainText(`Not part of a submission: ${path}`));
}

function filesIn(from: string): Files {
  const stat = statSync(from, { throwIfNoEntry: false });
  if (stat === undefined) throw new UsageError(`--from: there is no file or folder ${from}.`);
  return stat.isDirectory()
    ? new Map(listFiles(from).map((path) => [path, readFileSync(join(from, path))]))
    : unpack(readFileSync(from), from);
}

/** By id or address if possible, otherwise by a name that only one student or group has. */
function workOf(
  book: Book,
  lab: string,
  { platform, id, name }: Upload,
  row: Row | undefined,
): OwnerWork | undefined {
  const letters = (text: string): string =>
    text
      .normalize('NFKD')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '');
  const hasName = (student: Student): boolean => {
    const words = student.name.split(/[\s,]+/);
    const isOther = platform === 'Canvas' && student.canvasId !== '';
    return (
      !isOther &&
      words.some((_, i) => letters([...words.slice(i), ...words.slice(0, i)].join('')) === letters(name))
    );
  };
  const email = row?.cell('email address') ?? '';
  const byId = book.students.filter((one) =>
    platform === 'Canvas' ? one.canvasId === id : email !== '' && sameName(one.email, email),
  );
  const students = byId.length > 0 ? byId : book.students.filter(hasName);
  const [only, other] = book.work.filter(
    (one) =>
      one.lab === lab &&
      (students.length > 0
        ? students.some(({ login }) => one.members.includes(login))
        : one.owner !== one.members[0] && letters(one.owner) === letters(name)),
  );
  return other === undefined ? only : undefined;
}

/** The times of the files in a download are those of the download. Without a time, the student is held back. */
function timeOf(
  { course, now, extensionsOf, adjustments }: Book,
  { lab, members }: OwnerWork,
  upload: Upload,
  row: Row | undefined,
  errors: string[],
): string | undefined {
  const text = row?.cell('last modified (submission)') || row?.cell('submittedAt') || '-';
  if (text !== '-') {
    const { value, problem } = parseInstant(text, course.timeZone);
    if (problem !== undefined) errors.push(`${row?.source}: ${problem}`);
    return value;
  }
  const mayBeResit = adjustments.some(
    (one) => one.kind === 'resit' && one.lab === lab && members.includes(one.login),
  );
  if (upload.platform === 'Moodle' || upload.isLate || mayBeResit) return undefined;
  const deadlines = members.map((login) => dueDatesOf(course, lab, extensionsOf(login)).deadline.local);
  const due = parseInstant(deadlines.sort()[0] ?? '', course.timeZone).value ?? now;
  return Date.parse(due) < Date.parse(now) ? due : now;
}
