import { type AnyNode, type Expression, parseExpressionAt } from 'acorn';

/** Parses a bundle. Throws acorn's `SyntaxError` for mistakes that esbuild accepts, such as an invalid regular expression. */
export function parseBundle(code: string): Expression {
  return parseExpressionAt(code, 0, { ecmaVersion: 'latest' });
}

export function childrenOf(node: AnyNode): readonly AnyNode[] {
  const children: AnyNode[] = [];
  for (const value of Object.values(node)) {
    if (typeof value?.type === 'string') children.push(value);
    else if (Array.isArray(value)) for (const child of value) if (child !== null) children.push(child);
  }
  return children;
}
