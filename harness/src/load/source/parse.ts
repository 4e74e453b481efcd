import type { SourceFile } from './submission.ts';
import { type Ts, ts } from './typescript.ts';

const trees = new WeakMap<SourceFile, Ts.SourceFile | undefined>();

/** Parses a file once, however often it is examined. */
export function parseFile(file: SourceFile): Ts.SourceFile | undefined {
  if (!trees.has(file)) trees.set(file, parse(file.text));
  return trees.get(file);
}

/**
 * Parses a TypeScript file without type information. Returns `undefined` if it is nested too deeply for the recursive parser. A byte order
 * mark doesn't count as a column.
 */
export function parse(text: string): Ts.SourceFile | undefined {
  return ignoreStackOverflow(() => createTree(text.replace(/^\uFEFF/, '')));
}

/** Returns the result of `read`, or `undefined` if a deeply nested file overflows the stack. */
export function ignoreStackOverflow<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    // Firefox has its own class for this.
    if (!(error instanceof Error && ['RangeError', 'InternalError'].includes(error.name))) throw error;
    // The parser keeps state of the broken file until it has parsed another one.
    createTree('');
    return undefined;
  }
}

function createTree(text: string): Ts.SourceFile {
  const options = {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  };
  // Always the same name, because the parser treats some names differently, such as `x.d.ts`.
  return ts.createSourceFile('submission.ts', text, options, true, ts.ScriptKind.TS);
}
