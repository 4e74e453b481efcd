import {
  type Account,
  type Book,
  isStaff,
  type Owner,
  oncePerBook,
  wasEverMember,
} from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import { sameName } from '../../term/names.ts';
import { UsageError } from '../../usage-error.ts';
import { unless } from './api.ts';
import type { GitHub, User } from './client.ts';

/** Looks up all students. A stored id is never replaced, because a stranger can take over a login that was given up. */
export async function findAccounts(github: GitHub, { students, collected }: Book): Promise<Account[]> {
  const known = new Map(collected.accounts.map((account) => [account.login, account]));
  const accounts: Account[] = [];
  for (const { login: written, studentId, email } of students) {
    const login = written.toLowerCase();
    const old = known.get(login);
    const user = await unless([403], old?.id === undefined ? github.user(login) : github.userById(old.id));
    const current = user?.login ?? old?.renamedTo ?? login;
    const renamedTo = sameName(current, login) ? undefined : current;
    accounts.push({ login, studentId, email, id: old?.id ?? user?.id, renamedTo });
  }
  return accounts;
}

/** Throws `UsageError` if a login belongs to another account than the roster's `github_id`. It may now be a stranger's. */
export function requireListedAccounts({ roster }: Book, accounts: readonly Account[]): void {
  const errors = accounts.flatMap(({ login, id }) => {
    const listed = roster.gitHubIds.get(login);
    return listed === undefined || id === undefined || listed === id
      ? []
      : `${login} has the github_id ${listed} in the roster, but ${id} on GitHub.`;
  });
  if (errors.length > 0)
    throw new UsageError(
      `${errors.join('\n')}\nA stranger may have taken over the login. Ask the student, and correct the login or the github_id in the roster.`,
    );
}

const accountsById = oncePerBook(({ collected }) => groupBy(collected.accounts, ({ id }) => String(id)));

function storedAccount(book: Book, id: number | undefined): Account | undefined {
  return id === undefined ? undefined : accountsById(book).get(String(id))?.[0];
}

/** The lowercase login that the roster has for an account, if any. */
export function studentLogin(book: Book, { id, login }: User): string[] {
  const student = book.enrollment.byLogin.get(storedAccount(book, id)?.login ?? login);
  return student === undefined ? [] : [student.login.toLowerCase()];
}

/** The login of an account that was never a member of this group, as the roster has it if it is a student's. Undefined for a member. */
export function outsiderLogin(book: Book, work: Owner, user: User): string | undefined {
  const [login = user.login] = studentLogin(book, user);
  return wasEverMember(book, work, login) ? undefined : login;
}

/** Whether an account is or was a student's. Assistants who tried the course as students don't count. */
export function isEverStudent(book: Book, { id, login }: User): boolean {
  const { enrollment } = book;
  if (enrollment.byLogin.has(login)) return true;
  if (isStaff(book, { id, login })) return false;
  return enrollment.isFormer(login) || storedAccount(book, id) !== undefined;
}
