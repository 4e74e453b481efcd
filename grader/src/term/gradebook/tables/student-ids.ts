/** Wherever staff can write a login, they can write a student id instead. */
import type { Table, ValidationErrors } from '../../../files/csv.ts';
import { plainId } from '../../../files/numbers.ts';
import { groupBy } from '../../lookup.ts';
import { sameName } from '../../names.ts';
import type { Student } from './roster.ts';
import { studentIdIn, withCells } from './student-column.ts';

type Person = Pick<Student, 'login' | 'studentId'>;

/** Spreadsheets drop the leading zeros of numbers. */
export function idKey(id: string): string {
  return plainId(id)
    .toLowerCase()
    .replace(/^0+(?=\d+$)/, '');
}

export class StudentIds {
  readonly #byId: ReadonlyMap<string, readonly Person[]>;
  readonly #isLogin: (name: string) => boolean;

  /** `earlier` has the ids of students who are no longer in the roster. `isLogin` gets a name in lowercase. */
  constructor(roster: readonly Person[], earlier: readonly Person[], isLogin: (name: string) => boolean) {
    const keyOf = ({ studentId }: Person): string => idKey(studentId);
    const gone = earlier.filter(({ login }) => !roster.some((one) => sameName(one.login, login)));
    this.#byId = new Map<string, readonly Person[]>([
      ...gone.map((one) => [keyOf(one), [one]] as const),
      ...groupBy(roster, keyOf),
    ]);
    this.#isLogin = (name) => isLogin(name.toLowerCase());
  }

  /** The logins of all students whom an id can mean. */
  holdersOf(id: string): string[] {
    const all = (id && this.#byId.get(idKey(id))) || [];
    // An id that still has leading zeros has lost none.
    const exact = all.filter(({ studentId }) => id.startsWith('0') && studentId === id);
    return (exact.length > 0 ? exact : all).map(({ login }) => login);
  }

  /** The login for the id of one student. A login, and any other name, stays as it is. */
  loginFor(name: string): string {
    const [login, other] = this.holdersOf(name);
    return login === undefined || other !== undefined || this.#isLogin(name) ? name : login;
  }

  /** Reads the column `login` as logins. A name that fits two students is an error, unless the table has only logins. */
  withLogins(table: Table, errors: ValidationErrors): Table {
    const hasIds =
      !table.header.some((heading) => sameName(heading, 'login')) ||
      table.rows.some(({ cell }) => this.loginFor(cell('login')) !== cell('login'));
    return withCells(table, 'login', (row) => {
      const name = row.cell('login') || studentIdIn(row);
      const holders = this.holdersOf(name).filter((login) => !sameName(login, name));
      if (holders.length === 0) return name;
      const isLogin = this.#isLogin(name);
      if (isLogin && !hasIds && row.cell('login') !== '') return name;
      if (!isLogin && holders.length === 1) return holders[0];
      errors.push(
        `${row.source}: "${name}" ${isLogin ? 'is a login, and also ' : ''}fits the student id of ${holders.join(' and ')}; write ${isLogin ? 'only logins in this table, under the heading "login"' : 'the login instead'}`,
      );
      return undefined;
    });
  }
}
