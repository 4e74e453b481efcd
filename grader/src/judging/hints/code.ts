import { dirnameOf, isCode, joinPath, type SourceFile } from 'harness/core';
import { Project, ts } from 'ts-morph';
import { studentSources } from '#host';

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

/** Kept, so that `--watch` parses the standard library only once. */
let project: Project | undefined;

export function readCode(files: readonly SourceFile[], lab: LabOutline): Code {
  project ??= createProject();
  for (const old of project.getSourceFiles()) project.removeSourceFile(old);
  const own = new Map<ts.SourceFile, string>();
  const given = new Set<ts.SourceFile>();
  for (const { path, text } of importedFiles(files, [...lab.entries, ...lab.given])) {
    // The file exists only in memory.
    const name = `${studentSources().root}/.submission/${path}`;
    const tree = project.createSourceFile(name, text, { overwrite: true }).compilerNode;
    if (lab.given.includes(path)) given.add(tree);
    else own.set(tree, path);
  }
  const checker = project.getTypeChecker().compilerObject;
  return { checker, own, given, nodes: [...own.keys()].flatMap((tree) => descendants(tree)) };
}

function createProject(): Project {
  const { root, files } = studentSources();
  const created = new Project({
    useInMemoryFileSystem: files !== undefined,
    compilerOptions: {
      target: ts.ScriptTarget.ES2023,
      lib: ['lib.es2023.d.ts'],
      module: ts.ModuleKind.Preserve,
      moduleResolution: ts.ModuleResolutionKind.Bundler,
      types: [],
      strict: true,
      noUncheckedIndexedAccess: true,
      allowImportingTsExtensions: true,
      paths: { 'harness/student': [`${root}/harness/src/student.ts`] },
    },
  });
  for (const { path, text } of files ?? []) created.getFileSystem().writeFileSync(`${root}/${path}`, text);
  return created;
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
