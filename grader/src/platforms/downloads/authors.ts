/** Whose an upload is. All evidence must point to the same student or group. */

import { join } from 'node:path';
import { requireTable } from '../../files/csv.ts';
import { normalized } from '../../plain-text.ts';
import {
  type Book,
  type OwnerWork,
  type Recipient,
  readRoster,
  type Student,
  type Unassigned,
} from '../../term/gradebook/gradebook.ts';
import { groupBy, once } from '../../term/lookup.ts';
import { groupName, ownerName, sameName } from '../../term/names.ts';
import type { Upload } from './layout.ts';
import type { SheetRow } from './sheet.ts';

export interface Author {
  /** Undefined if the upload is unassigned. */
  readonly work: OwnerWork | undefined;
  readonly unassigned: Unassigned | undefined;
  /** The students whom the platform names. */
  readonly logins: readonly string[];
  /** Whether the platform has one upload for the whole group. */
  readonly isGroup: boolean;
  /** Whether it has the name of a student. In a group assignment, Canvas can use the group's. */
  readonly hasOwnName: boolean;
  /** The rows of `--times` about it. */
  readonly rows: readonly SheetRow[];
}

/** What the platform says about an upload. Each list of students is one piece of evidence, unless it is empty. */
interface Evidence {
  readonly byId: readonly Student[];
  readonly byName: readonly Student[];
  readonly isGroup: boolean;
  readonly isContradicted: boolean;
  readonly rows: readonly SheetRow[];
}

/** Moodle escapes a group's name for HTML, and then drops the ampersands: `R&D` becomes `Ramp;D`. */
function letters(text: string): string {
  return normalized(text, 'NFKD')
    .toLowerCase()
    .replace(/(amp|lt|gt|quot|#0?39);/g, '')
    .replace(/[^\p{L}\p{N}]/gu, '');
}

/** The start of the name of a folder with feedback files. */
export function prefixOf({ name, id }: Pick<Upload, 'name' | 'id'>): string {
  return `${name.replace(/[_/\\]/g, ' ').slice(0, 50)}_${id}`;
}

export class Authors {
  readonly #book: Book;
  readonly #sheet: readonly SheetRow[];
  readonly #lab: string;
  readonly #work: readonly OwnerWork[];
  /** With those who have left, and each way to order their names. */
  readonly #students: ReadonlyMap<Student, readonly string[]>;
  readonly #rowsByWork = once(() =>
    groupBy(this.#sheet, ({ owner, email, name }) => this.inFolder(owner || email || name).work?.owner ?? ''),
  );

  constructor(book: Book, lab: string, sheet: readonly SheetRow[]) {
    this.#book = book;
    this.#sheet = sheet.map((row) =>
      book.isOwner(lab, row.owner) ? row : { ...row, owner: book.enrollment.ids.loginFor(row.owner) },
    );
    this.#lab = lab;
    this.#work = book.work.filter((one) => one.lab === lab);
    const { students } = readRoster(requireTable(join(book.folder, 'roster.csv')), []);
    this.#students = new Map(
      students.map((student) => {
        const words = student.name.split(/[\s,]+/);
        return [student, words.map((_, i) => letters([...words.slice(i), ...words.slice(0, i)].join('')))];
      }),
    );
  }

  get sheet(): readonly SheetRow[] {
    return this.#sheet;
  }

  of(upload: Upload): Author {
    if (upload.platform === 'Folder') {
      const author = this.inFolder(upload.name);
      return { ...author, rows: (author.work && this.#rowsByWork().get(author.work.owner)) ?? [] };
    }
    const evidence = upload.platform === 'Canvas' ? this.#inCanvas(upload) : this.#inMoodle(upload);
    const { byId, byName, isGroup, isContradicted, rows } = evidence;
    // An id or address tells namesakes apart.
    const isAgreed =
      byId.length > 0 && (byName.length === 0 || (!isGroup && byId.every((one) => byName.includes(one))));
    const named = (isAgreed ? byId : [...new Set([...byId, ...byName])]).map(({ login }) => login).sort();
    const logins = named.filter((login) => this.#book.enrollment.byLogin.has(login));
    const [work, other] = this.#work.filter(({ members }) => logins.some((login) => members.includes(login)));
    const isUnique = other === undefined && !isContradicted && (isGroup || logins.length === named.length);
    const hasOwnName = !isGroup && byName.length > 0;
    if (work !== undefined && isUnique)
      return {
        work,
        unassigned: undefined,
        logins,
        isGroup,
        hasOwnName,
        rows: [...rows, ...this.#rowsOf(work, isGroup ? work.members : logins, byName.length === 0)],
      };
    const unassigned: Unassigned =
      work !== undefined
        ? { reason: isGroup && byName.length === 0 ? 'shared' : 'ambiguous', candidates: logins }
        : named.length > 0
          ? { reason: 'left', candidates: this.#formerPartners(named) }
          : { reason: 'unknown', candidates: [], excluded: this.#excluded(upload, rows) };
    return { work: undefined, unassigned, logins: [], isGroup, hasOwnName, rows };
  }

  /** Whom a name in a plain folder, or in its table of times, means. A member stands for the group. */
  inFolder(written: string): Author {
    const { byLogin, ids } = this.#book.enrollment;
    const name = normalized(written).trim();
    const identifiers = [byLogin.get(name)?.login ?? name, ...ids.holdersOf(name)];
    const identified = [...this.#students.keys()]
      .filter(({ login }) => identifiers.some((one) => sameName(one, login)))
      .concat(this.#membersOf(name));
    const named = [...new Set(identified.length > 0 ? identified : this.#named(name))]
      .map(({ login }) => login)
      .sort();
    const [work] = this.#work.filter(({ members }) => named.some((login) => members.includes(login)));
    const rest = { isGroup: false, hasOwnName: false, rows: [] };
    if (work !== undefined && named.every((login) => work.members.includes(login)))
      return { ...rest, work, unassigned: undefined, logins: named };
    const unassigned: Unassigned =
      work !== undefined
        ? { reason: 'ambiguous', candidates: named }
        : named.length > 0
          ? { reason: 'left', candidates: this.#formerPartners(named) }
          : { reason: 'unknown', candidates: [] };
    return { ...rest, work: undefined, unassigned, logins: [] };
  }

  /** Whether a student or group has this name. */
  isKnown(name: string): boolean {
    return this.#named(name).length + this.#membersOf(name).length > 0;
  }

  /** How much of a name and an id in Canvas is known. The name counts more, because the id of a file can equal that of a user. */
  fit({ name, id }: Pick<Upload, 'name' | 'id'>): number {
    return (
      (this.isKnown(name) ? 2 : 0) +
      Number([...this.#students.keys()].some(({ canvasId }) => canvasId === id))
    );
  }

  /** Canvas names a group's upload after its own name for the group, with the id of any member. */
  uploaderOf({ platform, name }: Upload, { work, logins, isGroup }: Author): string {
    if (platform === 'Folder') return work?.owner ?? '';
    if (isGroup) return '';
    const isShared = platform === 'Canvas' && work !== undefined && work.members.length > 1;
    return isShared && this.#named(name).length === 0 ? `"${name}"` : logins.join(' ');
  }

  /** Moodle finds the readers of feedback by the same ids as in its download. */
  recipients(found: readonly { readonly upload: Upload; readonly author: Author }[]): Recipient[] {
    const inMoodle = found.filter(({ upload }) => upload.platform === 'Moodle');
    const recipient = (login: string, name: string, id: string, isGroup: boolean): Recipient => ({
      ...{ lab: this.#lab, login, isGroup },
      prefix: prefixOf({ name, id }),
    });
    const uploaders = inMoodle.flatMap(({ upload: { name, id }, author: { logins, isGroup } }) =>
      id === '' || (!isGroup && logins.length > 1)
        ? []
        : logins.map((login) => recipient(login, name, id, isGroup)),
    );
    const hasGroups = inMoodle.some(({ author }) => author.isGroup) || this.#sheet.some(({ group }) => group);
    const others = (hasGroups ? [] : this.#sheet).flatMap(({ id, name, email }) => {
      const [student, other] = this.#withAddress(email);
      const isSure = student !== undefined && other === undefined && this.#named(name).includes(student);
      return isSure && id !== '' ? [recipient(student.login, name, id, false)] : [];
    });
    // A student whom two ids claim gets nothing through Moodle.
    const all = [...others, ...uploaders];
    const idOf = ({ prefix }: Recipient): string | undefined => prefix.split('_')[1];
    const sure = all.filter((one) =>
      all.every((other) => other.login !== one.login || idOf(other) === idOf(one)),
    );
    return [...new Map(sure.map((one) => [one.login, one])).values()];
  }

  /** The students whom a row of the worksheet may be about. */
  loginsOf({ email, name }: SheetRow): string[] {
    const addressed = this.#withAddress(email);
    const hasNoRow = (one: Student): boolean =>
      !this.#sheet.some((row) => row.email !== '' && sameName(row.email, one.email));
    return (addressed.length > 0 ? addressed : this.#named(name).filter(hasNoRow)).map(({ login }) => login);
  }

  /** The rows of a table of times that name no student or group. */
  unusedRows(): SheetRow[] {
    const { enrollment, isOwner } = this.#book;
    return this.#sheet.filter(
      ({ owner }) =>
        owner !== '' &&
        !enrollment.byLogin.has(owner) &&
        !enrollment.hasLeft(owner) &&
        !isOwner(this.#lab, ownerName(owner)),
    );
  }

  #inCanvas({ id, name }: Upload): Evidence {
    const byId = [...this.#students.keys()].filter(({ canvasId }) => canvasId === id);
    const members = this.#membersOf(name);
    const named = this.#named(name).filter(({ canvasId }) => byId.length > 0 || canvasId === '');
    const isGroup = members.length > 0 && named.length === 0;
    return { byId, byName: isGroup ? members : named, isGroup, isContradicted: false, rows: [] };
  }

  #inMoodle({ id, name }: Upload): Evidence {
    const withId = this.#sheet.filter((row) => id !== '' && row.id === id);
    const own = withId.filter((row) => row.name !== '' && letters(name).includes(letters(row.name)));
    const inGroup = this.#sheet.filter(({ group }) => group !== '' && letters(group) === letters(name));
    const [members, named] = [this.#membersOf(name), this.#named(name)];
    const addressed = (rows: readonly SheetRow[]): Student[] =>
      rows.flatMap(({ email }) => this.#withAddress(email));
    // The number of a group is not that of a participant.
    if (inGroup.length > 0 || (own.length === 0 && named.length === 0 && members.length > 0)) {
      const rows =
        inGroup.length > 0
          ? inGroup
          : this.#sheet.filter((row) => addressed([row]).some((one) => members.includes(one)));
      const byId = rows.flatMap((row) => (row.email === '' ? this.#named(row.name) : addressed([row])));
      return { byId, byName: members, isGroup: true, isContradicted: false, rows };
    }
    const rows = own.length > 0 ? own : withId.filter(({ group }) => group === '');
    const byId = addressed(rows);
    const hasOtherAddress =
      byId.length === 0 && rows.some(({ email }) => email !== '') && named.every(({ email }) => email !== '');
    const hasOtherName =
      own.length === 0 && rows.some((row) => row.name !== '') && !byId.some((one) => named.includes(one));
    return { byId, byName: named, isGroup: false, isContradicted: hasOtherAddress || hasOtherName, rows };
  }

  /** Canvas names a group's upload after the group and any one member, so there an id excludes only students who work alone. */
  #excluded({ platform, name }: Upload, rows: readonly SheetRow[]): string[] {
    const isAlone = ({ login }: Student): boolean => this.#work.some(({ owner }) => owner === login);
    const others =
      platform === 'Canvas'
        ? this.#book.students.filter((one) => one.canvasId !== '' && isAlone(one))
        : this.#sheet.flatMap((row) =>
            rows.length === 0 || rows.includes(row) ? [] : this.#withAddress(row.email),
          );
    const namesakes = this.#named(name).map(({ login }) => login);
    return others.flatMap(({ login }) => (namesakes.includes(login) ? [] : login)).sort();
  }

  #named(name: string): Student[] {
    const wanted = letters(name);
    return [...this.#students]
      .filter(([, names]) => wanted !== '' && names.includes(wanted))
      .map(([one]) => one);
  }

  #withAddress(email: string): Student[] {
    return [...this.#students.keys()].filter((one) => email !== '' && sameName(one.email, email));
  }

  #membersOf(group: string): Student[] {
    const wanted = letters(group);
    const withTitle = [...new Set(this.#book.roster.groups.values()), ...this.#book.groupTitles]
      .filter((title) => letters(title) === wanted)
      .map(groupName);
    const logins = this.#work
      .filter(
        ({ owner, members }) =>
          owner !== members[0] && (letters(owner) === wanted || withTitle.includes(owner)),
      )
      .flatMap(({ members }) => members);
    return [...this.#students.keys()].filter(({ login }) => logins.includes(login));
  }

  #formerPartners(logins: readonly string[]): string[] {
    const groups = this.#book.formerRows.filter((row) => logins.some((login) => sameName(login, row.login)));
    return this.#work
      .filter(({ owner }) => groups.some(({ group = '' }) => sameName(group, owner)))
      .flatMap(({ members }) => members)
      .sort();
  }

  /** The rows of the uploader and the group. A partner's time fits only an upload whose name may be the platform's for the group. */
  #rowsOf({ owner, members }: OwnerWork, uploaders: readonly string[], mayBeShared: boolean): SheetRow[] {
    const names = [owner, ...(mayBeShared ? members : uploaders)];
    return this.#sheet.filter((row) =>
      names.some((name) =>
        sameName(name, this.#book.enrollment.byLogin.get(row.owner)?.login ?? ownerName(row.owner)),
      ),
    );
  }
}
