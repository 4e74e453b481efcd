import { shorten } from '../source/shorten.ts';
import { findModifier } from '../source/tree.ts';
import { type Ts, ts } from '../source/typescript.ts';

interface MissingModifier {
  readonly at: Ts.Node;
  readonly message: string;
}

/** Finds functions that yield without `*`, or await without `async`. The bundler would point at the use, but the fix is in the head. */
export function findMissingModifiers(tree: Ts.SourceFile, hasPromises: boolean): readonly MissingModifier[] {
  const found = new Map<Ts.Node, string>();
  const visit = (node: Ts.Node, owner?: Ts.SignatureDeclaration): void => {
    if (owner !== undefined) {
      if (ts.isYieldExpression(node) && !('asteriskToken' in owner && owner.asteriskToken))
        found.set(owner, adviseStar(owner));
      else if (hasPromises && awaits(node) && !isAsync(owner) && !found.has(owner))
        found.set(owner, adviseAsync(owner));
    } else if (hasPromises && awaits(node))
      found.set(node, "A file can't `await` while it loads. Move this into an `async` function.");
    ts.forEachChild(node, (child) =>
      visit(child, ts.isFunctionLike(node) && 'body' in node && child === node.body ? node : owner),
    );
  };
  visit(tree);
  return [...found].map(([at, message]) => ({ at, message }));
}

function awaits(node: Ts.Node): boolean {
  return ts.isAwaitExpression(node) || (ts.isForOfStatement(node) && node.awaitModifier !== undefined);
}

function isAsync(owner: Ts.SignatureDeclaration): boolean {
  return findModifier(owner, ts.SyntaxKind.AsyncKeyword) !== undefined;
}

function adviseStar(owner: Ts.SignatureDeclaration): string {
  const isMethod = ts.isMethodDeclaration(owner);
  if (!isMethod && !ts.isFunctionDeclaration(owner) && !ts.isFunctionExpression(owner))
    return "This function can't `yield`. Move the `yield` into the generator itself, for example into a `for` loop.";
  const async = isAsync(owner) || owner.type?.getText().startsWith('Async') ? 'async ' : '';
  const head = `${async}${isMethod ? '*' : 'function* '}${shorten(owner.name?.getText() ?? '')}`;
  return `A function that uses \`yield\` needs a star. Write \`${head}(…)\`.`;
}

function adviseAsync(owner: Ts.SignatureDeclaration): string {
  if (ts.isConstructorDeclaration(owner) || ts.isAccessor(owner))
    return "A constructor, getter or setter can't `await`. Keep the promise in a field, and await it in an `async` method.";
  if (owner.type !== undefined && !/^(Promise|Async)/.test(owner.type.getText()))
    return "This function returns no promise, so it can't `await`. Wait in an `async` function instead.";
  if (ts.isCallExpression(owner.parent) || ts.isNewExpression(owner.parent))
    return "This callback is a function of its own, and isn't `async`. Move the `await` out of it; use `for (const … of …)` instead of `forEach`. If nothing has to wait for the callback, write `async` before it.";
  return 'This function uses `await`. Write `async` before it.';
}
