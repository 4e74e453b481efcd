import {
  type Book,
  type Found,
  oncePerBook,
  type Remedy,
  type StudentLab,
} from '../../../term/gradebook/gradebook.ts';
import { byLogin } from '../../../term/lookup.ts';

const accountsIn = oncePerBook(({ collected }) => byLogin(collected.accounts));

/** A student has changed her login on GitHub, and the roster has the old one. */
export function renamedLogin({ login }: StudentLab, book: Book): Found[] {
  const renamedTo = accountsIn(book)(login.toLowerCase())[0]?.renamedTo;
  if (renamedTo === undefined) return [];
  const text = `${login} is now ${renamedTo} on GitHub`;
  const remedies: Remedy[] = [{ type: 'login', old: login, new: renamedTo }];
  return [{ kind: 'renamed-login', category: 'chore', subject: renamedTo, text, remedies }];
}
