/** Which students an identifier points to, among those whom the roster has now and had earlier. */
import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { groupBy, once } from '../../../lookup.ts';
import { sameName } from '../../../names.ts';
import {
  agrees,
  type Identity,
  type IdentityField,
  identityOf,
  isAlike,
  keyOf,
  OTHER_COLUMNS,
} from './identity.ts';
import { identifierIn, splitNameIn, withCells } from './student-column.ts';

/** A row that the roster has or had. `since` and `until` count the versions of the roster. */
export interface Entry extends Identity {
  readonly since: number;
  /** The first version without this row. */
  readonly until?: number;
}

/** Who the student of an earlier row of the roster is today. */
export interface Successors {
  /** Undefined if the student has left the roster. */
  readonly self: string | undefined;
  /** All whom the row can mean: the student, and those who have her id, address or name now. */
  readonly logins: readonly string[];
}

type Finder<T> = (field: IdentityField, text: string) => readonly T[];

function finderOf<T extends Identity>(all: readonly T[]): Finder<T> {
  const indexes = new Map<IdentityField, ReadonlyMap<string, readonly T[]>>();
  return (field, text) => {
    if (text === '') return [];
    const index = indexes.get(field) ?? groupBy(all, (one) => keyOf(field, one[field]));
    indexes.set(field, index);
    return index.get(keyOf(field, text)) ?? [];
  };
}

export class People {
  readonly #current: Finder<Identity>;
  readonly #entries: Finder<Entry>;
  readonly #isLogin: (name: string) => boolean;
  readonly #left: () => ReadonlySet<string>;

  /** `isLogin` gets a name in lowercase. `left` returns the names in `left.csv`, in lowercase. */
  constructor(
    roster: readonly Identity[],
    entries: readonly Entry[],
    isLogin: (name: string) => boolean,
    left: () => ReadonlySet<string> = () => new Set(),
  ) {
    this.#current = finderOf(roster.map(identityOf));
    this.#entries = finderOf(entries);
    this.#isLogin = (name) => isLogin(name.toLowerCase());
    this.#left = once(left);
  }

  /** The row of the roster that has this login now. */
  withLogin(login: string): Identity | undefined {
    return this.#current('login', login)[0];
  }

  /** The rows that the roster had with this login, and no longer has. */
  earlierWith(login: string): Entry[] {
    return this.#past('login', login);
  }

  /** Whether the roster once had another student under this login. */
  wasAnothers(login: string): boolean {
    return this.earlierWith(login).some((entry) => this.successorsOf(entry).self !== login);
  }

  successorsOf(entry: Entry): Successors {
    const holder = this.withLogin(entry.login);
    const certain = [...this.#heirs(entry, 'studentId'), ...this.#heirs(entry, 'email')];
    const named = this.#heirs(entry, 'name');
    // The other identifiers tell namesakes apart.
    const known = named.filter((one) => one === holder || certain.includes(one));
    const heirs = [...new Set([...certain, ...(known.length > 0 ? known : named)])];
    const self =
      heirs.find((one) => isAlike(entry, one) && !this.#isNewcomer(entry, one)) ??
      (holder !== undefined && this.#hasKeptLogin(entry, holder) ? holder : undefined);
    const logins = [self?.login ?? this.#nameAfterLeaving(entry), ...heirs.map(({ login }) => login)];
    return { self: self?.login, logins: [...new Set(logins)] };
  }

  /** The logins of all students whom a student id or an address can mean. */
  holdersOf(text: string): string[] {
    if (text.includes('@')) return this.#holders('email', text).map(({ login }) => login);
    const all = this.#holders('studentId', text);
    // An id that still has leading zeros has lost none.
    const exact = all.filter(({ studentId }) => text.startsWith('0') && studentId === text);
    return [...new Set((exact.length > 0 ? exact : all).map(({ login }) => login))];
  }

  /** The logins of those who have or had exactly this student id. */
  exactHoldersOf(id: string): string[] {
    return this.#holders('studentId', id).flatMap(({ studentId, login }) => (studentId === id ? login : []));
  }

  /** The login for the id or address of one student. A login, and any other name, stays as it is. */
  loginFor(name: string): string {
    const [login, other] = this.holdersOf(name);
    return login === undefined || other !== undefined || this.#isLogin(name) ? name : login;
  }

  /** The other students whom the id, address or name in a row points to, if the row counts for `login`. */
  othersIn(row: Pick<Row, 'cell'>, login: string): string[] {
    const cells = OTHER_COLUMNS.map(([column, field]) => [field, row.cell(column)] as const);
    const others = [...cells, ['name', splitNameIn(row)] as const].flatMap(([field, text]) =>
      this.othersWith(field, text, login),
    );
    return [...new Set(others)];
  }

  /** The students whom an identifier points to, unless `login` is one of them. */
  othersWith(field: IdentityField, text: string, login: string): string[] {
    const holders =
      field === 'name' ? this.#holders(field, text).map((one) => one.login) : this.holdersOf(text);
    return holders.some((one) => sameName(one, login)) ? [] : holders;
  }

  /** Whether `left.csv` names the student of an earlier row. */
  hasLeft({ login, studentId, email }: Entry): boolean {
    return [login, studentId, email].some((name) => name !== '' && this.#left().has(name.toLowerCase()));
  }

  /** Whether this is what the tables call a student who left, and whose login another student has now. */
  isReplaced(name: string): boolean {
    const login = /^(.+)-former\d*$/.exec(name)?.[1] ?? '';
    return this.earlierWith(login).some((entry) => sameName(this.#formerName(entry), name));
  }

  /** Reads the column `login` as logins. A name that fits two students is an error, unless the table has only logins. */
  withLogins(table: Table, errors: ValidationErrors): Table {
    const hasIds =
      !table.header.some((heading) => sameName(heading, 'login')) ||
      table.rows.some(({ cell }) => this.loginFor(cell('login')) !== cell('login'));
    return withCells(table, 'login', (row) => {
      const name = row.cell('login') || identifierIn(row);
      const holders = this.holdersOf(name).filter((login) => !sameName(login, name));
      if (holders.length === 0) return name;
      const isLogin = this.#isLogin(name);
      if (isLogin && !hasIds && row.cell('login') !== '') return name;
      if (!isLogin && holders.length === 1) return holders[0];
      // A roster from Moodle has addresses as logins, so an earlier login is also an earlier address.
      if (name.includes('@') && isLogin && this.withLogin(name) === undefined) return name;
      errors.push(
        `${row.source}: "${name}" ${isLogin ? 'is a login, and also ' : ''}${fitText(name, holders)}; write ${isLogin ? 'only logins in this table, under the heading "login"' : 'the login instead'}`,
      );
      return undefined;
    });
  }

  #past(field: IdentityField, text: string): Entry[] {
    return this.#entries(field, text).filter(({ until }) => until !== undefined);
  }

  /** Those who have an identifier, and those who had it, each with today's login. */
  #holders(field: IdentityField, text: string): Identity[] {
    const current = this.#current(field, text);
    const earlier = this.#past(field, text).flatMap((entry): Identity | [] => {
      const { self, logins } = this.successorsOf(entry);
      // Staff have corrected an id or address that is another student's now.
      const isCorrected = field !== 'name' && current.some((one) => sameName(one[field], entry[field]));
      return self !== undefined && isCorrected ? [] : { ...entry, login: logins[0] ?? entry.login };
    });
    return [...groupBy([...current, ...earlier], ({ login }) => login.toLowerCase()).values()].map(
      ([first]) => first,
    );
  }

  /** The students who have an identifier of an earlier row, except those who shared it then. */
  #heirs(entry: Entry, field: IdentityField): Identity[] {
    const all = this.#current(field, entry[field]);
    const exact = field === 'name' ? [] : all.filter((one) => sameName(one[field], entry[field]));
    if (exact.length > 0) return exact;
    return all.filter((one) => {
      if (sameName(one.login, entry.login)) return true;
      const then = this.#entries('login', one.login).filter((other) => overlap(other, entry));
      if (then.length > 0) return then.every((other) => !agrees(field, other, entry));
      // A new student with another id or address is only a namesake.
      return agrees('studentId', one, entry) !== false && agrees('email', one, entry) !== false;
    });
  }

  #hasKeptLogin(entry: Entry, holder: Identity): boolean {
    const isTaken = (field: IdentityField): boolean =>
      !agrees(field, entry, holder) &&
      this.#past(field, holder[field]).some(({ login }) => !sameName(login, entry.login));
    return (
      isAlike(entry, holder) && !this.#isNewcomer(entry, holder) && !isTaken('studentId') && !isTaken('email')
    );
  }

  /** After a student has left, another id under her login is no correction. */
  #isNewcomer(entry: Entry, holder: Identity): boolean {
    if (!sameName(entry.login, holder.login) || agrees('studentId', entry, holder) !== false) return false;
    const isContinued = this.#entries('login', entry.login).some(({ since }) => since === entry.until);
    return (!isContinued || this.hasLeft(entry)) && !agrees('email', entry, holder);
  }

  #nameAfterLeaving(entry: Entry): string {
    return this.withLogin(entry.login) === undefined ? entry.login : this.#formerName(entry);
  }

  #formerName(entry: Entry): string {
    const name = `${entry.login.slice(0, 50)}-former`;
    return this.withLogin(name) === undefined ? name : `${name}${entry.since}`;
  }
}

function overlap(a: Entry, b: Entry): boolean {
  return a.since < (b.until ?? Infinity) && b.since < (a.until ?? Infinity);
}

/** Such as `fits the student id of ada and bob`. */
export function fitText(name: string, holders: readonly string[]): string {
  return `fits the ${name.includes('@') ? 'address' : 'student id'} of ${holders.join(' and ')}`;
}
