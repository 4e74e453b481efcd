import type { ts as Ts } from 'ts-morph';
import { loadParser } from '#host/parser';

let program: Ts.Program | undefined;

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
