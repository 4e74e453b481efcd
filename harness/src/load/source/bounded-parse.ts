import { loadParser } from '#host/parser';
import { syntaxErrors } from './compiler.ts';
import type { Ts } from './typescript.ts';

/** The parser reads each character of ordinary code a few times. */
const MAX_READS_PER_CHARACTER = 40;
const EXTRA_READS = 10_000;

/**
 * Parses untrusted text outside the jail. The parser backtracks, so a short line can take it hours. Returns `undefined` for such
 * text, for text that is nested too deeply, and for a syntax error.
 */
export function parseBounded(text: string): Ts.SourceFile | undefined {
  const ts = loadParser();
  const options = {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  };
  try {
    const tree = ts.createSourceFile('submission.ts', withReadBudget(text), options, true);
    return syntaxErrors(tree).length === 0 ? tree : undefined;
  } catch {
    // The parser keeps state of the broken file until it has parsed another one.
    ts.createSourceFile('submission.ts', '', options);
    return undefined;
  }
}

/**
 * The parser has no public way to cancel it, and a timeout would make the result depend on the machine's load. It reads all characters
 * through these two methods; same-code.test.ts notices if an update changes that.
 */
function withReadBudget(text: string): string {
  let budget = text.length * MAX_READS_PER_CHARACTER + EXTRA_READS;
  const spend = (): string => {
    if (--budget < 0) throw new RangeError('The text takes too long to parse.');
    return text;
  };
  return Object.assign(Object(text), {
    charCodeAt: (index: number) => spend().charCodeAt(index),
    codePointAt: (index: number) => spend().codePointAt(index),
  });
}
