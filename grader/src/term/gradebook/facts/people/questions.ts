/**
 * A decision is about a person. If the identifiers of a row point to two students, staff are asked which one is meant. Those are the
 * row's own columns, and those of the roster at the time when the row was written.
 */
import type { Table } from '../../../../files/csv.ts';
import { groupBy, once } from '../../../lookup.ts';
import { sameName } from '../../../names.ts';
import { agrees } from './identity.ts';
import type { People } from './people.ts';
import {
  type Folder,
  PERSONAL_FILES,
  type PersonalFile,
  type PersonalRow,
  readPersonalRows,
} from './personal-rows.ts';
import { entriesByStamp, entryKey, type PastEntry } from './stamped-rows.ts';
import { withCells } from './student-column.ts';

export interface Question {
  /** What `enter rename --old` calls it: the earlier login, or the row. */
  readonly name: string;
  /** The earlier row of the roster. Undefined if the columns of one row disagree. */
  readonly entry: PastEntry | undefined;
  readonly rows: readonly PersonalRow[];
  /** The logins of the students who may be meant. The first is the answer that keeps the rows with their login. */
  readonly answers: readonly string[];
}

/** Without these rows, `deadline` would hand out or collect work again. Their students are held back anyway. */
const COUNT_MEANWHILE: readonly PersonalFile[] = ['groups.csv', 'submissions.csv'];

interface Reading {
  readonly row: PersonalRow;
  readonly entry: PastEntry | undefined;
  readonly answers: readonly string[];
}

export class Questions {
  readonly #folder: Folder;
  readonly #people: People;
  readonly #entryByStamp: () => ReadonlyMap<string, PastEntry>;
  readonly #readings = new Map<PersonalFile, readonly Reading[]>();

  constructor(folder: Folder, people: People, entries: readonly PastEntry[]) {
    this.#folder = folder;
    this.#people = people;
    this.#entryByStamp = once(() => entriesByStamp(folder, entries));
  }

  /** The table without the rows in question, and with today's login in the rows of a student who has a new one. */
  asMeant(name: string, table: Table): Table {
    const file = PERSONAL_FILES.find((one) => one === name);
    const readings = file === undefined ? [] : this.#readingsOf(file);
    if (file === undefined || readings.length === 0) return table;
    const bySource = new Map(readings.map(({ row, answers }) => [row.source, answers]));
    return withCells(table, 'login', (row) => {
      const [login = row.cell('login'), other] = bySource.get(row.source) ?? [];
      if (other === undefined) return login;
      return COUNT_MEANWHILE.includes(file) ? row.cell('login') : undefined;
    });
  }

  /** The oldest first. */
  all(): Question[] {
    const open = PERSONAL_FILES.flatMap((file) => this.#readingsOf(file)).filter(
      ({ answers }) => answers.length > 1,
    );
    const relevant = open.filter((one) => !isSharedGroup(one, open));
    const groups = groupBy(relevant, ({ row, entry }) => (entry ? entryKey(entry) : row.source));
    return [...groups.values()]
      .map((same): Question => {
        const [{ row, entry }] = same;
        return {
          name: entry?.login ?? row.source,
          entry,
          rows: same.map((one) => one.row),
          answers: [...new Set(same.flatMap(({ answers }) => answers))],
        };
      })
      .sort((a, b) => (a.entry?.until ?? 0) - (b.entry?.until ?? 0));
  }

  /** Says that a row of a table may be this student's, and doesn't count until staff answer. Undefined if there is none. */
  doubtIn(file: PersonalFile, login: string): string | undefined {
    const open = this.#readingsOf(file).find(({ answers }) => answers.length > 1 && answers.includes(login));
    return (
      open && `${open.row.source} may be about ${login} or another student; first settle that in the report`
    );
  }

  /** The rows that don't simply count for the student whom they name. */
  #readingsOf(file: PersonalFile): readonly Reading[] {
    const readings =
      this.#readings.get(file) ??
      readPersonalRows(this.#folder, file).flatMap((row) => this.#read(row) ?? []);
    this.#readings.set(file, readings);
    return readings;
  }

  #read(row: PersonalRow): Reading | undefined {
    const people = this.#people;
    const name = people.loginFor(row.name);
    const named = people.withLogin(name)?.login;
    const entry = this.#entryByStamp().size === 0 ? undefined : this.#entryByStamp().get(row.stamp());
    if (entry !== undefined) {
      const { self, logins } = people.successorsOf(entry);
      const all = [...new Set([...logins, ...(named === undefined ? [] : [named])])];
      const isOwn = (login: string): number => Number(sameName(login, entry.login));
      if (all.length > 1) return { row, entry, answers: all.sort((a, b) => isOwn(b) - isOwn(a)) };
      if (named === undefined && self !== undefined && this.#follows(row, entry, self))
        return { row, entry, answers: [self] };
    }
    // The reader of the table reports a name that is unknown, and ignores a student who has left.
    if (named === undefined && people.earlierWith(name).length === 0) return undefined;
    const [own = name] = named === undefined ? this.#successorsOf(name) : [named];
    const others = people.othersIn(row, own);
    return others.length === 0 ? undefined : { row, entry: undefined, answers: [own, ...others] };
  }

  #successorsOf(login: string): readonly string[] {
    const entry = this.#people.earlierWith(login).at(-1);
    return entry === undefined ? [] : this.#people.successorsOf(entry).logins;
  }

  /** Only an id or an address proves that a new login is the same student's. Her work follows `renames.csv`, and she may have left before. */
  #follows({ file }: PersonalRow, entry: PastEntry, login: string): boolean {
    const student = this.#people.withLogin(login);
    return (
      student !== undefined &&
      file !== 'submissions.csv' &&
      !this.#people.hasLeft(entry) &&
      (agrees('studentId', entry, student) || agrees('email', entry, student)) === true
    );
  }
}

/** Nothing depends on a row of `groups.csv` if all its students are in that group. */
function isSharedGroup({ row, answers }: Reading, all: readonly Reading[]): boolean {
  if (row.file !== 'groups.csv') return false;
  const same = all.filter((other) => other.row.file === row.file && other.row.matter === row.matter);
  return answers.every((login) => same.some((other) => other.answers[0] === login));
}

/** Questions that staff answer together, such as those about two swapped logins. Later ones about the same login wait. */
export function tanglesOf(questions: readonly Question[]): Question[][] {
  let tangles: Question[][] = [];
  for (const [question] of groupBy(questions, ({ name }) => name.toLowerCase()).values()) {
    const isRelated = ({ entry, answers }: Question): boolean =>
      entry !== undefined &&
      question.entry !== undefined &&
      answers.some((login) => question.answers.includes(login));
    const related = tangles.filter((tangle) => tangle.some(isRelated));
    tangles = [...tangles.filter((tangle) => !related.includes(tangle)), [...related.flat(), question]];
  }
  return tangles;
}
