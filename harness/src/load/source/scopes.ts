import { isErased } from './tree.ts';
import { type Ts, ts } from './typescript.ts';

export interface Names {
  /** Whether an identifier refers to a global variable. */
  readonly isGlobal: (identifier: Ts.Identifier) => boolean;
  /** The declaration that an identifier refers to, if it is in the same file. */
  readonly declarationOf: (identifier: Ts.Identifier) => Ts.Node | undefined;
}

/** Resolves the names in a file. Declarations with `declare` don't count, because they don't exist at run time. */
export function resolveNames(tree: Ts.SourceFile): Names {
  const scopes = new Map<string, Map<Ts.Node, Ts.Node>>();
  const declare = (name: Ts.BindingName, scope: Ts.Node, by: Ts.Node): void => {
    if (!ts.isIdentifier(name)) {
      for (const element of name.elements) {
        if (ts.isBindingElement(element)) declare(element.name, scope, by);
      }
      return;
    }
    const known = scopes.get(name.text) ?? new Map<Ts.Node, Ts.Node>();
    scopes.set(name.text, known.set(scope, by));
  };
  const visit = (node: Ts.Node): void => {
    if (isErased(node)) return;
    const declared = declaration(node, tree);
    if (declared !== undefined) declare(declared.name, declared.scope, node);
    ts.forEachChild(node, visit);
  };
  visit(tree);

  const declarationOf = (identifier: Ts.Identifier): Ts.Node | undefined => {
    const declaring = scopes.get(identifier.text);
    const scope = declaring && ts.findAncestor(identifier, (node) => declaring.has(node));
    return scope && declaring.get(scope);
  };
  return {
    declarationOf,
    isGlobal: (identifier) => isUse(identifier) && declarationOf(identifier) === undefined,
  };
}

interface Declared {
  readonly name: Ts.BindingName;
  readonly scope: Ts.Node;
}

function declaration(node: Ts.Node, tree: Ts.SourceFile): Declared | undefined {
  if (ts.isVariableDeclaration(node)) {
    const list = node.parent;
    const isVar = ts.isVariableDeclarationList(list) && (list.flags & ts.NodeFlags.BlockScoped) === 0;
    return { name: node.name, scope: enclosing(node, isVar ? isFunctionScope : isBlockScope) };
  }
  if (ts.isParameter(node)) return { name: node.name, scope: node.parent };
  if (ts.isFunctionExpression(node) || ts.isClassExpression(node)) {
    return node.name && { name: node.name, scope: node };
  }
  if (ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node) || ts.isEnumDeclaration(node)) {
    return node.name && { name: node.name, scope: enclosing(node, isBlockScope) };
  }
  if (ts.isModuleDeclaration(node)) {
    return ts.isIdentifier(node.name) ? { name: node.name, scope: enclosing(node, isBlockScope) } : undefined;
  }
  if (
    ts.isImportClause(node) ||
    ts.isNamespaceImport(node) ||
    ts.isImportSpecifier(node) ||
    ts.isImportEqualsDeclaration(node)
  ) {
    return node.name && { name: node.name, scope: tree };
  }
  return undefined;
}

function enclosing(node: Ts.Node, isScope: (ancestor: Ts.Node) => boolean): Ts.Node {
  return ts.findAncestor(node.parent, isScope) ?? node.getSourceFile();
}

function isFunctionScope(node: Ts.Node): boolean {
  return ts.isFunctionLike(node) || ts.isClassStaticBlockDeclaration(node) || ts.isModuleBlock(node);
}

function isBlockScope(node: Ts.Node): boolean {
  return (
    isFunctionScope(node) ||
    ts.isBlock(node) ||
    ts.isCaseBlock(node) ||
    ts.isCatchClause(node) ||
    ts.isForStatement(node) ||
    ts.isForInStatement(node) ||
    ts.isForOfStatement(node)
  );
}

/** Whether `identifier` reads or writes a variable. Otherwise it names a field, a declaration, a label or an import. */
function isUse(identifier: Ts.Identifier): boolean {
  const { parent } = identifier;
  if (ts.isExportSpecifier(parent)) {
    const isLocal = parent.parent.parent.moduleSpecifier === undefined;
    return isLocal && (parent.propertyName ?? parent.name) === identifier;
  }
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  const naming = ['name', 'propertyName', 'label'];
  return !naming.some((role) => Reflect.get(parent, role) === identifier);
}
