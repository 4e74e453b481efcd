import { loadParser } from '#host/parser';
import { parseBounded } from './bounded-parse.ts';
import type { Ts } from './typescript.ts';

/** Keywords and operators that the parser stores as properties instead of children. */
const ATTRIBUTES = [
  'operator',
  'token',
  'keywordToken',
  'isTypeOnly',
  'phaseModifier',
  'isTypeOf',
  'isExportEquals',
];

/**
 * Whether two TypeScript texts differ only in comments and formatting: spaces, line ends, a byte order mark, quotes, semicolons,
 * trailing commas, redundant parentheses and the spelling of literals. Types are code; `@ts-expect-error` is a comment. A text that can't
 * be parsed equals only itself.
 */
export function isSameCode(first: string, second: string): boolean {
  return normalize(first) === normalize(second) || canonicalCode(first) === canonicalCode(second);
}

/** A text that is equal for all texts with the same code, as `isSameCode` defines it. */
export function canonicalCode(text: string): string {
  const tree = parseBounded(normalize(text));
  return tree === undefined ? JSON.stringify(normalize(text)) : serialize(tree);
}

function normalize(text: string): string {
  return text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
}

/** Not recursive, because a long sum is a deep tree. */
function serialize(tree: Ts.SourceFile): string {
  const parts: unknown[] = [];
  const pending: Ts.Node[] = [tree];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    const groups = childrenOf(node);
    if (!isWrapper(node))
      parts.push(
        labelOf(node),
        groups.map(({ role, nodes }) => [role, nodes.length]),
      );
    for (const { nodes } of groups) for (const child of nodes) pending.push(child);
  }
  return JSON.stringify(parts);
}

interface Children {
  /** The parent's property. Nothing else distinguishes `for (a;;)` from `for (;a;)`. */
  readonly role: string | undefined;
  readonly nodes: readonly Ts.Node[];
}

function childrenOf(node: Ts.Node): Children[] {
  const ts = loadParser();
  const groups: Children[] = [];
  const add = (value: unknown, nodes: readonly Ts.Node[]): void => {
    if (nodes.length > 0)
      groups.push({ role: Object.keys(node).find((key) => Reflect.get(node, key) === value), nodes });
  };
  const isCode = (child: Ts.Node): boolean =>
    !ts.isEmptyStatement(child) && !ts.isSemicolonClassElement(child);
  ts.forEachChild(
    node,
    (child) => add(child, [child]),
    (list) => add(list, list.filter(isCode)),
  );
  return groups;
}

/** Parentheses, or a leading `|` or `&` before a single type. */
function isWrapper(node: Ts.Node): boolean {
  const ts = loadParser();
  if (ts.isUnionTypeNode(node) || ts.isIntersectionTypeNode(node)) return node.types.length === 1;
  return ts.isParenthesizedExpression(node) || ts.isParenthesizedTypeNode(node);
}

function labelOf(node: Ts.Node): unknown {
  const ts = loadParser();
  if (ts.isSourceFile(node)) return node.kind;
  const get = (key: string): unknown => Reflect.get(node, key);
  const isKey = Reflect.get(node.parent, 'name') === node && !ts.isModuleDeclaration(node.parent);
  if (isKey && (ts.isIdentifier(node) || ts.isStringLiteral(node))) return ['name', node.text];
  if (ts.isStringLiteralLike(node) && !ts.isTaggedTemplateExpression(node.parent))
    return ['string', node.text];
  // `OptionalChain` distinguishes `a?.b.c` from `(a?.b).c`.
  const flags = node.flags & (ts.NodeFlags.BlockScoped | ts.NodeFlags.OptionalChain);
  return [node.kind, flags, get('rawText') ?? get('text'), ...ATTRIBUTES.map(get)];
}
