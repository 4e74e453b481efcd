import { dirnameOf, isCode, joinPath, type SourceFile } from 'harness/core';
import { groupBy } from 'harness/trace';
import { compile, ts } from '#compiler';

/** What hints need to know about a lab. */
export interface LabOutline {
  /** The files that checks load. */
  readonly entries: readonly string[];
  readonly given: readonly string[];
  readonly requirements: readonly string[];
}

/** A submission with its types. None of it runs. */
export interface Code {
  readonly checker: ts.TypeChecker;
  /** The loaded files that the student wrote, with their paths. */
  readonly own: ReadonlyMap<ts.SourceFile, string>;
  readonly given: ReadonlySet<ts.SourceFile>;
  /** All syntax nodes of `own`. */
  readonly nodes: readonly ts.Node[];
  /** The expressions such as `a.name` among them, by that name. */
  readonly accesses: ReadonlyMap<string, readonly ts.PropertyAccessExpression[]>;
}

export interface Replacement {
  readonly node: ts.Node;
  readonly code: string;
}

/** A possible mistake. It is reported only if it explains a type error, or if `fix` makes the failing run pass. */
export interface Slip {
  readonly at: ts.Node;
  /** The problem and what to do, in at most two rows. */
  readonly message: string;
  /** It is only run, never shown, and need not pass the type check. */
  readonly fix?: readonly Replacement[] | undefined;
  /** The compiler's errors that it causes at the start of `at`. */
  readonly codes?: readonly number[];
  /** Whether the code runs the same after the advice was followed. */
  readonly isOnlyTypes?: boolean;
  /** Whether it causes a type error elsewhere. */
  readonly causes?: (error: ts.Node) => boolean;
}

/** Finds a slip, which is at `node` unless it names another place. */
export type SlipRule = (
  node: ts.Node,
  code: Code,
) => (Omit<Slip, 'at'> & { readonly at?: ts.Node }) | undefined;

/** Explains a type error at `node`. A message alone is about that place. */
export type Rule = (node: ts.Node, code: Code) => string | ReturnType<SlipRule>;

export function replace(node: ts.Node, code: string): Replacement[] {
  return [{ node, code }];
}

export function readCode(files: readonly SourceFile[], lab: LabOutline): Code {
  const { checker, trees } = compile([...importedFiles(files, [...lab.entries, ...lab.given])], {
    target: ts.ScriptTarget.ES2023,
    lib: ['lib.es2023.d.ts'],
    module: ts.ModuleKind.Preserve,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    types: [],
    strict: true,
    noUncheckedIndexedAccess: true,
    allowImportingTsExtensions: true,
  });
  const own = new Map([...trees].filter(([, path]) => !lab.given.includes(path)));
  const given = new Set([...trees.keys()].filter((tree) => !own.has(tree)));
  const nodes = [...own.keys()].flatMap((tree) => descendants(tree));
  const accesses = groupBy(nodes.filter(ts.isPropertyAccessExpression), ({ name }) => name.text);
  return { checker, own, given, nodes, accesses };
}

function importedFiles(files: readonly SourceFile[], entries: readonly string[]): ReadonlySet<SourceFile> {
  const stem = (path: string): string => path.replace(/(\/index)?\.[jt]s$/, '');
  const code = files.filter(isCode);
  const found = new Set(code.filter(({ path }) => entries.includes(path)));
  for (const { path, text } of found) {
    for (const { fileName } of ts.preProcessFile(text).importedFiles) {
      const target = stem(joinPath(dirnameOf(path), fileName));
      for (const file of code) if (stem(file.path) === target) found.add(file);
    }
  }
  return found;
}

/** `root` and the nodes in it, in the order of the text. It doesn't look inside nodes that `isOpaque` accepts. */
export function descendants(root: ts.Node, isOpaque?: (node: ts.Node) => boolean): ts.Node[] {
  const found: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    found.push(node);
    if (!isOpaque?.(node)) ts.forEachChild(node, visit);
  };
  visit(root);
  return found;
}
