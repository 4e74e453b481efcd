import { isErased } from '../source/tree.ts';
import { type Ts, ts } from '../source/typescript.ts';
import type { RuleContext } from './rule.ts';

/**
 * Whether all calls in this file that lead to `node` start while the file loads. A function without a call here is for other files, and runs
 * later. Calls from other files are not seen, which is safe: at run time, nodes share no module that can change.
 */
export function runsOnlyAtLoad(node: Ts.Node, context: RuleContext): boolean {
  if (ts.findAncestor(node, isDeferredFunction) === undefined) return true;
  // The loop also visits the callers that it adds. `undefined` stands for the file itself.
  const callers = new Set([enclosingCallable(node)]);
  for (const caller of callers) {
    if (caller === undefined) continue;
    const uses = usesOf(caller, context);
    if (uses.length === 0 || !uses.every(isCalled)) return false;
    for (const use of uses) callers.add(enclosingCallable(use));
  }
  return callers.has(undefined);
}

/** Whether `node` is a function that doesn't run where it is written, unlike the callback of `forEach`. */
function isDeferredFunction(node: Ts.Node): boolean {
  if (!ts.isFunctionLike(node)) return false;
  const { parent } = ts.isParenthesizedExpression(node.parent) ? node.parent : node;
  return !ts.isCallExpression(parent);
}

/** The function whose call runs `node`, or the class whose `new` does. */
function enclosingCallable(node: Ts.Node): Ts.Node | undefined {
  const found = ts.findAncestor(node, (one) => isDeferredFunction(one) || runsWithNew(one));
  return found && runsWithNew(found) ? found.parent : found;
}

function runsWithNew(node: Ts.Node): boolean {
  if (ts.isPropertyDeclaration(node)) return !(ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Static);
  return ts.isConstructorDeclaration(node) || ts.isHeritageClause(node);
}

/** The expressions that refer to a function or class. Methods are matched by name alone. */
function usesOf(callable: Ts.Node, { tree, declarationOf }: RuleContext): readonly Ts.Node[] {
  const name = ts.getNameOfDeclaration(callable as Ts.Declaration) ?? fieldName(callable.parent);
  if (name === undefined || !ts.isMemberName(name)) return [];
  const isMember = ts.isClassElement(name.parent) || ts.isObjectLiteralElement(name.parent);
  const uses: Ts.Node[] = [];
  const visit = (node: Ts.Node): void => {
    if (isErased(node) || ts.isExportDeclaration(node)) return;
    if (node !== name && ts.isMemberName(node) && node.text === name.text) {
      const { parent } = node;
      if (ts.isPropertyAccessExpression(parent)) {
        if (isMember && parent.name === node) uses.push(parent);
      } else if (ts.isIdentifier(node) && declarationOf(node) === name.parent && !isInstanceTest(parent))
        uses.push(node);
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return uses;
}

function fieldName(node: Ts.Node): Ts.PropertyName | undefined {
  return ts.isPropertyDeclaration(node) ? node.name : undefined;
}

function isInstanceTest(node: Ts.Node): boolean {
  return ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.InstanceOfKeyword;
}

/** Whether a function or class is called, passed as a callback or extended. Any other use may keep it for later. */
function isCalled({ parent }: Ts.Node): boolean {
  return ts.isCallOrNewExpression(parent) || ts.isExpressionWithTypeArguments(parent);
}
