import { createRequire } from 'node:module';
import type { ts as Ts } from 'ts-morph';
import { EDGE, type Tokens } from './token-records.ts';

/** TypeScript's parser takes 0.3 s to load, so only comparisons load it. */
const { ts }: typeof import('ts-morph') = createRequire(import.meta.url)('ts-morph');

/** Names and literals only count by their kind, so renaming has no effect. */
const KINDS: ReadonlyMap<Ts.SyntaxKind, string> = new Map([
  [ts.SyntaxKind.Identifier, 'name'],
  [ts.SyntaxKind.PrivateIdentifier, 'name'],
  [ts.SyntaxKind.StringLiteral, 'text'],
  [ts.SyntaxKind.NoSubstitutionTemplateLiteral, 'text'],
  [ts.SyntaxKind.NumericLiteral, 'number'],
]);

const { SyntaxKind: Kind } = ts;
/** These can be added or exchanged without changing what the code does. Only their parts count. */
const TRANSPARENT: ReadonlySet<Ts.SyntaxKind> = new Set([
  ...[
    Kind.SourceFile,
    Kind.EndOfFileToken,
    Kind.Block,
    Kind.ExpressionStatement,
    Kind.ParenthesizedExpression,
    Kind.EmptyStatement,
  ],
  ...[
    Kind.IfStatement,
    Kind.CaseBlock,
    Kind.DefaultClause,
    Kind.BreakStatement,
    Kind.ContinueStatement,
    Kind.ReturnStatement,
  ],
  ...[
    Kind.AsExpression,
    Kind.SatisfiesExpression,
    Kind.NonNullExpression,
    Kind.VariableStatement,
    Kind.VariableDeclarationList,
  ],
]);
/** Negating a condition or swapping its sides keeps these. */
const COMPARISONS: ReadonlyMap<Ts.SyntaxKind, string> = new Map([
  ...[
    Kind.EqualsEqualsToken,
    Kind.EqualsEqualsEqualsToken,
    Kind.ExclamationEqualsToken,
    Kind.ExclamationEqualsEqualsToken,
  ].map((kind) => [kind, '=='] as const),
  ...[Kind.LessThanToken, Kind.LessThanEqualsToken, Kind.GreaterThanToken, Kind.GreaterThanEqualsToken].map(
    (kind) => [kind, '<'] as const,
  ),
]);

/**
 * Lists the nodes of a text's syntax tree in a form that mechanical edits don't change: braces, `if` for `switch`, negated conditions and
 * swapped sides. Omits imports, types and fields, which are similar in all submissions. Returns undefined if the text is nested too deeply.
 */
export function tokensOf(text: string): Tokens | undefined {
  try {
    return leavesOf(text);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    // The parser keeps the text that it failed to parse in memory until the next call.
    parse('');
    return undefined;
  }
}

function leavesOf(text: string): Tokens {
  const tree = parse(text);
  const starts: number[] = [];
  const token = (kind: string, node: Ts.Node): string => {
    starts.push(node.getStart(tree));
    return kind;
  };
  const compared = (operator: string, at: Ts.Node, ...sides: string[][]): string[] => [
    ...sides.sort((a, b) => (a.join() < b.join() ? -1 : 1)).flat(),
    token(operator, at),
  ];
  const walk = (node: Ts.Node): string[] => {
    if (isDeclarationOnly(node) || ts.isTypeNode(node) || ts.isModifier(node)) return [];
    const operator = ts.isBinaryExpression(node) && COMPARISONS.get(node.operatorToken.kind);
    if (operator && ts.isBinaryExpression(node))
      return compared(operator, node, walk(node.left), walk(node.right));
    if (ts.isPrefixUnaryExpression(node) && node.operator === Kind.ExclamationToken)
      return walk(node.operand);
    if (ts.isSwitchStatement(node))
      return node.caseBlock.clauses.flatMap((clause) => {
        const subject = ts.isCaseClause(clause) ? walk(node.expression) : [];
        // The subject is repeated at each case.
        starts.fill(clause.getStart(tree), starts.length - subject.length);
        const test = ts.isCaseClause(clause) ? compared('==', clause, subject, walk(clause.expression)) : [];
        return [...test, ...clause.statements.flatMap(walk)];
      });
    const parts: string[][] = [];
    ts.forEachChild(node, (child) => void parts.push(walk(child)));
    if (TRANSPARENT.has(node.kind)) return parts.flat();
    const isFunction =
      ts.isFunctionLike(node) && ts.findAncestor(node.parent, ts.isFunctionLike) === undefined;
    if (isFunction || ts.isClassLike(node))
      return [token(EDGE, node), ...parts.flat(), token(EDGE, node.getLastToken(tree) ?? node)];
    return [token(KINDS.get(node.kind) ?? String(node.kind), node), ...parts.flat()];
  };
  const kinds = walk(tree);
  // Places only serve to show the lines, and must be in order.
  starts.sort((a, b) => a - b);
  return { kinds, starts, ends: starts.map((start) => start + 1) };
}

/** Returns whether a node only declares something: an import, a type, or a field without a function. */
function isDeclarationOnly(node: Ts.Node): boolean {
  if (ts.isPropertyDeclaration(node)) return node.initializer === undefined || !hasFunction(node.initializer);
  return ts.isImportDeclaration(node) || ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);
}

function hasFunction(node: Ts.Node): boolean {
  return (
    ts.isFunctionLike(node) || ts.forEachChild(node, (child) => hasFunction(child) || undefined) === true
  );
}

function parse(text: string): Ts.SourceFile {
  const options = {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  };
  return ts.createSourceFile('submission.ts', text, options, true, ts.ScriptKind.TS);
}
