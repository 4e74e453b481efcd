import { type AnyNode, type Expression, parseExpressionAt } from 'acorn';

/** Parses a bundle. Throws acorn's `SyntaxError` for mistakes that esbuild accepts, such as an invalid regular expression. */
export function parseBundle(code: string): Expression {
  // Node 20 lacks the regular expressions of later versions, such as `(?i:a)`.
  return parseExpressionAt(code, 0, { ecmaVersion: 2024 });
}

export function childrenOf(node: AnyNode): readonly AnyNode[] {
  const children: AnyNode[] = [];
  for (const value of Object.values(node)) {
    if (typeof value?.type === 'string') children.push(value);
    else if (Array.isArray(value)) for (const child of value) if (child !== null) children.push(child);
  }
  return children;
}
