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
  const kinds: string[] = [];
  const starts: number[] = [];
  let isInFunction = false;
  const add = (kind: string, node: Ts.Node): void => {
    kinds.push(kind);
    starts.push(node.getStart(tree));
  };
  /** Returns the kinds of one side of a comparison, which `addComparison` puts in order. */
  const sideOf = (node: Ts.Node): string[] => {
    const from = kinds.length;
    walk(node);
    return kinds.splice(from);
  };
  const addComparison = (operator: string, at: Ts.Node, ...sides: string[][]): void => {
    for (const side of sides.sort((a, b) => (a.join() < b.join() ? -1 : 1)))
      for (const kind of side) kinds.push(kind);
    add(operator, at);
  };
  const addClause = (clause: Ts.CaseOrDefaultClause, { expression }: Ts.SwitchStatement): void => {
    if (ts.isCaseClause(clause)) {
      const subject = sideOf(expression);
      // The subject is repeated at each case.
      starts.fill(clause.getStart(tree), starts.length - subject.length);
      addComparison('==', clause, subject, sideOf(clause.expression));
    }
    clause.statements.forEach(walk);
  };
  const addWithEdges = (node: Ts.Node): void => {
    add(EDGE, node);
    ts.forEachChild(node, walk);
    add(EDGE, node.getLastToken(tree) ?? node);
  };
  const walk = (node: Ts.Node): void => {
    if (isDeclarationOnly(node) || ts.isTypeNode(node) || ts.isModifier(node)) return;
    const operator = ts.isBinaryExpression(node) && COMPARISONS.get(node.operatorToken.kind);
    if (operator && ts.isBinaryExpression(node)) {
      addComparison(operator, node, sideOf(node.left), sideOf(node.right));
    } else if (ts.isSwitchStatement(node)) {
      for (const clause of node.caseBlock.clauses) addClause(clause, node);
    } else if (TRANSPARENT.has(node.kind) || isNegation(node)) {
      ts.forEachChild(node, walk);
    } else if (ts.isClassLike(node)) {
      addWithEdges(node);
    } else if (ts.isFunctionLike(node) && !isInFunction) {
      isInFunction = true;
      addWithEdges(node);
      isInFunction = false;
    } else {
      add(KINDS.get(node.kind) ?? String(node.kind), node);
      ts.forEachChild(node, walk);
    }
  };
  walk(tree);
  // Places only serve to show the lines, and must be in order.
  starts.sort((a, b) => a - b);
  return { kinds, starts };
}

function isNegation(node: Ts.Node): boolean {
  return ts.isPrefixUnaryExpression(node) && node.operator === Kind.ExclamationToken;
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
  return ts.createSourceFile('submission.ts', text, options, false, ts.ScriptKind.TS);
}
