/** How far one lab is, and what it needs next. */

import { plainTime } from '../../course/policy/dates.ts';
import { isPractice } from '../../course/policy/lab-grade.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { quote } from '../../course/shell-text.ts';
import { counted } from '../../plain-text.ts';
import { unreleased } from '../gradebook/actions/release.ts';
import { checkpointsOf, dueAt, freeUntil } from '../gradebook/age/moments.ts';
import type { Unseen } from '../gradebook/age/sources.ts';
import { isUnderway, knowsItsAge, sourcesOf } from '../gradebook/age/sources.ts';
import type { Finding } from '../gradebook/attention/finding.ts';
import { canBeSettled } from '../gradebook/attention/finding.ts';
import type { FindingKind } from '../gradebook/attention/kinds.ts';
import type { Book } from '../gradebook/book/book.ts';
import { readUploads } from '../gradebook/tables/uploads.ts';
import type { LabEntry, StudentLabEntry, Term } from '../gradebook/term.ts';
import { labsOf } from '../gradebook/term.ts';
import type { NextStep } from './next-step.ts';
import { byUrgency, decision, formatMoment, update, wait } from './next-step.ts';
import { isUnpublished } from './published.ts';

export interface LabStatus {
  readonly lab: string;
  /** Of students or groups. */
  readonly ownerCount: number;
  readonly workCount: number;
  readonly releasedCount: number;
  /** It is final and released, and no request or other case is open, so it needs no collecting. */
  readonly isFinished: boolean;
  /** It isn't due, or its first release waits for the free slip days. */
  readonly isEarly: boolean;
  /** A release now would tell students about work that is known to be out of date. */
  readonly lacksWork: boolean;
  /** Grading again may settle something, such as a provisional result. */
  readonly canGrade: boolean;
  /** Why its sources keep grades from being final, if they do. */
  readonly whyOpen: string | undefined;
  readonly next: NextStep;
}

type Waiting = StudentLabEntry & { readonly awaited: Unseen };

/** `deadline` settles these without staff. */
const UNGRADED: readonly FindingKind[] = ['not-graded', 'punctual-not-graded', 'other-conditions'];

export function labStatus(term: Term, lab: LabEntry): LabStatus {
  const { book } = term;
  const { course } = book;
  const now = Date.parse(book.now);
  const format = (at: number): string => formatMoment(at, course.timeZone);
  const own = labsOf(term.students, [lab.id]);
  const waiting = own.filter((one): one is Waiting => one.awaited !== undefined);
  const behind = waiting.filter(({ assessment, awaited }) =>
    checkpointsOf(course, assessment).some((at) => awaited.seenAt <= at && at < now),
  );
  const lacksWork = behind.some(
    ({ awaited, release, blockers }) =>
      awaited.source !== 'github' &&
      release === undefined &&
      blockers.every(({ kind }) => UNGRADED.includes(kind)),
  );
  const [due, free] = [dueAt(course, lab.id), freeUntil(course, lab.id)];
  const isEarly = now <= (lab.release === undefined ? free : due);
  const [next = { kind: 'done', text: 'final', commands: [] } as const] = isEarly
    ? [
        wait(
          now <= due
            ? `due ${plainTime(lab.deadline)}`
            : `release when the free slip days end, ${format(free)}`,
          free,
        ),
      ]
    : [
        ...toFetch(book, lab.id, behind),
        ...toDownload(book, lab.id, behind, lacksWork),
        ...toProcess(term, lab, own, lacksWork),
        ...toWaitFor(book, own),
      ].sort(byUrgency);
  return {
    lab: lab.id,
    ownerCount: lab.owners.length,
    workCount: lab.owners.filter(({ work }) => work.pushes.length + work.graded.length > 0).length,
    releasedCount: lab.owners.filter(({ labs }) => labs.every(({ release }) => release !== undefined)).length,
    isFinished: own.every(
      ({ isFinal, release, findings }) => isFinal && release !== undefined && !findings.some(canBeSettled),
    ),
    isEarly,
    lacksWork,
    canGrade:
      now > due &&
      own.some(({ findings }) =>
        findings.some(({ remedies }) =>
          remedies?.some(({ type }) => type === 'grade' || type === 'grade-lab'),
        ),
      ),
    whyOpen:
      waiting.length === 0 || isPractice(course, lab.id)
        ? undefined
        : now <= due
          ? 'not due yet'
          : whyAwaited(book, waiting),
    next,
  };
}

/** The reason of the students who are closest to being final. */
export function whyAwaited({ course, now }: Book, waiting: readonly { readonly awaited: Unseen }[]): string {
  const format = (at: number): string => formatMoment(at, course.timeZone);
  const until = Math.min(...waiting.map(({ awaited }) => awaited.until));
  if (Date.parse(now) <= until) return `work is accepted until ${format(until)}`;
  const seenAt = Math.min(...waiting.map(({ awaited }) => awaited.seenAt));
  return `work was accepted until ${format(until)}, and ${seenAt === 0 ? 'no collection is recorded since' : `was last collected on ${format(seenAt)}`}`;
}

function toFetch(book: Book, lab: string, behind: readonly Waiting[]): NextStep[] {
  return behind
    .filter(({ awaited }) => awaited.source === 'github')
    .flatMap(({ work: { owner }, awaited }): NextStep[] => {
      const hasFailed =
        knowsItsAge(book) &&
        book
          .searchesOf(lab, owner)
          .slice(0, 1)
          .some(
            ({ findings, repository }) =>
              repository &&
              findings.some(({ kind }) => kind === 'unfetchable' || kind === 'missing-repository'),
          );
      if (!hasFailed) return [update(isUnderway(book, lab) ? 'collect again' : 'collect the work')];
      if (Date.parse(book.now) <= awaited.until) return [];
      return [
        {
          kind: 'decide',
          text: `fetch the work of ${owner} again, or say that no more will come`,
          commands: [['deadline'], ['complete', `--lab ${labNumber(lab)} --student ${quote(owner)}`]],
        },
      ];
    });
}

/** A download takes an assistant's time, so one is asked for only before a release, and at the end. */
function toDownload(book: Book, lab: string, behind: readonly Waiting[], lacksWork: boolean): NextStep[] {
  const own = behind.filter(({ awaited }) => awaited.source !== 'github');
  const isClosed = own.some(({ awaited }) => awaited.until < Date.parse(book.now));
  if (!isClosed && !lacksWork) return [];
  const named = `--lab ${labNumber(lab)}`;
  const hasSource = sourcesOf(book, lab).length > 0;
  const hadTimes = readUploads(book.folder).uploads.some((one) => one.lab === lab && one.times.length > 0);
  const commands: NextStep['commands'] = [
    ['deadline', `${named} --from FILE${hadTimes ? ' --times FILE' : ''}`],
    ...(isClosed || !hasSource ? [['complete', named] as const] : []),
  ];
  if (hasSource)
    return [
      {
        kind: 'download',
        text: `get a new download${isClosed ? '; if it has nothing new, say that the work is complete' : ''}`,
        commands,
      },
    ];
  const sources = book.course.labs.flatMap(({ id }) => sourcesOf(book, id));
  const fetch: NextStep['commands'] = sources.includes('github')
    ? [['deadline']]
    : sources.length === 0
      ? [['deadline', '--org NAME']]
      : [];
  const text = 'collect the work, or say that none will come';
  return [{ kind: 'download', text, commands: [...fetch, ...commands] }];
}

function toProcess(
  term: Term,
  lab: LabEntry,
  own: readonly StudentLabEntry[],
  lacksWork: boolean,
): NextStep[] {
  const ownersWith = (fits: (finding: Finding) => boolean): number =>
    new Set(own.filter(({ findings }) => findings.some(fits)).map(({ work }) => work)).size;
  const ungraded = ownersWith(({ kind }) => UNGRADED.includes(kind));
  const scores = lacksWork ? 0 : unreleased(term, lab.id).length;
  // Earlier releases didn't record what they published, and collecting comes first.
  const isKnown = knowsItsAge(term.book) || own.every(({ awaited }) => awaited === undefined);
  const pages = isKnown ? lab.owners.filter((one) => isUnpublished(term, one)).length : 0;
  const cases = ownersWith(
    (finding) => canBeSettled(finding) && finding.category !== 'changed' && !UNGRADED.includes(finding.kind),
  );
  return [
    ...(ungraded > 0 ? [update(`grade ${counted(ungraded, 'submission')}`)] : []),
    ...(scores > 0 ? [update(`release ${counted(scores, 'score')}`)] : []),
    ...(pages > 0 ? [update(`publish ${counted(pages, 'page')}`)] : []),
    ...(cases > 0 ? [decision(`decide ${counted(cases, 'case')}`)] : []),
  ];
}

function toWaitFor({ course, now }: Book, own: readonly StudentLabEntry[]): NextStep[] {
  const future = own
    .flatMap(({ isFinal, assessment }) => (isFinal ? [] : checkpointsOf(course, assessment)))
    .filter((at) => at >= Date.parse(now));
  if (future.length === 0) return [];
  return [
    wait(`work is accepted until ${formatMoment(Math.max(...future), course.timeZone)}`, Math.min(...future)),
  ];
}
