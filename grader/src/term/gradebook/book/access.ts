/** Who can use which repository, as GitHub last showed it, and since when. */
import { type AdjustmentKind, inForce } from '../../../course/policy/adjustments.ts';
import { dueDatesOf } from '../../../course/policy/due-dates.ts';
import { isPractice } from '../../../course/policy/lab-grade.ts';
import { daysLate } from '../../../course/policy/lateness.ts';
import { byLogin, groupBy } from '../../lookup.ts';
import { NameMap, sameName } from '../../names.ts';
import type { Holder } from '../tables/collected.ts';
import type { Owner } from '../tables/owners.ts';
import type { Book } from './book.ts';
import { oncePerBook, oncePerLab } from './once-per-lab.ts';

const indexOf = oncePerBook((book) => {
  const { accounts } = book.collected;
  const access = (book.collected.access ?? []).filter(({ isUnlisted }) => !isUnlisted);
  const uses = book.work.flatMap((work) =>
    [repositoryOf(book, work), book.assignedRepository(work.lab, work.owner)].flatMap((name) =>
      name === undefined ? [] : { name, work },
    ),
  );
  return {
    access,
    ids: new NameMap(accounts.map(({ login, id }) => [login, id])),
    holders: new NameMap(access.map(({ name, holders }) => [name, holders])),
    uses: new NameMap(groupBy(uses, ({ name }) => name.toLowerCase())),
  };
});

function repositoryOf(book: Book, { lab, owner }: Owner): string | undefined {
  return book.searchesOf(lab, owner).find(({ repository }) => repository)?.repository?.name;
}

/** Ids decide where they are known, because a mistyped or earlier login can be a stranger's. */
export function isAccountOf(book: Book, user: Pick<Holder, 'id' | 'login'>, login: string): boolean {
  const id = indexOf(book).ids.get(login);
  return id === undefined || user.id === undefined
    ? sameName(book.enrollment.loginNow(user.login), login)
    : id === user.id;
}

/** The students to whom a repository belongs now, in any lab. */
export function ownersOfRepository(book: Book, name: string): string[] {
  return (indexOf(book).uses.get(name) ?? []).flatMap(({ work }) => work.members);
}

/** Undefined if GitHub hasn't shown who has access. */
export function accessOf(book: Book, work: Owner, login: string): Holder['state'] | 'none' | undefined {
  const holders = indexOf(book).holders.get(repositoryOf(book, work) ?? '');
  return holders && (holders.find((one) => isAccountOf(book, one, login))?.state ?? 'none');
}

export interface StrayAccess {
  readonly repository: string;
  readonly holder: Holder;
}

/** Access and invitations to repositories that aren't the holder's own. */
export function strayAccess(book: Book): StrayAccess[] {
  return indexOf(book).access.flatMap(({ name, holders }) => {
    const owners = ownersOfRepository(book, name);
    return holders
      .filter((one) => one.state !== 'expired' && !owners.some((login) => isAccountOf(book, one, login)))
      .filter((one) => owners.length > 0 || (one.grantedAt !== undefined && hasMovedOn(book, one, name)))
      .map((holder) => ({ repository: name, holder }));
  });
}

/** A repository also loses its owner while a group is being renamed. Its members keep it until they have another. */
function hasMovedOn(book: Book, holder: Holder, name: string): boolean {
  const labs = book.searches.flatMap(({ lab, repository }) => (repository?.name === name ? lab : []));
  return book.students
    .filter(({ login }) => isAccountOf(book, holder, login))
    .flatMap(({ login }) => book.workOf(login))
    .every((work) => !labs.includes(work.lab) || repositoryOf(book, work) !== undefined);
}

const membershipsIn = oncePerLab(({ searches, enrollment }, lab) =>
  byLogin(
    searches
      .flatMap((one) => (one.lab === lab ? (one.members ?? []) : []))
      .map((one) => ({ ...one, login: enrollment.byLogin.get(one.login)?.login ?? '' })),
  ),
);

/** When a student got their first repository for a lab, if that was after their own deadline and no days were forgiven. */
export function lateStart(book: Book, lab: string, login: string): { at: string; days: number } | undefined {
  const { course } = book;
  const membershipsOf = membershipsIn(book, lab);
  const [at] = membershipsOf(login)
    .map(({ startedAt = '' }) => startedAt)
    .sort();
  if (!at || isPractice(course, lab)) return undefined;
  const { deadline } = dueDatesOf(course, lab, book.extensionsOf(login));
  const days = daysLate(deadline, at, course.slipDays.graceMinutes);
  return days === 0 || hasAdjustment(book, lab, login, 'late-registration') ? undefined : { at, days };
}

export function hasAdjustment(book: Book, lab: string, login: string, kind: AdjustmentKind): boolean {
  return inForce(book.adjustments.filter((row) => row.login === login)).some(
    (row) => row.lab === lab && row.kind === kind,
  );
}
