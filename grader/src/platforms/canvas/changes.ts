/** Canvas can change the grades that it imports. An export doesn't show the settings that do so, only their effect. */
import { formatCount } from '../../plain-text.ts';
import {
  type Book,
  isNoteOf,
  readUploads,
  readWritten,
  type WrittenGrade,
} from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import type { Target } from './columns.ts';
import type { CanvasExport } from './export.ts';
import { isSameValue, parseNumber } from './numbers.ts';

const GROUP_SETTING = 'turn on "Assign Grades to Each Student Individually" in the assignment';
const LATE_SETTING =
  'turn off "Automatically apply deduction to late submissions" in the gradebook\'s Late Policies';

/** A released score in the file to import. */
export interface Cell {
  readonly login: string;
  readonly target: Target;
  /** With a decimal point, or `EX`. */
  readonly value: string;
  /** The export has another value. */
  readonly isNew: boolean;
}

export class CanvasChanges {
  readonly #book: Book;
  readonly #sheet: CanvasExport;
  readonly #rows: ReadonlyMap<string, number>;
  /** By assignment and today's login. */
  readonly #written = new Map<string, WrittenGrade>();
  /** The labs and logins with an upload that Canvas calls late, whatever our rules say. */
  readonly #late: ReadonlySet<string>;

  constructor(book: Book, sheet: CanvasExport, rowsByLogin: ReadonlyMap<string, number>) {
    this.#book = book;
    this.#sheet = sheet;
    this.#rows = rowsByLogin;
    for (const line of readWritten(book.folder)) {
      const login = book.enrollment.byLogin.get(line.login)?.login;
      if (login !== undefined) this.#written.set(`${line.assignment} ${login}`, line);
    }
    const late = readUploads(book.folder).uploads.filter(({ isLate }) => isLate);
    this.#late = new Set(
      book.work
        .filter(({ lab, owner }) =>
          late.some((note) => note.lab === lab && book.rowsOf(lab, owner).some((row) => isNoteOf(note, row))),
        )
        .flatMap(({ lab, members }) => members.map((login) => `${lab} ${login}`)),
    );
  }

  /** Names each setting that would change or hide these cells. */
  warnings(cells: readonly Cell[]): string[] {
    return [...groupBy(cells, ({ target }) => target.name)].flatMap(([name, own]) => {
      const { lab, column } = own[0].target;
      const values = new Map(own.map(({ login, value }) => [login, value]));
      const scores = own.filter(({ isNew, value }) => isNew && value !== 'EX');
      const uneven = scores.flatMap(({ login, value }) => {
        const members = this.#membersWith(login, lab);
        const isAffected = (one: string): boolean => {
          const old = this.#cell(one, column) ?? '';
          if (values.has(one)) return values.get(one) !== value && values.get(one) !== 'EX';
          return !/^(ex|n\/a)$/i.test(old) && !this.#isSame(old, value);
        };
        return members.some(isAffected) ? members.join(' and ') : [];
      });
      const late = scores.filter(({ login, value }) => value !== '0' && this.#late.has(`${lab} ${login}`));
      const messages: string[] = [];
      if (uneven.length > 0)
        messages.push(
          `partners don't get the same score (${[...new Set(uneven)].join('; ')}). In a group assignment, one member's grade overwrites the others'. Before you import, ${GROUP_SETTING}.`,
        );
      if (late.length > 0)
        messages.push(
          `Canvas's late policy, if on, deducts from ${formatCount(late.length, 'score')} (${late.map(({ login }) => login).join(', ')}), even on free slip days. Before you import, ${LATE_SETTING}.`,
        );
      if (scores.length > 0 && this.#sheet.isPostedManually(column))
        messages.push('Manual Posting hides new scores. After you import, choose "Post Grades".');
      return messages.map((message) => `"${name}": ${message}`);
    });
  }

  /** Each grade in the export that is not the one that was last written, also in columns that aren't filled now. */
  differences(): string[] {
    const earlier = [...this.#written.values()].filter(({ basis }) => basis !== this.#sheet.hash);
    const labs = new Map(earlier.map(({ assignment, lab }) => [assignment, lab]));
    return this.#sheet.header.flatMap((name, column) => {
      const assignment = assignmentOf(name);
      if (!labs.has(assignment)) return [];
      const lab = labs.get(assignment);
      return [...this.#rows.keys()].flatMap((login) => {
        const cell = this.#cell(login, column) ?? '';
        const own = this.#written.get(`${assignment} ${login}`);
        if (own && (own.basis === this.#sheet.hash || this.#isSame(cell, own.value))) return [];
        const points = parseNumber(cell, this.#sheet.hasDecimalComma);
        const partner =
          points &&
          this.#membersWith(login, lab).find((one) =>
            this.#isSame(cell, this.#written.get(`${assignment} ${one}`)?.value ?? ''),
          );
        const text = `${login}, "${name}": we wrote ${own?.value ?? 'nothing'}, but Canvas has ${cell || 'no grade'}`;
        if (partner !== undefined) return `${text}, the score of their partner ${partner}; ${GROUP_SETTING}`;
        if (own === undefined) return [];
        const isLower = points !== undefined && (parseNumber(own.value, false)?.compare(points) ?? 0) > 0;
        return isLower && this.#late.has(`${lab} ${login}`)
          ? `${text}; the upload was late, so ${LATE_SETTING}`
          : text;
      });
    });
  }

  /** Whether a file from this same export had another score for the cell. The export can't show it, so repeating the cell undoes it. */
  wouldUndo(login: string, { name, column }: Target): boolean {
    const own = this.#written.get(`${assignmentOf(name)} ${login}`);
    return own?.basis === this.#sheet.hash && !this.#isSame(this.#cell(login, column) ?? '', own.value);
  }

  /** The lines for cells that aren't recorded with this value yet. */
  unrecorded(cells: readonly Cell[]): WrittenGrade[] {
    return cells
      .map(({ login, value, target: { name, lab } }) => ({
        at: this.#book.now,
        assignment: assignmentOf(name),
        lab,
        login,
        value,
        basis: this.#sheet.hash,
      }))
      .filter(({ assignment, login, value }) => this.#written.get(`${assignment} ${login}`)?.value !== value);
  }

  #membersWith(login: string, lab: string | undefined): readonly string[] {
    return this.#book.workOf(login).find((work) => work.lab === lab)?.members ?? [];
  }

  #cell(login: string, column: number): string | undefined {
    const row = this.#rows.get(login);
    return row === undefined ? undefined : this.#sheet.cell(row, column);
  }

  #isSame(cell: string, value: string): boolean {
    return isSameValue(cell.toUpperCase(), value, this.#sheet.hasDecimalComma);
  }
}

function assignmentOf(columnName: string): string {
  return /\((\d+)\)$/.exec(columnName)?.[1] ?? '';
}
