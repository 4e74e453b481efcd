import { Region } from '@dodona/dolos-core';
import type { SourceFile } from 'harness/runtime';
import type { Tokens } from './token-records.ts';

/** Splits a text into tokens. Returns undefined if it can't be parsed. */
export type Tokenizer = (text: string) => Tokens | undefined;

/** A submission to compare, of this year or an earlier one. */
export interface Submission {
  /** Unique, and stable between runs. */
  readonly id: string;
  /** The name in the report: a login, a group, or a year and a pseudonym. */
  readonly name: string;
  /** The logins of its authors. Submissions with a common author are not compared. Empty for earlier years. */
  readonly people: readonly string[];
  /** Submissions of earlier years, and the course's solutions, are only compared with those of this year. */
  readonly earlier: boolean;
  readonly files: readonly SourceFile[];
}

/** The original place of a line in the concatenation. */
export interface Origin {
  readonly path: string;
  /** 1-based. */
  readonly line: number;
}

/** The files of a submission as one text, sorted by path. This way, code that was moved to another file is also found. */
export interface Concatenation {
  readonly lines: readonly string[];
  /** For each line. */
  readonly origins: readonly Origin[];
  /** The tokens of all files, with their places in the whole text. */
  readonly kinds: readonly string[];
  readonly places: readonly Region[];
}

/** Removes a byte order mark and normalizes line ends. */
export function cleanText(text: string): string {
  return text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
}

/** The files in the order of the concatenation. Those that can't be parsed have no tokens. */
function parsed(
  files: readonly SourceFile[],
  tokensOf: Tokenizer,
): (SourceFile & { tokens?: Tokens | undefined })[] {
  return files
    .toSorted((a, b) => (a.path < b.path ? -1 : 1))
    .map(({ path, text }) => {
      const clean = cleanText(text);
      return { path, text: clean, tokens: tokensOf(clean) };
    });
}

/** The tokens of the concatenation, without their places. */
export function kindsOf(files: readonly SourceFile[], tokensOf: Tokenizer): string[] {
  return ([] as string[]).concat(...parsed(files, tokensOf).map(({ tokens }) => tokens?.kinds ?? []));
}

export function unparsedOf(files: readonly SourceFile[], tokensOf: Tokenizer): string[] {
  return parsed(files, tokensOf).flatMap(({ path, tokens }) => (tokens === undefined ? [path] : []));
}

export function concatenate(files: readonly SourceFile[], tokensOf: Tokenizer): Concatenation {
  const lines: string[] = [];
  const origins: Origin[] = [];
  const places: Region[] = [];
  for (const { path, text, tokens } of parsed(files, tokensOf)) {
    const ownLines = text.split('\n');
    const place = placer(ownLines, lines.length);
    for (const at of tokens?.starts ?? []) {
      const [start, end] = [place(at), place(at + 1)];
      places.push(new Region(start.row, start.column, end.row, end.column));
    }
    for (const [i, line] of ownLines.entries()) {
      lines.push(line);
      origins.push({ path, line: i + 1 });
    }
  }
  return { lines, origins, kinds: kindsOf(files, tokensOf), places };
}

/** Returns a function that converts an offset to row and column. Rows count from `firstRow`. */
function placer(lines: readonly string[], firstRow: number): (at: number) => { row: number; column: number } {
  const lineStarts: number[] = [];
  let at = 0;
  for (const line of lines) {
    lineStarts.push(at);
    at += line.length + 1;
  }
  return (wanted) => {
    let low = 0;
    let high = lineStarts.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((lineStarts[middle] ?? 0) <= wanted) low = middle;
      else high = middle - 1;
    }
    return { row: firstRow + low, column: wanted - (lineStarts[low] ?? 0) };
  };
}
