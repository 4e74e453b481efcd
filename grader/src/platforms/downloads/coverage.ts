/** Finds the students about whom a download says anything. Canvas and Moodle give an assistant only her own section or group. */
import type { Book, OwnerWork, UploadNote } from '../../term/gradebook/gradebook.ts';
import type { Authors } from './authors.ts';
import type { Found } from './found.ts';
import type { SheetRow } from './sheet.ts';

export interface Coverage {
  /** Those who have an upload in the download, or are known to have none. */
  readonly covered: readonly OwnerWork[];
  /** Why it says nothing about the others. */
  readonly cause: string;
}

interface Contents {
  readonly sheet: readonly SheetRow[];
  readonly authors: Authors;
  readonly found: readonly Found[];
}

/** `known` has the uploads of the lab's earlier downloads. */
export function coverageOf(
  book: Book,
  lab: string,
  { sheet, authors, found }: Contents,
  known: readonly UploadNote[],
): Coverage {
  const authorsOf = ({ author }: Found): readonly string[] =>
    author.work?.members ?? author.unassigned?.candidates ?? [];
  const uploaders = new Set(found.flatMap(authorsOf));
  const all = book.work.filter((work) => work.lab === lab);
  const covering = (hasNoUpload: (login: string) => boolean, cause: string): Coverage => ({
    covered: all.filter(
      ({ members }) => members.some((one) => uploaders.has(one)) || members.every(hasNoUpload),
    ),
    cause,
  });
  if (found.some(({ upload }) => upload.platform === 'Moodle')) {
    const rows = sheet.filter(({ id }) => id !== '');
    const listed = new Set(rows.flatMap((row) => authors.loginsOf(row)));
    return covering(
      (login) => listed.has(login),
      rows.length === 0
        ? "only Moodle's grading worksheet shows who has no upload; add it with --times"
        : "Moodle's worksheet has no row for them; select all participants, and download both files again",
    );
  }

  // Canvas and a plain folder list no students without an upload, so they are whole unless something shows otherwise.
  const isPlain = found.some(({ upload }) => upload.platform === 'Folder');
  const lacking = [
    ...known.filter((note) => isMissing(book, note, found)).flatMap((note) => note.authors),
    ...all.filter((work) => authors.hasTime(work, isPlain)).flatMap(({ members }) => members),
  ].find((login) => !uploaders.has(login));
  if (lacking !== undefined)
    return covering(
      () => false,
      isPlain
        ? `it lacks the work of ${lacking}, so it is only a part`
        : `it lacks the upload of ${lacking}, so it is only a part; download all submissions, or list a student who has left in left.csv`,
    );
  const isIndividual = book.course.labs.some(({ id, work }) => id === lab && work === 'individual');
  if (!isPlain && isIndividual && !found.some(({ upload }) => authors.isKnown(upload.name)))
    return covering(() => false, "no file has a student's name, so it may come from a group assignment");
  const sectionOf = (login: string): string => book.enrollment.byLogin.get(login)?.section ?? '';
  // A group with members in several sections is in the download of each.
  const sections = new Set(
    found.flatMap((one) => {
      const own = [...new Set(authorsOf(one).map(sectionOf))];
      return own.length === 1 ? own : [];
    }),
  );
  return covering(
    (login) => uploaders.size === 0 || sectionOf(login) === '' || sections.has(sectionOf(login)),
    isPlain
      ? 'it has no work from their section'
      : 'it has no upload from their section; download it as someone who sees all sections',
  );
}

/** Whether a download has nothing from the enrolled author of an earlier upload. */
export function isMissing({ enrollment }: Book, note: UploadNote, found: readonly Found[]): boolean {
  return (
    note.unassigned === undefined &&
    note.authors.some((login) => enrollment.byLogin.has(login)) &&
    !found.some(({ uploader, key }) => uploader === note.uploader || key === note.key)
  );
}
