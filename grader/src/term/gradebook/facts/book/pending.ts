import type { DatedCourse } from '../../../../course/policy/course.ts';
import { attemptsOf, type LabAssessment } from '../../../../course/policy/grades/grades.ts';
import { comparePushes, timeOfFiles } from '../../../../course/policy/submissions.ts';
import { candidatesAmong, type Role, type Version } from '../../../../course/policy/what-if/candidates.ts';
import { decisiveFavors } from '../../../../course/policy/what-if/favors.ts';
import { byOwner, once } from '../../../lookup.ts';
import { folderKey, isResultOfRow, isUpload, type SubmissionRow, timesOf } from '../tables/submissions.ts';
import { readUploads } from '../tables/uploads.ts';
import { type Book, type OwnerWork, readBook } from './book.ts';
import { oncePerLab } from './once-per-lab.ts';

/** A push with its row in `submissions.csv`. A result can lack one. */
export interface ListedVersion extends Version {
  readonly row: SubmissionRow | undefined;
}

const known = new WeakMap<OwnerWork, readonly ListedVersion[]>();
const knownCandidates = new WeakMap<object, ReadonlyMap<ListedVersion, Role>>();

const branchesIn = oncePerLab(({ decisions }, lab) =>
  decisions.all.flatMap((one) => (one.lab === lab && one.cells.isbranch ? (one.cells.commit ?? []) : [])),
);

/** All pushes, oldest first. Of two with the same time and sequence, an ungraded one may be the later. */
export function versionsOf(work: OwnerWork): readonly ListedVersion[] {
  const cached = known.get(work);
  if (cached !== undefined) return cached;
  const graded = work.submissions.flatMap((submission) =>
    submission.pushes.map(({ commit, code, at, writtenAt, sequence }) => {
      const result = work.graded.find(({ grading, key }) => (grading.commit ?? key) === commit);
      const row = result && work.pushes.find((one) => isResultOfRow(one, result));
      return { commit, code: row?.codeHash ?? code, at, writtenAt, sequence, submission, row };
    }),
  );
  const ungraded = work.ungraded.map((row) => {
    const { commit, repository, codeHash: code, submittedAt: at, sequence } = row;
    return {
      commit: commit || folderKey(repository),
      code,
      at,
      writtenAt: hopedTime(work, row),
      sequence,
      row,
    };
  });
  const versions = [...graded.sort(comparePushes), ...ungraded].sort((a, b) =>
    comparePushes(a, { ...b, commit: a.commit }),
  );
  known.set(work, versions);
  return versions;
}

/** If a push changes only comments, its points decide whether it keeps the earlier time. So it is graded as if it did. */
function hopedTime({ pushes }: OwnerWork, { codeHash, writtenAt }: SubmissionRow): string | undefined {
  const first = writtenAt && codeHash && pushes.find((row) => row.codeHash === codeHash);
  return first ? timeOfFiles(timesOf(first)) : writtenAt;
}

/** The pushes that matter for one student's grade in a lab. */
export function candidatesOf(
  book: Book,
  login: string,
  work: OwnerWork,
  terms: Pick<LabAssessment, 'windows' | 'dueDates' | 'choice'>,
): ReadonlyMap<ListedVersion, Role> {
  const cached = knownCandidates.get(terms);
  if (cached !== undefined) return cached;
  const { course, recordOf } = book;
  const otherEnds = decisiveFavors(course, recordOf(login, work.lab)).flatMap(
    ({ without }) => attemptsOf(course, without, work.lab).windows,
  );
  const candidates = candidatesAmong(course, terms, versionsOf(work), otherEnds, branchesIn(book, work.lab));
  knownCandidates.set(terms, candidates);
  return candidates;
}

/** The ungraded pushes that may count, or that may show that the late code which counts was pushed earlier. */
export function pendingRows(
  course: DatedCourse,
  assessment: LabAssessment,
  work: OwnerWork,
): SubmissionRow[] {
  if (work.ungraded.length === 0) return [];
  const roles = [...candidatesAmong(course, assessment, versionsOf(work))];
  return work.ungraded.filter((own) => roles.some(([{ row }, role]) => row === own && role === 'decisive'));
}

/** The rows of `submissions.csv` whose results a release needs, graded or not. Open `book` without choices, since chosen work may be ungraded. */
export function neededRows(book: Book): SubmissionRow[] {
  const { course } = book;
  const choicesOf = byOwner(book.choices);
  const uploaders = once(
    () => new Map(readUploads(book.folder).uploads.map((one) => [one.repository, one.uploader])),
  );
  return book.work.flatMap((work) => {
    const { lab, owner, members, pushes } = work;
    if (pushes.length === 0) return [];
    const versions = versionsOf(work);
    const needed = members.flatMap((login) => {
      const choice = choicesOf(lab, login)[0] ?? choicesOf(lab, owner)[0];
      const terms = { ...attemptsOf(course, book.recordOf(login, lab), lab), choice };
      const own = [...candidatesOf(book, login, work, terms).keys()];
      // Without a result, a student who was only too late would be told that nothing was submitted.
      return own.length === 0 && course.slipDays.maxLateDays !== undefined ? versions.slice(-1) : own;
    });
    // The result of a submission is that of the first commit with its files.
    const firsts = versions.filter(({ commit }) =>
      needed.some((one) => one.submission?.first.commit === commit),
    );
    const rows = new Set([...needed, ...firsts].map(({ row }) => row));
    // Staff need the points of uploads to choose between them. Of one author's attempts in Canvas, the rules choose.
    const hasRivals = (): boolean => new Set(pushes.map((row) => uploaders().get(row.repository))).size > 1;
    return pushes.filter(
      (row) => rows.has(row) || (isUpload(row) && (row.timeSource !== 'canvas' || hasRivals())),
    );
  });
}

/** The needed rows that are not graded yet, by their source. */
export function rowsThatCount(folder: string, course: DatedCourse): ReadonlySet<string> {
  const book = readBook(folder, course, { withChoices: false });
  const ungraded = new Set(book.work.flatMap((work) => work.ungraded));
  return new Set(neededRows(book).flatMap((row) => (ungraded.has(row) ? row.source : [])));
}
