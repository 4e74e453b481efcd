/**
 * Which news students have heard. For each repository, `seen.jsonl` has the last announced value of each topic.
 *
 * A student has heard what was announced in any of her individual repositories, unless she is only invited to it.
 */

import { isDeepStrictEqual } from 'node:util';
import { recordedAt } from '../../course/policy/recorded-order.ts';
import {
  accessOf,
  type Book,
  editedRules,
  forLogin,
  isArchive,
  labsOf,
  type OwnerEntry,
  type OwnerWork,
  recordSeen,
  releaseFor,
  type Seen,
  type StudentLabEntry,
  seenIn,
  type Term,
} from '../gradebook/gradebook.ts';
import { type Audience, audienceOf, type Topic, usualDeadline } from './news.ts';
import { individualWork } from './personal/home.ts';
import { isVerdict, noticeOf } from './personal/notices.ts';
import { untold } from './published.ts';

/** Such as `lab3/verdict=1f2e3d4c`. */
export function stampOf({ lab, kind, value }: Topic): string {
  return `${lab}/${kind}=${value}`;
}

/** The last stamp of each topic. */
export function lastStamps(stamps: readonly string[]): string[] {
  return [...new Map(stamps.map((stamp) => [stamp.split('=')[0], stamp])).values()];
}

/** The audience of an owner's repository, with only the topics that it hasn't heard. Undefined if there are none. */
export function newsFor(term: Term, entry: OwnerEntry): Audience | undefined {
  const audience = audienceOf(term.book, entry);
  if (audience === undefined) return undefined;
  const heard = heardBy(term, entry, audience);
  const topics = audience.topics.filter((one) => isNew(one, heard) && !dependsOnEdit(term.book, one));
  return topics.length === 0 || isArchive(term.book.folder) ? undefined : { ...audience, topics };
}

/** Work without late days is news only to those who have heard that it had some. */
function isNew(one: Topic, heard: readonly string[]): boolean {
  const last = heard.find((stamp) => stamp.startsWith(stampOf({ ...one, value: '' })));
  return last === undefined ? one.used?.days !== 0 : last !== stampOf(one);
}

function dependsOnEdit(book: Book, { lab, kind }: Topic): boolean {
  const { waitingLabs } = editedRules(book);
  return (
    waitingLabs.includes(lab) || (waitingLabs.length > 0 && (kind === 'last-chance' || kind === 'deadline'))
  );
}

/** The line for `seen.jsonl` after `announced` was posted. */
export function heardLine(term: Term, entry: OwnerEntry, announced: readonly Topic[]): Seen {
  const { lab, owner } = entry.work;
  const audience = audienceOf(term.book, entry);
  const stamps = [...(audience ? heardBy(term, entry, audience) : []), ...announced.map(stampOf)];
  return { lab, what: 'news', owner, at: term.book.now, hash: lastStamps(stamps).join(' ') };
}

/** Call it before any page is published. Without a record, all that is published counts as heard. */
export function startRecords(term: Term): void {
  const { book } = term;
  const lines = term.labs
    .flatMap(({ owners }) => owners)
    .filter((entry) => audienceOf(book, entry) || (book.course.earlyVerdict && isUnread(book, entry.work)))
    .flatMap((entry) => {
      const line = heardLine(term, entry, []);
      return line.hash === lastLine(book, entry, ['news'])?.hash ? [] : line;
    });
  if (lines.length > 0 && !isArchive(book.folder)) recordSeen(book.folder, lines);
}

/** Whether all owners of a repository have yet to accept their invitations. */
function isUnread(book: Book, work: OwnerWork): boolean {
  return work.members
    .map((login) => accessOf(book, work, login))
    .every((state) => state === 'invited' || state === 'expired');
}

/** Students know the usual deadlines from the rules. Only a change of the lab grade is news, so its first value counts as heard. */
function heardBy(term: Term, entry: OwnerEntry, audience: Audience): string[] {
  const { students, topics } = audience;
  const usual = topics.flatMap(({ lab, kind }) =>
    kind === 'deadline' ? students.map(({ student }) => usualDeadline(term.book, student.login, lab)) : [],
  );
  const grade = topics.filter(({ kind }) => kind === 'grade');
  const recorded =
    recordedFor(term.book, entry, audience) ??
    topics
      .filter(({ lab, kind }) => labsOf(students, [lab]).every((one) => wasPublished(term, entry, one, kind)))
      .map(stampOf);
  return lastStamps([...[...usual, ...grade].map(stampOf), ...recorded]);
}

/** The stamps that were announced, oldest first. Undefined if there is no record. */
function recordedFor(
  book: Book,
  entry: OwnerEntry,
  { students, isPersonal }: Audience,
): string[] | undefined {
  const others = isPersonal ? students.flatMap((one) => individualWork(book, one)) : [];
  const lines = [...others, entry.work].flatMap((work) => {
    const line = lastLine(book, { work }, ['news']);
    return line && isUnread(book, work) ? { ...line, hash: '' } : (line ?? []);
  });
  return lines.length === 0
    ? undefined
    : lines.sort(byTime).flatMap(({ hash }) => (hash ? hash.split(' ') : []));
}

/** Pages can be published without notifications, as in terms without `earlyVerdict`. A page has the facts from before it. */
function wasPublished(term: Term, entry: OwnerEntry, one: StudentLabEntry, kind: Topic['kind']): boolean {
  const { book } = term;
  const {
    login,
    work: { lab },
  } = one;
  if (kind === 'hold' || kind === 'error' || kind === 'branch' || kind === 'last-chance') return false;
  if ((kind === 'verdict' || kind === 'late') && isVerdict(noticeOf(book, one)))
    return !untold(term, lab).includes(one);

  const times = [entry, one].flatMap((own) => lastLine(book, own, ['pages', 'notices'])?.at ?? []);
  const isEarlier = (fact: { readonly at: string }): boolean =>
    times.some((at) => recordedAt(fact, book.course.timeZone) <= Date.parse(at));
  // A release without details comes with no record of its pages, so it counts as published.
  const releases = book.releases.filter(
    times.length > 0 ? isEarlier : ({ details }) => details === undefined,
  );
  if (kind === 'deadline')
    return times.length > 0 ? grantsOf(book, one).every(isEarlier) : releases.length > 0;
  const shown = releaseFor(releases, lab, login);
  return (
    shown !== undefined &&
    isDeepStrictEqual(forLogin(shown.scores, login), forLogin(one.release?.scores, login))
  );
}

/** The decisions that gave her more time. A row that staff typed into `extensions.csv` has no date. */
function grantsOf(
  { decisions }: Book,
  { login, assessment: { lab, resits } }: StudentLabEntry,
): { readonly at: string }[] {
  const extensions = decisions
    .of(login)
    .filter((one) => one.table === 'extensions.csv' && (one.lab ?? lab) === lab && !one.isTyped);
  return [...extensions, ...resits.map(({ row }) => row)];
}

/** An owner who was renamed has lines under both names. */
function lastLine(
  book: Book,
  { work }: Pick<OwnerEntry, 'work'>,
  kinds: readonly Seen['what'][],
): Seen | undefined {
  return seenIn(book)
    .of(work.lab, work.owner)
    .filter(({ what }) => kinds.includes(what))
    .sort(byTime)
    .at(-1);
}

function byTime(a: Seen, b: Seen): number {
  return Date.parse(a.at ?? '') - Date.parse(b.at ?? '');
}
