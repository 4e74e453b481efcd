/** The compiler of hints in a page. It uses what the page has anyway: the rest of ts-morph would be another 0.5 MB to download. */
import { loadParser } from 'harness/core';
import type { ts as Ts } from 'ts-morph';
import type { Compiler } from './host.ts';
import { supplied } from './page.ts';

export const ts: typeof Ts = loadParser();

const SUBMISSION = '/submission/';

const declarations = new Map(supplied().declarations.map(({ path, text }) => [`/${path}`, text]));
const parsedDeclarations = new Map<string, Ts.SourceFile>();

export const compile: Compiler['compile'] = (files, options) => {
  // The parser doesn't count a byte order mark, as in ts-morph.
  const trees = new Map(
    files.map(({ path, text }) => [parse(SUBMISSION + path, text.replace(/^\uFEFF/, '')), path]),
  );
  const treesByName = new Map([...trees.keys()].map((tree) => [tree.fileName, tree]));
  const program = ts.createProgram(
    [...treesByName.keys()],
    { ...options, paths: { 'harness/student': ['/harness/src/student.ts'] } },
    {
      fileExists: (name) => treesByName.has(name) || declarations.has(name),
      getCanonicalFileName: (name) => name,
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/lib/lib.d.ts',
      getNewLine: () => '\n',
      getSourceFile: (name) => treesByName.get(name) ?? declarationOf(name),
      readFile: (name) => declarations.get(name),
      useCaseSensitiveFileNames: () => true,
      writeFile: () => {},
    },
  );
  return { checker: program.getTypeChecker(), trees };
};

function declarationOf(name: string): Ts.SourceFile | undefined {
  const text = declarations.get(name);
  if (text !== undefined && !parsedDeclarations.has(name)) parsedDeclarations.set(name, parse(name, text));
  return parsedDeclarations.get(name);
}

function parse(name: string, text: string): Ts.SourceFile {
  return ts.createSourceFile(name, text, ts.ScriptTarget.ES2023, true);
}
