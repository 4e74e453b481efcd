import { basename, dirname, join, resolve } from 'node:path';
import { outputFile } from '../../../course/output-file.ts';
import type { Course } from '../../../course/policy/course.ts';
import { readInput } from '../../../files/limits.ts';
import { makeFolder } from '../../../files/write.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { isAddress, parseAddress, tokenIn } from '../../../platforms/canvas/api/address.ts';
import { findTargets } from '../../../platforms/canvas/columns.ts';
import { isFilledExport, readExport } from '../../../platforms/canvas/export.ts';
import { fillCanvas } from '../../../platforms/canvas/fill.ts';
import {
  type Book,
  changeFolder,
  EXPORTS,
  type GivenOptions,
  hasCanvasCourse,
  isArchive,
  labsOf,
  listFindings,
  outsideRepository,
  privateFolderPath,
  recordWritten,
  type Term,
  termOf,
} from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import { withLabIds } from '../../parsing/options.ts';
import { printAttention } from './attention.ts';

interface CanvasOptions {
  readonly file: string;
  readonly out?: string | undefined;
  readonly private?: string | undefined;
  readonly column?: readonly string[] | undefined;
  /** The columns to fill, such as `lab3`, or `labs` for the lab grade. Default: all. */
  readonly only?: readonly string[] | undefined;
}

export interface CanvasFile {
  /** Writes the file to import, and prints what it contains. Returns the number of released scores that it can't contain. */
  write(term: Term): number;
  /** Throws `UsageError` if the export is invalid or has no column to fill, or if the file to import can't be replaced. */
  check(course: Course): void;
}

export function openCanvas({ file, out: to, ...named }: CanvasOptions): CanvasFile {
  const [columns, only] = [parseColumns(named.column), withLabIds(named.only)];
  const bytes = readInput(file, 'table');
  const out = outsideRepository(to ?? filledPath(file, privateFolderPath(named.private)));
  const output = outputFile(out, (old) => !old.equals(bytes) && isFilledExport(old));
  return {
    check(course: Course): void {
      output.check();
      const sheet = readExport(bytes, file);
      const problems: string[] = [];
      // A course may keep only some labs, or only the lab grade, in Canvas.
      const found = findTargets(course, sheet, columns, only, problems);
      if (found.length === 0)
        throw new UsageError(
          plainText(
            `${file}: ${problems.join('. ')}. Fix the assignment in Canvas and export again, or choose its column with --column.`,
          ),
        );
      const missing: string[] = [];
      findTargets(
        course,
        sheet,
        columns,
        only?.filter((key) => key !== 'labs'),
        missing,
      );
      for (const message of missing) console.log(plainText(`Warning: ${file}: ${message}`));
    },
    write(term: Term): number {
      const filled = fillCanvas(term, bytes, file, columns, only);
      const { folder } = term.book;
      if (filled.unrecorded.length === 0 || isArchive(folder)) output.write(filled.text);
      else
        changeFolder(folder, () => {
          output.write(filled.text);
          recordWritten(folder, filled.unrecorded);
        });
      for (const line of [
        ...filled.differences.map((message) => `differs: ${message}`),
        ...filled.columns,
        ...filled.replaced.map((message) => `replaced: ${message}`),
        ...filled.outdated.map((message) => `outdated: ${message}`),
        ...filled.skipped.map((message) => `skipped: ${message}`),
      ])
        console.log(plainText(line));
      console.log(
        `Wrote ${formatCount(filled.written, 'score')} to ${out}; ${filled.kept} were already there.`,
      );
      for (const message of filled.warnings) console.log(plainText(`Warning: ${message}`));
      if (filled.copiedCount > 0)
        console.log(
          `Warning: some students lack a score in one of the columns, so the file repeats ${formatCount(filled.copiedCount, 'cell')} of the export. The import reverts later changes to them. Use a fresh export, or fill one column at a time with \`canvas --only\`.`,
        );
      return filled.undeliveredCount;
    },
  };
}

/** Checks the export at once, so that its errors stop `deadline` before anything is released. */
export function canvasForDeadline(
  {
    canvas: file,
    column,
    private: folder,
  }: Pick<CanvasOptions, 'column' | 'private'> & { readonly canvas?: string | undefined },
  course: Course,
  labs: readonly string[],
): CanvasFile | undefined {
  if (isAddress(file)) return undefined;
  if (file !== undefined) {
    const canvas = openCanvas({ file, private: folder, column, only: [...labs, 'labs'] });
    canvas.check(course);
    return canvas;
  }
  if (column !== undefined && !hasCanvasCourse(privateFolderPath(folder)))
    throw new UsageError('--column requires --canvas.');
  return undefined;
}

/** The filled copy is always in the private folder: beside an export that is there, and otherwise in exports/. */
function filledPath(file: string, folder: string): string {
  const name = `${basename(file).replace(/\.(csv|xlsx)$/i, '')}-filled.csv`;
  return join(folder, dirname(resolve(file)) === folder ? '' : EXPORTS, name);
}

/** The values of `--column`, by lab. */
export function parseColumns(given: readonly string[] | undefined): Map<string, string> {
  return new Map(withLabIds(given)?.map(parseColumn));
}

function parseColumn(given: string): [string, string] {
  const match = /^(lab[1-9]\d{0,2}|labs)=(.+)$/.exec(given);
  if (match === null)
    throw new UsageError(`--column requires a lab and a column, such as lab3="Lab 3 (123)", not "${given}".`);
  return [match[1] ?? '', match[2] ?? ''];
}

/** A term on Canvas needs no files of staff, so its first command creates the default private folder. */
export function prepareFolder({
  canvas,
  private: named,
}: {
  readonly canvas?: string | undefined;
  readonly private?: string | undefined;
}): void {
  if (!isAddress(canvas)) return;
  parseAddress(canvas);
  tokenIn(process.env);
  makeFolder(privateFolderPath(named));
}

/** For the commands that take no export. */
export function requireAddress(canvas: string | undefined): void {
  if (canvas !== undefined) parseAddress(canvas);
}

/** Prints the cases of the grades that staff changed in Canvas, which stay there. Returns their number. */
export function printChangedGrades(book: Book, labs: readonly string[], given: GivenOptions): number {
  const cases = listFindings(labsOf(termOf(book).students, labs)).filter(
    ({ kind }) => kind === 'canvas-grade',
  );
  if (cases.length > 0) printAttention(book, cases, given);
  return cases.length;
}
