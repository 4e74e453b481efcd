import { readInput } from '../files/limits.ts';
import { writeFile } from '../files/write.ts';
import { outsideRepository } from '../gradebook/location.ts';
import type { Course } from '../gradebook/policy/course.ts';
import type { Term } from '../gradebook/term.ts';
import { counted, plainText } from '../plain-text.ts';
import { fillCanvas } from '../reports/canvas/fill.ts';
import { UsageError } from '../usage-error.ts';

interface CanvasOptions {
  readonly file: string;
  readonly out: string;
  readonly column?: readonly string[] | undefined;
  readonly replaceEx?: boolean;
  /** Default: all labs. */
  readonly labs?: readonly string[];
}

interface CanvasFile {
  /** Writes the file to import, and prints what it contains. */
  write(term: Term): void;
}

export function openCanvas({ file, out: to, column = [], replaceEx, labs }: CanvasOptions): CanvasFile {
  const columns = new Map(column.map(parseColumn));
  const bytes = readInput(file, 'table');
  const out = outsideRepository(to);
  return {
    write(term: Term): void {
      const own = { ...term, labs: term.labs.filter(({ id }) => labs?.includes(id) ?? true) };
      const filled = fillCanvas(own, bytes, file, columns, replaceEx);
      writeFile(out, filled.text);
      for (const line of [
        ...filled.columns,
        ...filled.replaced.map((message) => `replaced: ${message}`),
        ...filled.skipped.map((message) => `skipped: ${message}`),
      ])
        console.log(plainText(line));
      console.log(`Wrote ${counted(filled.written, 'score')} to ${out}; ${filled.kept} were already there.`);
    },
  };
}

/** Checks the export at once, so that its errors stop `deadline` before anything is released. */
export function canvasForDeadline(
  { canvas: file, column }: Pick<CanvasOptions, 'column'> & { readonly canvas?: string | undefined },
  _course: Course,
  labs: readonly string[],
): CanvasFile | undefined {
  if (file !== undefined)
    return openCanvas({ file, out: `${file.replace(/\.(csv|xlsx)$/i, '')}-filled.csv`, column, labs });
  if (column !== undefined) throw new UsageError('--column requires --canvas.');
  return undefined;
}

function parseColumn(given: string): [string, string] {
  const match = /^(lab[1-9]|labs)=(.+)$/.exec(given);
  if (match === null)
    throw new UsageError(`--column requires a lab and a column, such as lab3="Lab 3 (123)", not "${given}".`);
  return [match[1] ?? '', match[2] ?? ''];
}
