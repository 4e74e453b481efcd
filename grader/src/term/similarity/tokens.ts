import { createRequire } from 'node:module';
import type { ts as Ts } from 'ts-morph';
import type { Tokens } from './token-records.ts';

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

/** Formatters add or remove these. */
const OPTIONAL: ReadonlySet<Ts.SyntaxKind> = new Set([
  ts.SyntaxKind.SemicolonToken,
  ts.SyntaxKind.CommaToken,
  ts.SyntaxKind.EndOfFileToken,
]);

/**
 * Splits a text into the leaves of its syntax tree, without comments, semicolons and commas. Omits imports,
 * types and fields, which are similar in all submissions. A scanner would not be enough: only a parser can
 * tell a regular expression from a division. Returns undefined if the text is nested too deeply.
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
  const ends: number[] = [];
  const walk = (node: Ts.Node): void => {
    if (isDeclarationOnly(node)) return;
    const children = node.getChildren(tree);
    if (children.length > 0) {
      for (const child of children) walk(child);
      return;
    }
    const start = node.getStart(tree);
    // A missing token in invalid code, or an empty list.
    if (start >= node.end || OPTIONAL.has(node.kind)) return;
    kinds.push(KINDS.get(node.kind) ?? String(node.kind));
    starts.push(start);
    ends.push(node.end);
  };
  walk(tree);
  return { kinds, starts, ends };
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
