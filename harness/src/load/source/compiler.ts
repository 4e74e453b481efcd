import { createRequire } from 'node:module';
import type { ts as Ts } from 'ts-morph';

let loaded: typeof Ts | undefined;
let program: Ts.Program | undefined;

/** The TypeScript compiler in ts-morph, because the native compiler has no API. It is loaded at the first call. */
export function loadParser(): typeof Ts {
  if (loaded !== undefined) return loaded;
  // The rest of ts-morph takes as long to load, and only hints need it.
  const require = createRequire(createRequire(import.meta.url).resolve('ts-morph'));
  loaded = require('@ts-morph/common/dist/typescript.js') as typeof Ts;
  return loaded;
}

const NO_FILES: Ts.CompilerHost = {
  fileExists: () => false,
  getCanonicalFileName: (name) => name,
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => 'lib.d.ts',
  getNewLine: () => '\n',
  getSourceFile: () => undefined,
  readFile: () => undefined,
  useCaseSensitiveFileNames: () => true,
  writeFile: () => {},
};

export function syntaxErrors(tree: Ts.SourceFile): readonly { start: number; message: string }[] {
  const ts = loadParser();
  // A program that contained the file would also search and resolve its imports.
  program ??= ts.createProgram([], { noLib: true, types: [] }, NO_FILES);
  return program.getSyntacticDiagnostics(tree).map(({ start, messageText }) => ({
    start,
    message: ts.flattenDiagnosticMessageText(messageText, ' '),
  }));
}
