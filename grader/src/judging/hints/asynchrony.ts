/** Slips with promises and events. */
import { ts } from '#compiler';
import { type Code, descendants, replace, type SlipRule } from './code.ts';
import { contains, inner, loopFor, methodCall, startsWith, text } from './syntax.ts';
import { alternatives, declarationOf, isPromise, mayBe } from './types.ts';

function isAsync(node: ts.Node | undefined): boolean {
  return ts.isFunctionLike(node) && (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Async) !== 0;
}

function givesPromise(node: ts.Node, { checker }: Code): boolean {
  if (alternatives(checker.getTypeAtLocation(node)).some(isPromise)) return true;
  // Hints don't load Node's types.
  const callee = ts.isCallExpression(node) ? checker.getSymbolAtLocation(node.expression) : undefined;
  const source = ts.findAncestor(callee?.declarations?.[0], ts.isImportDeclaration);
  return /^.(node:)?(events|timers\/promises).$/.test(source?.moduleSpecifier.getText() ?? '');
}

const notAwaited: SlipRule = (node, code) => {
  const value = ts.isExpressionStatement(node) || ts.isReturnStatement(node) ? node.expression : undefined;
  if (value === undefined || ts.isBinaryExpression(value)) return undefined;
  if (!isAsync(ts.findAncestor(node, ts.isFunctionLike)) || !givesPromise(value, code)) return undefined;
  const fix = replace(value, `await (${value.getText()})`);
  const problem = `Nothing awaits the promise \`${text(value)}\``;
  if (ts.isExpressionStatement(node))
    return { message: `${problem}, so the code goes on at once. Put \`await\` before it.`, fix };
  const around = ts.findAncestor(node, (one) => ts.isTryStatement(one) || ts.isFunctionLike(one));
  if (!around || !ts.isTryStatement(around) || !contains(around.tryBlock, node)) return undefined;
  const effect = around.catchClause ? '`catch` misses its error' : '`finally` runs too early';
  return { message: `${problem} inside \`try\`, so ${effect}. Write \`return await\`.`, fix };
};

const asyncForEach: SlipRule = (node) => {
  const loop = isAsync(methodCall(node, 'forEach')?.args[0]) ? loopFor(node) : undefined;
  if (loop === undefined) return undefined;
  return {
    message: "`forEach` doesn't await the promises of an `async` function. Use `for (const … of …)`.",
    fix: replace(node, loop),
  };
};

const awaitedAgain: SlipRule = (node, code) => {
  if (!ts.isAwaitExpression(node)) return undefined;
  const loop = ts.findAncestor(node, (one) => ts.isIterationStatement(one, false));
  const source = loop && declarationOf(node.expression, code);
  if (!source || !ts.isVariableDeclaration(source) || contains(loop, source)) return undefined;
  const call = source.initializer;
  if (call === undefined || !ts.isCallExpression(call)) return undefined;
  return {
    at: source,
    message: `\`${text(call)}\` is called before the loop, and awaiting its promise again doesn't repeat it. Call it in the loop.`,
    fix: [...replace(call, 'undefined'), ...replace(node.expression, call.getText())],
  };
};

const returnInExecutor: SlipRule = (node, code) => {
  const value = ts.isReturnStatement(node) ? node.expression : undefined;
  const executor = value && ts.findAncestor(node, ts.isFunctionLike);
  if (!executor || !ts.isNewExpression(executor.parent) || text(executor.parent.expression) !== 'Promise')
    return undefined;
  if (mayBe(value, ts.TypeFlags.Void | ts.TypeFlags.Any, code) || text(value) === 'undefined')
    return undefined;
  const resolve = executor.parameters[0]?.name.getText() ?? 'resolve';
  // As in `return queue.push(resolve)`.
  if (descendants(value).some((one) => one.getText() === resolve)) return undefined;
  return {
    message: `\`new Promise\` ignores what its function returns. Write \`return ${resolve}(${text(value)})\`.`,
    fix: replace(value, `${resolve}(${value.getText()})`),
    causes: (error) => startsWith(executor, error),
  };
};

/** The event's name and the listener, if `node` adds one for `event`. */
function listenerFor(event: string, node: ts.Node): { name: ts.Node; listener: ts.Node } | undefined {
  const [name, listener] = methodCall(node, 'on', 'once', 'addListener')?.args ?? [];
  return name && listener && ts.isStringLiteralLike(name) && name.text === event
    ? { name, listener }
    : undefined;
}

const endOfSocket: SlipRule = (node) => {
  const [onEnd, onError] = [listenerFor('end', node), listenerFor('error', node)];
  if (onEnd !== undefined)
    return {
      message: "A connection that fails emits 'close', but not 'end'. Listen for 'close'.",
      fix: replace(onEnd.name, "'close'"),
    };
  if (onError === undefined) return undefined;
  const calleesOf = (listener: ts.Node): string[] =>
    ts.isFunctionLike(inner(listener))
      ? descendants(listener).flatMap((one) => (ts.isCallExpression(one) ? one.expression.getText() : []))
      : [listener.getText()];
  const calledOnClose = descendants(ts.findAncestor(node, ts.isFunctionLike) ?? node)
    .flatMap((one) => listenerFor('close', one)?.listener ?? [])
    .flatMap(calleesOf);
  if (!calleesOf(onError.listener).some((one) => calledOnClose.includes(one))) return undefined;
  return {
    message: "A socket emits 'close' after 'error', so both listeners run. Leave the one for 'error' empty.",
    fix: replace(onError.listener, '() => {}'),
  };
};

export const ASYNC_RULES: readonly SlipRule[] = [
  notAwaited,
  asyncForEach,
  awaitedAgain,
  returnInExecutor,
  endOfSocket,
];
