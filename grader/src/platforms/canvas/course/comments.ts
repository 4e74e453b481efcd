/**
 * The comments that students get in Canvas. A comment ends with a reference that stands for its facts, and Canvas's own list of comments shows
 * whether she has it. So no run posts it twice, whichever assistant or folder it comes from.
 */

import { hashJson } from '../../../course/checks-hash.ts';
import { studentCommandLine } from '../../../course/command-line.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import {
  type Book,
  isNoteOf,
  isResultOfRow,
  type LabEntry,
  type OwnerEntry,
  oncePerLab,
  readUploads,
  type StudentEntry,
  type StudentLabEntry,
  type Term,
  type UploadNote,
  unreadableReason,
} from '../../../term/gradebook/gradebook.ts';
import { indexOf } from '../../../term/lookup.ts';
import { lateWorkText } from '../../../term/status/personal/late-work-text.ts';
import { errorList, loadErrorsIn } from '../../../term/status/personal/load-errors.ts';
import { hasNewWork, isVerdict, type Notice, noticeOf } from '../../../term/status/personal/notices.ts';
import { releasedLab, releasedWork } from '../../../term/status/personal/released-lab.ts';
import { scoresPage } from '../../../term/status/personal/scores-page.ts';
import { whyNoCode } from '../../downloads/cases/uploads.ts';
import { htmlFile } from '../../feedback/html-file.tsx';
import { labPages, SCORES } from '../../feedback/lab-pages.ts';
import type { NewComment, Submission } from '../api/client.ts';
import { ONLY_STARTER_CODE } from './collect.ts';

export interface Comment {
  /** She needs no comment if her last one has one of these references. */
  readonly references: readonly string[];
  /** Making its page takes time. */
  readonly make: () => NewComment;
}

const VERDICTS: Partial<Record<Notice['state'], string>> = {
  passes: 'Your work passes so far.',
  enough: 'Your work has enough points so far.',
  fails: "You don't pass so far. Please read the attached page now.",
};

const attemptsIn = oncePerLab(({ folder }, lab) =>
  indexOf(
    readUploads(folder).uploads.filter((one) => one.lab === lab && one.attempt !== undefined),
    ({ authors }) => authors,
  ),
);

/** Undefined while there is nothing to tell. */
export function commentFor(
  term: Term,
  lab: LabEntry,
  owner: OwnerEntry,
  student: StudentEntry,
): Comment | undefined {
  const { book } = term;
  const one = student.labs.find(({ work }) => work === owner.work);
  if (one === undefined || one.assessment.exemption || one.assessment.adjustment.isCarried) return undefined;
  const notice = noticeOf(book, one);
  const verdict = isVerdict(notice) ? notice : undefined;
  const problem = problemOf(book, one);
  const released = one.blockers.length === 0 ? releasedLab(one) : undefined;
  if (!verdict && !problem && !released) return undefined;
  const { dueDates, resits } = one.assessment;
  const facts = [
    problem?.upload,
    verdict && [verdict.state, verdict.submission?.first.commit],
    released && [released.score, released.release.reveal, releasedWork(book, released)?.commit],
    [dueDates.deadline.local, resits.map(({ until }) => until), lateWorkText(book, [one])],
  ];
  // The page of the lab waits until all partners have their score.
  const hasLabPage =
    released !== undefined && owner.labs.every((own) => own.release && own.blockers.length === 0);
  const referenceOf = (withLabPage: boolean): string =>
    `${lab.id}-${hashJson([facts, withLabPage]).slice(0, 10)}`;
  const make = (): NewComment => {
    const pages = new Map(
      hasLabPage ? labPages(term, lab, owner, { type: 'folder', isTimeKnown: () => true }) : [],
    );
    const path = `${lab.id}.md`;
    if (problem) pages.set(path, [problemPage(lab, problem), pages.get(path) ?? []].flat().join('\n\n'));
    pages.set(SCORES, scoresPage(book, student, { isPublished: true }) ?? '');
    const sentences = [
      problem && "We can't grade all of your last upload. The attached page says why, so please read it now.",
      verdict && VERDICTS[verdict.state],
      released &&
        !problem &&
        !verdict &&
        'The attached page has your score and your deadlines. Download it, and open it in a browser.',
    ];
    return {
      text: `${labName(lab.id)}: ${sentences.filter(Boolean).join(' ')} (Reference ${referenceOf(hasLabPage)})`,
      page: { name: `${lab.id}.html`, html: htmlFile(lab.id, pages) },
    };
  };
  return { references: [referenceOf(hasLabPage), referenceOf(true)], make };
}

/** Students can copy a reference, so their own comments don't count. */
export function isPosted(
  { references }: Comment,
  submission: Submission,
  students: ReadonlySet<string>,
): boolean {
  const last = submission.submission_comments.findLast(
    ({ author_id: author, comment }) =>
      !students.has(author ?? '') && /\(Reference lab\d+-\w+\)/.test(comment ?? ''),
  );
  return references.some((one) => last?.comment?.includes(one));
}

interface Problem {
  readonly upload: string;
  readonly reasons: readonly string[];
}

/** Why her last attempt can't be graded. None of these reasons depends on hidden checks. */
function problemOf(book: Book, one: StudentLabEntry): Problem | undefined {
  const { work } = one;
  const note = attemptsIn(
    book,
    work.lab,
  )(work.members).reduce<UploadNote | undefined>(
    (last, own) => ((last?.at ?? '') > (own.at ?? '') ? last : own),
    undefined,
  );
  if (note === undefined) return undefined;
  const upload = note.repository;
  if (note.problem === ONLY_STARTER_CODE)
    return one.release ? undefined : { upload, reasons: [ONLY_STARTER_CODE] };
  // Staff may have added a corrected copy since.
  const row = work.pushes.at(-1);
  const graded = row && isNoteOf(note, row) ? work.graded.find((own) => isResultOfRow(row, own)) : undefined;
  if (graded === undefined || !hasNewWork(book, one)) return undefined;
  const reason = unreadableReason(graded);
  const reasons =
    reason === undefined
      ? loadErrorsIn(graded.result)
      : [`it has no code that can be graded${whyNoCode(book, note, reason)}`];
  return reasons.length === 0 ? undefined : { upload, reasons };
}

function problemPage({ id }: LabEntry, { reasons }: Problem): string {
  return [
    `# We can't grade all of your last upload for ${labName(id)}`,
    errorList(reasons),
    `Run \`${studentCommandLine(id, '--zip')}\`. It says whether your code loads, and writes the file to upload. A new upload can use late days.`,
  ].join('\n\n');
}
