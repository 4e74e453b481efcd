/**
 * The basis of a form or printed command: checksums of the work and of the decisions on its case, as its reader saw them. The step is
 * refused if either has changed. `facts/book/conflicts.ts` finds the decisions that only a merge brings together.
 */

import { commandLine } from '../../../../course/command-line.ts';
import { notRevoked, traitsOfKind } from '../../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../../course/policy/course.ts';
import { sha256 } from '../../../../files/hash.ts';
import { UsageError, unlessInvalid } from '../../../../usage-error.ts';
import { isCalled, ownerName, sameName } from '../../../names.ts';
import type { Book } from '../../facts/book/book.ts';
import { openBook } from '../../facts/book/book.ts';
import { casesOfButton } from '../../facts/book/case-names.ts';
import { resultName } from '../../facts/book/result-name.ts';
import { adjustmentsOf } from '../../facts/book/rows-of.ts';
import type { OwnerWork } from '../../facts/book/work.ts';
import { changeFolder } from '../../facts/store/change.ts';
import { folderName } from '../../facts/tables/submissions.ts';
import type { Recorded } from '../adjust.ts';
import { decide } from '../decide.ts';
import { recordedWith } from '../record.ts';
import type { Step } from './action.ts';
import { FIELDS, subjectsOf } from './action.ts';

interface Matter extends Pick<Step, 'lab' | 'values'> {
  readonly type: Step['type'] | 'approve';
}

/** The students of a step and their work. A step about a lab or the term has none. */
interface Subjects {
  readonly logins: readonly string[];
  readonly work?: OwnerWork | undefined;
}

/** These judge the results, so even the first result of a known push outdates them. */
const JUDGING: readonly Matter['type'][] = ['choose', 'points', 'lift', 'approve'];

/** Undefined for actions that decide no case, such as grading. */
export function basisFor(book: Book, matter: Matter, given: Subjects): string | undefined {
  const { cases, ...subjects } = casesOf(book, matter, given);
  if (cases.length === 0) return undefined;
  const versions = versionsOf(book, matter, subjects);
  const ungraded = versions.reduce(
    (bits, [, result], index) => (result ? bits : bits | (1n << BigInt(index))),
    0n,
  );
  const ofWork = checksumOfWork(book, matter, subjects, versions);
  return `b${ofWork}${checksumOfCases(book, cases)}${ungraded ? ungraded.toString(16) : ''}`;
}

/** For a step that names the owner of `work`, one member, or no one. */
export function basisOfStep(book: Book, work: OwnerWork, step: Step): string | undefined {
  const isNamed = (login: string): boolean =>
    isCalled(work.owner, step.name) || [login, `@${login}`].some((name) => sameName(name, step.name));
  return basisFor(
    book,
    step,
    step.name === '' ? { logins: [] } : { work, logins: work.members.filter(isNamed) },
  );
}

/** Identifies a step with a basis, whoever takes it. */
export function keyOf({ type, lab, name, values }: Step): string | undefined {
  if (!values.basis) return undefined;
  const fields = FIELDS.filter((field) => field !== 'reason' || type === 'points');
  return JSON.stringify([type, lab, name, fields.map((field) => values[field] || '')]);
}

/** Whether a step with a basis was taken, and still stands. Otherwise, throws `UsageError` if its basis is out of date. */
export function isRepeated(book: Book, step: Step): boolean {
  const key = keyOf(step);
  if (key === undefined) return false;
  if (recordedWith(book, key).some(({ state }) => state !== 'revoked')) return true;
  const isAboutWork = step.name !== '' && step.type !== 'revoke';
  if (isAboutWork && step.lab === '') throw new UsageError('--basis requires --lab.');
  // Keeping an old group can leave the new one without members.
  const wasGroup =
    book.course.labs.some(({ id }) => id === step.lab) &&
    book.groupTitles.some((title) => isCalled(ownerName(title), step.name));
  if (isAboutWork && wasGroup && unlessInvalid(() => subjectsOf(book, step)) === undefined)
    throw outdated(undefined, 'the members changed');
  requireCurrent(book, step, isAboutWork ? subjectsOf(book, step) : { logins: [] });
  return false;
}

/** `decide` for a command that may have a basis. `step` is the remedy for which it was printed. */
export function decideOnce(
  folder: string,
  course: DatedCourse,
  step: Step,
  decision: Parameters<typeof decide>[2],
): Recorded {
  return changeFolder(folder, () =>
    step.values.basis && isRepeated(openBook(folder, course), step)
      ? { rows: [], notes: [] }
      : decide(folder, course, decision, keyOf(step)),
  );
}

/** Throws `UsageError` if a step has a basis, and its case was decided or its work has changed since. */
export function requireCurrent(book: Book, matter: Matter, given: Subjects): void {
  const { basis } = matter.values;
  if (!basis) return;
  const [, ofWork, ofCases, bits] = /^b([0-9a-f]{6})([0-9a-f]{6})([0-9a-f]*)$/.exec(basis) ?? [];
  if (ofWork === undefined)
    throw new UsageError(`--basis "${basis}" is invalid. Copy the whole command, or leave --basis out.`);
  const { cases, ...subjects } = casesOf(book, matter, given);
  // A form in which staff choose the commit or the request has seen all of them.
  const { cases: all } = casesOf(book, { ...matter, values: {} }, given);
  if (![cases, all].some((some) => some.length > 0 && checksumOfCases(book, some) === ofCases))
    throw outdated(subjects.work, 'its case was decided');
  const ungraded = JUDGING.includes(matter.type) ? 0n : BigInt(`0x0${bits}`);
  const versions = versionsOf(book, matter, subjects).map(
    ([id, result], index): Version => [id, (ungraded >> BigInt(index)) & 1n ? '' : result],
  );
  if (checksumOfWork(book, matter, subjects, versions) !== ofWork)
    throw outdated(subjects.work, 'the submissions, scores or members changed');
}

function outdated(work: OwnerWork | undefined, what: string): UsageError {
  const about = work === undefined ? '' : ` about ${work.owner} in ${work.lab}`;
  return new UsageError(
    `Nothing was changed: this decision${about} is out of date, because ${what} after it was offered. Reload the page or run \`${commandLine('report')}\`, and decide again.`,
  );
}

/** A revocation is about the cases and the students of its target. */
function casesOf(
  book: Book,
  { type, lab, values }: Matter,
  given: Subjects,
): Subjects & { cases: readonly string[] } {
  if (type !== 'revoke') return { ...given, cases: casesOfButton(type, lab, values, given.logins) };
  const { cases = [], logins = [], lab: ofTarget } = book.decisions.withId(values.id) ?? {};
  return { cases, logins, work: book.workOf(logins[0] ?? '').find((one) => one.lab === ofTarget) };
}

function checksumOfCases({ decisions }: Book, cases: readonly string[]): string {
  return checksumOf(
    decisions
      .on(cases)
      .map(({ id, value }) => `${id} ${value}`)
      .sort(),
  );
}

/** A push, and its result if it has one. */
type Version = readonly [id: string, result: string];

/** Times that staff can enter are left out. So is work that they entered, unless the step judges it. */
function versionsOf({ decisions }: Book, { type }: Matter, { work }: Subjects): Version[] {
  if (work === undefined) return [];
  const { rows, results, lab, members } = work;
  const entered = decisions
    .of(...members)
    .flatMap((one) =>
      one.lab === lab && one.cells.isnew && !JUDGING.includes(type) ? versionOf(one.cells) : [],
    );
  const pushes = rows.filter(({ commit, timeSource }) => commit !== '' && timeSource === 'push');
  const all = new Map([
    ...rows.map((row) => [versionOf(row), ''] as const),
    ...pushes.map(({ commit, submittedAt }) => [`~${commit} ${submittedAt}`, 'pushed'] as const),
    ...results.map((one) => [one.grading.commit ?? one.grading.folder ?? one.key, resultName(one)] as const),
  ]);
  return [...all].filter(([id]) => !entered.includes(id)).sort(([a], [b]) => (a < b ? -1 : 1));
}

function versionOf({
  commit,
  repository = '',
}: {
  readonly commit?: string;
  readonly repository?: string;
}): string {
  return commit || folderName(repository);
}

function checksumOfWork(
  book: Book,
  { type }: Matter,
  { work, logins }: Subjects,
  versions: readonly Version[],
): string {
  // A choice settles the work as it is worth today, so its terms must be those that were shown.
  const terms = type === 'choose' && work !== undefined ? termsOfWork(book, work, logins) : [];
  return checksumOf([logins.toSorted(), versions, terms.sort()]);
}

function termsOfWork(book: Book, { lab, rows }: OwnerWork, logins: readonly string[]): string[] {
  return [
    ...logins.flatMap((login) =>
      book.extensionsOf(login).flatMap((one) => (one.lab === lab ? `${login} ${one.until}` : [])),
    ),
    ...rows.flatMap(({ timeSource, submittedAt = '' }) => (timeSource === 'staff' ? submittedAt : [])),
    ...notRevoked(adjustmentsOf(book, ...logins)).flatMap((one) =>
      one.lab === lab && traitsOfKind(one.kind).changesTerms ? one.id : [],
    ),
  ];
}

function checksumOf(value: unknown): string {
  return sha256(JSON.stringify(value)).slice(0, 6);
}
