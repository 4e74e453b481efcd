/** Who can use which repository, as GitHub last showed it, and since when. */

import { type AdjustmentKind, inForce } from '../../../../course/policy/adjustments.ts';
import { isPractice } from '../../../../course/policy/grades/lab-grade.ts';
import { daysLate } from '../../../../course/policy/lateness.ts';
import { byLogin, groupBy } from '../../../lookup.ts';
import { NameMap, sameName } from '../../../names.ts';
import type { Holder } from '../tables/collected.ts';
import type { Owner } from '../tables/owners.ts';
import type { Book } from './book.ts';
import { oncePerBook, oncePerLab } from './once-per-lab.ts';
import { adjustmentsOf } from './rows-of.ts';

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
    readers: new NameMap(access.map(({ name, readers }) => [name, readers])),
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

export function isStaff(book: Book, user: Pick<Holder, 'id' | 'login'>): boolean {
  return book.roster.staff.some((login) => isAccountOf(book, user, login));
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

/** `accessOf` covers only the right to push. */
export function canOnlyRead(book: Book, work: Owner, login: string): boolean {
  const readers = indexOf(book).readers.get(repositoryOf(book, work) ?? '') ?? [];
  return readers.some((one) => isAccountOf(book, one, login));
}

export interface StrayAccess {
  readonly repository: string;
  readonly holder: Holder;
  /** The holder has left, or has another repository instead. Otherwise, a table may just have a mistake. */
  readonly hasMovedOn: boolean;
}

/** Access and invitations to repositories that aren't the holder's own. Staff may have any. */
export function strayAccess(book: Book): StrayAccess[] {
  return indexOf(book).access.flatMap(({ name, holders }) => {
    const owners = ownersOfRepository(book, name);
    return holders
      .filter((one) => one.state !== 'expired' && !owners.some((login) => isAccountOf(book, one, login)))
      .filter((one) => !isStaff(book, one))
      .flatMap((holder) => {
        const work = workInstead(book, holder, name);
        const isWaiting = work.some((one) => repositoryOf(book, one) === undefined);
        // A repository also loses its owner while a group is being renamed.
        if (owners.length === 0 && (holder.grantedAt === undefined || isWaiting)) return [];
        const hasMovedOn =
          work.length > 0
            ? work.every((one) => hasRepositoryForLab(book, one))
            : [...book.enrollment.left].some((login) => isAccountOf(book, holder, login));
        return { repository: name, holder, hasMovedOn };
      });
  });
}

/** The holder's own work in the labs of a repository. */
function workInstead(book: Book, holder: Holder, name: string): Owner[] {
  const labs = book.searches.flatMap(({ lab, repository }) => (repository?.name === name ? lab : []));
  return book.students
    .filter(({ login }) => isAccountOf(book, holder, login))
    .flatMap(({ login }) => book.workOf(login))
    .filter(({ lab }) => labs.includes(lab));
}

/** A personal repository for several labs doesn't count: it is also found for a student whose row in groups.csv is lost. */
function hasRepositoryForLab(book: Book, work: Owner): boolean {
  const uses = indexOf(book).uses.get(repositoryOf(book, work) ?? '');
  const isPersonal = sameName(work.owner, work.members.join());
  return uses?.every((use) => !isPersonal || use.work.lab === work.lab) ?? false;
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
  const { deadline } = book.datesOf(login, lab);
  const days = daysLate(deadline, at);
  return days === 0 || hasAdjustment(book, lab, login, 'late-registration') ? undefined : { at, days };
}

export function hasAdjustment(book: Book, lab: string, login: string, kind: AdjustmentKind): boolean {
  return inForce(adjustmentsOf(book, login)).some((row) => row.lab === lab && row.kind === kind);
}
