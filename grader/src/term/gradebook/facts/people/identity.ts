/** What identifies a student, and how two spellings of it are compared. */

import { plainId } from '../../../../files/numbers.ts';
import { normalized } from '../../../../plain-text.ts';
import { EMAIL_COLUMNS, ID_COLUMNS, NAME_COLUMNS } from './student-column.ts';

export const FIELDS = ['login', 'studentId', 'email', 'name'] as const;
export type IdentityField = (typeof FIELDS)[number];

/** Unknown fields are empty. */
export type Identity = Readonly<Record<IdentityField, string>>;

/** The columns besides the login that say whom a row is about, each with the field of the roster that it has. */
export const OTHER_COLUMNS: readonly (readonly [string, IdentityField])[] = [
  ...ID_COLUMNS.map((column) => [column, 'studentId'] as const),
  ...EMAIL_COLUMNS.map((column) => [column, 'email'] as const),
  ...NAME_COLUMNS.map((column) => [column, 'name'] as const),
];

/** A roster without names shows the login instead, which is no second sign of who a student is. */
export function identityOf({ login, studentId, email, name }: Identity): Identity {
  return { login, studentId, email, name: name === login ? '' : name };
}

/** Spreadsheets drop the leading zeros of numbers. */
export function idKey(id: string): string {
  const key = plainId(id).toLowerCase();
  return /^\d+$/.test(key) ? key.replace(/^0+(?=\d)/, '') : key;
}

/** The words of a name, with the given name first. */
function wordsOf(name: string): string[] {
  return normalized(name).toLowerCase().split(',').reverse().join(' ').split(/\s+/).filter(Boolean);
}

/** The same for "Ada Lovelace" and "Lovelace, Ada". */
export function nameKey(name: string): string {
  return wordsOf(name).sort().join(' ');
}

/** Equal for two spellings of one identifier. */
export function keyOf(field: IdentityField, text: string): string {
  if (field === 'name') return nameKey(text);
  return field === 'studentId' ? idKey(text) : text.toLowerCase();
}

/** Undefined unless both have this field. */
export function agrees(field: IdentityField, a: Identity, b: Identity): boolean | undefined {
  return a[field] === '' || b[field] === '' ? undefined : keyOf(field, a[field]) === keyOf(field, b[field]);
}

/** Whether two rows of the roster that share an identifier are of one student, whose other identifiers may have changed. */
export function isAlike(a: Identity, b: Identity): boolean {
  const same = FIELDS.filter((field) => agrees(field, a, b) === true);
  if (same.length > 1) return true;
  if (a.name !== '' && b.name !== '') return hasAlikeName(a.name, b.name);
  return same[0] !== 'login' || FIELDS.filter((field) => agrees(field, a, b) === false).length <= 1;
}

/** A student can get another surname, and a name can get or lose a word or an accent. */
function hasAlikeName(a: string, b: string): boolean {
  const plainWords = (name: string): string[] => wordsOf(normalized(name, 'NFKD').replace(/\p{M}/gu, ''));
  const first = plainWords(a);
  const second = plainWords(b);
  const sharedCount = first.filter((word) => second.includes(word)).length;
  return first[0] === second[0] || sharedCount >= Math.min(2, first.length, second.length);
}
