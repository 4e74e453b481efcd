/** Quotes the code that a run with sockets points to. */
import type { Chain, Outcome, SourceFile, SourceMap } from 'harness/core';
import { functionAt, type Outline } from './outline.ts';

type Sites = NonNullable<NonNullable<Outcome['failure']>['sites']>;

export interface QuotedCode {
  readonly files: readonly SourceFile[];
  /** These are never quoted, because the student can't change them. */
  readonly given: readonly string[];
}

const LINES_ABOVE = 2;
const MAX_CODE = 200;

/** The excerpt at the first of `sites` that is in the student's code. */
export function chainOfSites(
  sites: Sites,
  map: SourceMap | undefined,
  { files, given }: QuotedCode,
  outline: Outline,
): Chain {
  for (const { text, frames = [] } of sites) {
    const callers = (map?.places(frames) ?? []).flatMap(({ path, line, column }) => {
      const source = files.find((file) => file.path === path)?.text.split(/\r?\n/);
      if (source === undefined || given.includes(path)) return [];
      const fn = functionAt({ path, line, column }, outline);
      return [{ path, line, fn, soFar: source.slice((fn?.line ?? line) - 1, line) }];
    });
    const place = callers.find(({ soFar }) => !alwaysThrows(soFar)) ?? callers[0];
    if (place === undefined) continue;
    const { path, line, fn, soFar } = place;
    const lines = dedented(soFar.slice(-1 - LINES_ABOVE)).map((code, i, { length }) => {
      const rank = length - 1 - i;
      return { path, line: line - rank, code, values: [], rank };
    });
    return [{ text: fn === undefined ? text : `in ${fn.name.split('.').at(-1)}, ${text}`, lines }];
  }
  return [];
}

/** Whether a function creates an error without any test, so that its caller made the decision. */
function alwaysThrows(lines: readonly string[]): boolean {
  return (
    /\bnew \w*Error\(/.test(lines.at(-1) ?? '') && !/\b(if|case|catch|while|for)\b/.test(lines.join('\n'))
  );
}

function dedented(lines: readonly string[]): string[] {
  const shown = lines.slice(lines.findIndex((code) => code.trim() !== ''));
  const indent = Math.min(...shown.map((code) => code.search(/\S/)).filter((column) => column >= 0));
  return shown
    .map((code) => code.slice(indent).trimEnd())
    .map((code) => (code.length > MAX_CODE ? `${code.slice(0, MAX_CODE)}…` : code));
}
