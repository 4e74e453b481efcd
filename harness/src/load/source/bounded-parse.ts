import { loadBuilt } from './installation.ts';
import type { Ts } from './typescript.ts';

/** The parser reads each character of ordinary code a few times. */
const MAX_READS_PER_CHARACTER = 40;
const EXTRA_READS = 10_000;

let loaded: typeof Ts | undefined;

/** Unlike an import of `typescript.ts`, this costs nothing until it is called. */
export function loadParser(): typeof Ts {
  loaded ??= loadBuilt<typeof Ts>('parser.cjs');
  return loaded;
}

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
    return Reflect.get(tree, 'parseDiagnostics').length === 0 ? tree : undefined;
  } catch {
    // The parser keeps state of the broken file until it has parsed another one.
    ts.createSourceFile('submission.ts', '', options);
    return undefined;
  }
}

/** The parser has no way to cancel it, but it reads all characters through these two methods. */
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
