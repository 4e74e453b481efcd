import { ignoreStackOverflow, parseFile } from './parse.ts';
import { shorten } from './shorten.ts';
import type { SourceFile } from './submission.ts';
import { isErased } from './tree.ts';
import { type Ts, ts } from './typescript.ts';

/** A named function, method or class, from its name to the last line of its body. Lines and columns are 1-based. */
export interface FunctionPlace {
  /** `MonLeaderDetector.suspect` or `fibonacci`. A class and its constructor have the same name. */
  readonly name: string;
  readonly path: string;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
}

/**
 * Lists all named functions, classes and methods in source order, so that inner ones follow outer ones. Returns nothing for a file that
 * is nested too deeply, and as much as the parser understands of a file with syntax errors.
 */
export function outline(files: readonly SourceFile[]): readonly FunctionPlace[] {
  return files.flatMap((file) => {
    const tree = parseFile(file);
    return (tree && ignoreStackOverflow(() => outlineTree(file.path, tree))) ?? [];
  });
}

function outlineTree(path: string, tree: Ts.SourceFile): FunctionPlace[] {
  const places: FunctionPlace[] = [];
  const visit = (node: Ts.Node): void => {
    if (isErased(node)) return;
    const named = nameOf(node);
    if (named !== undefined) {
      const start = ts.getLineAndCharacterOfPosition(tree, named.at.getStart());
      const end = ts.getLineAndCharacterOfPosition(tree, node.end);
      places.push({
        name: named.name,
        path,
        line: start.line + 1,
        column: start.character + 1,
        endLine: end.line + 1,
      });
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return places;
}

interface Named {
  readonly name: string;
  readonly at: Ts.Node;
}

function nameOf(node: Ts.Node): Named | undefined {
  if (ts.isClassLike(node)) return ownName(node);
  if (!hasBody(node)) return undefined;
  const owner = ts.isClassLike(node.parent) ? node.parent : fieldOwner(node);
  const ownerName = owner && ownName(owner)?.name;
  if (ts.isConstructorDeclaration(node))
    return ownerName === undefined ? undefined : { name: ownerName, at: node };
  const own = ownName(node);
  return own && { name: ownerName === undefined ? own.name : `${ownerName}.${own.name}`, at: own.at };
}

/** Overloads and abstract methods have none. */
function hasBody(node: Ts.Node): node is Ts.FunctionLikeDeclaration {
  return ts.isFunctionLike(node) && 'body' in node && node.body !== undefined;
}

/** The class of a field whose value is this function. */
function fieldOwner({ parent }: Ts.Node): Ts.ClassLikeDeclaration | undefined {
  return ts.isPropertyDeclaration(parent) ? parent.parent : undefined;
}

/** The name of a class or function, or that of the variable or field that it is assigned to. */
function ownName(node: Ts.ClassLikeDeclaration | Ts.FunctionLikeDeclaration): Named | undefined {
  const { parent } = node;
  const isAssigned =
    ts.isVariableDeclaration(parent) || ts.isPropertyDeclaration(parent) || ts.isPropertyAssignment(parent);
  const at = node.name ?? (isAssigned ? parent.name : undefined);
  return at && { name: shorten(at.getText()), at };
}
