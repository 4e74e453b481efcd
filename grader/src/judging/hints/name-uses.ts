import { ts } from 'ts-morph';
import { type Code, descendants } from './code.ts';
import { binary, EQUALITIES, inner, outer, text } from './syntax.ts';
import { alternatives, declarationOf, envCall } from './types.ts';

/** A place that names a message type, a timer or a storage key. */
export interface Use {
  readonly at: ts.Node;
  /** Undefined if it is computed. */
  readonly name: string | undefined;
  /** Whether the code must have a counterpart. Otherwise a default branch or the lab may take that role. */
  readonly needsMatch: boolean;
}

export interface Uses {
  readonly writes: readonly Use[];
  readonly reads: readonly Use[];
}

export function messageUses(code: Code): Uses {
  const isType = (node: ts.Node): boolean => /(^|\.)type$|\[.type.\]$/.test(inner(node).getText());
  const handlers = handlersOf('onMessage', code);
  const isClosed = handlers.length > 0 && handlers.every((one) => handlesOnlyNamed(one, isType, code));
  const writes = code.nodes.flatMap((node) => {
    const assignment = binary(node, '=');
    if (assignment !== undefined) return isType(assignment.left) ? usesAt(assignment.right, false, code) : [];
    const type = typeField(node);
    if (type === undefined || isPassedTo(node.parent, code, 'emit')) return [];
    return usesAt(type, isClosed && isPassedTo(node.parent, code, 'send', 'broadcast'), code);
  });
  return { writes, reads: comparisons(isType, handlers, code) };
}

/** The types of indications. No node receives them, so they have no counterpart. */
export function emittedTypes(code: Code): Use[] {
  return code.nodes.flatMap((node) => {
    const type = typeField(node);
    return type !== undefined && isPassedTo(node.parent, code, 'emit') ? usesAt(type, false, code) : [];
  });
}

/** The value of `node`, if it is the field `type` of an object literal. */
function typeField(node: ts.Node): ts.Node | undefined {
  if (ts.isPropertyAssignment(node) && text(node.name) === 'type') return node.initializer;
  return ts.isShorthandPropertyAssignment(node) && text(node.name) === 'type' ? node.name : undefined;
}

function isPassedTo(argument: ts.Node, code: Code, ...methods: readonly string[]): boolean {
  return envCall(outer(argument).parent, code, ...methods) !== undefined;
}

export function timerUses(code: Code): Uses {
  const handlers = handlersOf('onTimer', code);
  const isName = (node: ts.Node): boolean =>
    ts.isIdentifier(node) && handlers.some((handler) => declarationOf(node, code)?.parent === handler);
  const isField = code.nodes.some((node) => ts.isPropertyDeclaration(node) && text(node.name) === 'onTimer');
  const isClosed = !isField && handlers.every((one) => handlesOnlyNamed(one, isName, code));
  const writes = firstArguments('setTimer', isClosed, code);
  // Canceling a timer doesn't handle it.
  const strays = firstArguments('cancelTimer', false, code).filter(
    ({ name }) => !writes.some((one) => one.name === name),
  );
  return { writes, reads: [...comparisons(isName, handlers, code), ...strays] };
}

export function storageUses(code: Code): Uses {
  return { writes: firstArguments('put', true, code), reads: firstArguments('get', true, code) };
}

function firstArguments(method: string, needsMatch: boolean, code: Code): Use[] {
  return code.nodes.flatMap((node) => {
    const name = envCall(node, code, method)?.args[0];
    return name === undefined ? [] : usesAt(name, needsMatch, code);
  });
}

/** A computed end of a name is `…`. */
function usesAt(at: ts.Node, needsMatch: boolean, { checker }: Code): Use[] {
  const node = inner(at);
  const start = ts.isTemplateExpression(node) ? node.head : binary(node, '+')?.left;
  if (start && (ts.isTemplateHead(start) || ts.isStringLiteral(start)) && start.text !== '')
    return [{ at, name: `${start.text}…`, needsMatch }];
  return alternatives(checker.getTypeAtLocation(node)).map((type) => ({
    at,
    name: type.isStringLiteral() ? type.value : undefined,
    needsMatch,
  }));
}

function handlersOf(name: string, { nodes }: Code): ts.MethodDeclaration[] {
  return nodes.filter(ts.isMethodDeclaration).filter((method) => text(method.name) === name);
}

/** Whether a node passes an event on to another object's handler. */
function isForwarding(node: ts.Node, handler: ts.MethodDeclaration): boolean {
  return ts.isCallExpression(node) && node.expression.getText().endsWith(`.${text(handler.name)}`);
}

function comparisons(
  isSubject: (node: ts.Node) => boolean,
  handlers: readonly ts.MethodDeclaration[],
  code: Code,
): Use[] {
  const uses = (name: ts.Node, branch: ts.Node | undefined): Use[] => {
    const handler = handlers.find((one) => one === ts.findAncestor(name, ts.isMethodDeclaration));
    const calls = branch === undefined ? [] : descendants(branch).filter(ts.isCallExpression);
    return usesAt(
      name,
      handler !== undefined && calls.length > 0 && !calls.some((one) => isForwarding(one, handler)),
      code,
    );
  };
  return code.nodes.flatMap((node) => {
    if (ts.isCaseClause(node))
      return isSubject(node.parent.parent.expression) ? uses(node.expression, node) : [];
    const test = binary(node, ...EQUALITIES);
    if (test === undefined || isSubject(test.left) === isSubject(test.right)) return [];
    const statement = ts.findAncestor(node, ts.isStatement);
    const branch =
      binary(node, '===', '==') && statement && ts.isIfStatement(statement)
        ? statement.thenStatement
        : undefined;
    return uses(isSubject(test.left) ? test.right : test.left, branch);
  });
}

/** Whether a handler ignores or forwards all names that it doesn't compare with. */
function handlesOnlyNamed(
  handler: ts.MethodDeclaration,
  isSubject: (node: ts.Node) => boolean,
  code: Code,
): boolean {
  const isNamed = (condition: ts.Node): boolean => {
    const test = binary(inner(condition), '===', '==', '&&', '||');
    if (test === undefined) return false;
    const sides = [test.left, test.right];
    return binary(test, '||') ? sides.every(isNamed) : sides.some(binary(test, '&&') ? isNamed : isSubject);
  };
  const isIdle = (node: ts.Node | undefined): boolean => {
    if (node === undefined || ts.isBreakStatement(node) || isForwarding(node, handler)) return true;
    if (ts.isBlock(node) || ts.isDefaultClause(node)) return node.statements.every(isIdle);
    if (ts.isExpressionStatement(node) || ts.isReturnStatement(node)) return isIdle(node.expression);
    if (ts.isVariableStatement(node)) return !descendants(node).some(ts.isCallExpression);
    if (ts.isSwitchStatement(node))
      return isSubject(node.expression) && isIdle(node.caseBlock.clauses.find(ts.isDefaultClause));
    if (!ts.isIfStatement(node)) return false;
    const callsOwnCode = descendants(node.expression).some(
      (one) =>
        ts.isCallExpression(one) &&
        code.own.has((declarationOf(one.expression, code) ?? one).getSourceFile()),
    );
    return (
      (isNamed(node.expression) || (!callsOwnCode && isIdle(node.thenStatement))) &&
      isIdle(node.elseStatement)
    );
  };
  return isIdle(handler.body);
}
