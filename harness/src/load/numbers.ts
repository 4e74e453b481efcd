import type { AnyNode } from 'acorn';
import { childrenOf } from './bundle-tree.ts';

/** The integers that a bundle writes down, also as `2 ** 6`. A limit in the code shows its mistakes only in a run that goes beyond it. */
export function numbersIn(tree: AnyNode): readonly number[] {
  const found = new Set<number>();
  const open = [tree];
  for (const node of open) {
    const value = numberOf(node);
    if (Number.isSafeInteger(value)) found.add(value);
    for (const child of childrenOf(node)) open.push(child);
  }
  return [...found].sort((a, b) => a - b);
}

function numberOf(node: AnyNode): number {
  if (node.type === 'Literal' && typeof node.value === 'number') return node.value;
  if (node.type !== 'BinaryExpression' || node.left.type !== 'Literal') return Number.NaN;
  const [a, b] = [numberOf(node.left), numberOf(node.right)];
  if (node.operator === '<<') return a * 2 ** b;
  return node.operator === '**' ? a ** b : node.operator === '*' ? a * b : Number.NaN;
}
