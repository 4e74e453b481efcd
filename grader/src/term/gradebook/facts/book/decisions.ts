/** All decisions of a term, from all tables, by id, by student and by case. */

import { parseLabId } from '../../../../course/policy/lab-id.ts';
import { byOwner, groupBy, indexOf, once } from '../../../lookup.ts';
import { ownerName } from '../../../names.ts';
import { recordOfRow } from '../records/decided.ts';
import type { Cells, DecisionRecord } from '../records/records.ts';
import type { AdjustmentRecord } from '../tables/adjustment-records.ts';
import type { Owner } from '../tables/owners.ts';
import { casesOfRow, EVERYONE, isAboutTerm, overlap, studentIn, withStudent } from './case-names.ts';
import type { Facts } from './facts.ts';

/** Whom a row is about, with today's names. */
export interface Subjects {
  /** Undefined for a decision about all labs. */
  readonly lab: string | undefined;
  /** Empty for a decision about the term, or about a student who has left. */
  readonly logins: readonly string[];
  readonly cases: readonly string[];
}

export type Decision = DecisionRecord & Subjects & Partial<Pick<AdjustmentRecord, 'adjustment'>>;

interface Index {
  readonly all: readonly Decision[];
  readonly byId: ReadonlyMap<string, Decision>;
  readonly partsOf: ReadonlyMap<string, readonly Decision[]>;
  readonly byLogin: (logins: readonly string[]) => Decision[];
  readonly byCase: (names: readonly string[]) => Decision[];
}

/** The records are read when they are first needed. */
export class Decisions {
  readonly #facts: Facts;
  readonly #ownersNamed: (lab: string, name: string) => readonly Owner[];
  readonly #index = once((): Index => {
    const records = this.#facts.readRecords();
    const recordsById = new Map(records.map((one) => [one.id, one]));
    const all = records.map((one) =>
      this.#withSubjects(one, originOf(one, (id) => recordsById.get(id)).record),
    );
    return {
      all,
      byId: new Map(all.map((one) => [one.id, one])),
      partsOf: groupBy(all, ({ partOf = '' }) => partOf),
      byLogin: indexOf(all, ({ logins }) => logins),
      byCase: indexOf(all, ({ cases, settles }) => [...cases, ...settles].flatMap(keysOfCase)),
    };
  });

  constructor(facts: Facts, owners: readonly Owner[]) {
    this.#facts = facts;
    this.#ownersNamed = byOwner(owners);
  }

  get all(): readonly Decision[] {
    return this.#index().all;
  }

  withId(id: string | undefined): Decision | undefined {
    return this.#index().byId.get(id ?? '');
  }

  /** The record of a row that counts, also if `collect` wrote it. */
  inRow(table: string, source: string): Decision {
    const known = this.all.find((one) => one.source === source);
    if (known !== undefined) return known;
    const record = recordOfRow(this.#facts.folder, table, source);
    return this.#withSubjects(record, record);
  }

  /** The decisions about these students, in the order of their tables. */
  of(...logins: readonly string[]): Decision[] {
    return this.#index().byLogin(logins);
  }

  /** All records that have decided one of these cases, also those that are revoked. */
  on(cases: readonly string[]): Decision[] {
    const keys = cases.map((name) => (studentIn(name) === EVERYONE ? firstWords(name, 4) : studentIn(name)));
    return this.#index()
      .byCase(keys)
      .filter((one) => overlap(cases, [...one.cases, ...one.settles]));
  }

  /** The revocation in force that has taken a record back. */
  revocationOf({ id, state }: Decision): Decision | undefined {
    return state === 'revoked'
      ? this.all.find((one) => one.revokes === id && one.state !== 'revoked')
      : undefined;
  }

  /** The decision at the end of a chain of revocations, and whether `one` takes that back. */
  originOf(one: Decision): { record: Decision; isTakenBack: boolean } {
    return originOf(one, (id) => this.withId(id));
  }

  /** The records that are taken back together with `one`, the main one first. */
  wholeOf(one: Decision): Decision[] {
    const main = this.withId(one.partOf) ?? one;
    return [main, ...(this.#index().partsOf.get(main.id) ?? [])];
  }

  subjectsOf(table: string, cells: Cells): Subjects {
    const lab = cells.lab ? parseLabId(cells.lab) : undefined;
    const logins =
      cells.owner === undefined ? this.#studentsIn(cells) : [...this.#membersOf(lab ?? '', cells.owner)];
    return { lab, logins, cases: casesOfRow(table, cells, logins) };
  }

  #withSubjects(record: DecisionRecord, { table, cells }: DecisionRecord): Decision {
    const settles = record.settles.map((name) =>
      isAboutTerm(name) ? name : withStudent(name, this.#loginsOf(studentIn(name))[0] ?? studentIn(name)),
    );
    return { ...record, ...this.subjectsOf(table, cells), settles };
  }

  /** A new name that is no student's is about the members of that group in all labs. */
  #studentsIn({ lab, login = '', new: name }: Cells): string[] {
    const own = this.#loginsOf(name ?? login);
    // An extension can name a group.
    if (lab && login && own.length === 0) return [...this.#membersOf(parseLabId(lab), login)];
    if (name === undefined || own.length > 0) return own;
    return [...new Set(this.#facts.course.labs.flatMap(({ id }) => this.#membersOf(id, name)))];
  }

  #membersOf(lab: string, name: string): readonly string[] {
    const { owner } = this.#facts.withOwnerNow({ lab, owner: ownerName(name) });
    return this.#ownersNamed(lab, owner)[0]?.members ?? this.#loginsOf(owner);
  }

  #loginsOf(name: string): string[] {
    const { byLogin, ids } = this.#facts.enrollment;
    const student = byLogin.get(ids.loginFor(name));
    return student === undefined ? [] : [student.login];
  }
}

function originOf<T extends DecisionRecord>(
  one: T,
  withId: (id: string) => T | undefined,
): { record: T; isTakenBack: boolean } {
  const chain = [one];
  for (let next = withId(one.revokes ?? ''); next && !chain.includes(next); next = withId(next.revokes ?? ''))
    chain.push(next);
  return { record: chain.at(-1) ?? one, isTakenBack: chain.length % 2 === 0 };
}

/** A case is looked up by its student, or for all students by its lab and perhaps its kind of finding. */
function keysOfCase(name: string): string[] {
  const forAll = withStudent(name, EVERYONE);
  return [studentIn(name), firstWords(forAll, 3), firstWords(forAll, 4)];
}

function firstWords(name: string, count: number): string {
  return name.split(' ', count).join(' ');
}
