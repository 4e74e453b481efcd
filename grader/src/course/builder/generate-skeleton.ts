import { ts } from 'ts-morph';

/** Above a declaration that students get as it is. */
const GIVEN = /^\/\/ GIVEN\s*$/;
const TODO_COMMENT = /^\/\/ TODO:/;
const HARNESS = 'harness/student';
const LINE_WIDTH = 110;

/** A replacement in a text. */
interface Splice {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

type FunctionLike =
  | ts.FunctionDeclaration
  | ts.MethodDeclaration
  | ts.ConstructorDeclaration
  | ts.AccessorDeclaration;

/**
 * Generates starter code from a solution: removes private members and top-level declarations that aren't exported, and
 * replaces function bodies by `throw new NotImplemented(…)`. `// TODO:` comments in bodies stay. A comment `// GIVEN` above a
 * declaration keeps it as it is. `path` is used in errors.
 */
export function generateSkeleton(solution: string, path: string): string {
  const source = parse(solution, path);
  const splices: Splice[] = [];
  let throws = false;
  const visit = (node: ts.Node): void => {
    const mark = givenMark(node, solution);
    if (mark !== undefined) {
      splices.push({ from: mark.pos, to: node.getStart(), text: '' });
      return;
    }
    if (isRemoved(node)) {
      splices.push(removeWithComments(node, solution));
      return;
    }
    if (isFunctionLike(node) && node.body !== undefined) {
      throws = true;
      splices.push(...addAsync(node));
      splices.push({
        from: node.body.getStart(),
        to: node.body.end,
        text: emptyBody(node, node.body, solution),
      });
      return;
    }
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(source, visit);
  const text = tidy(splice(solution, splices));
  return throws ? withImports(text, path) : text;
}

/** Splits a solution into the texts that students don't get, and the rest. */
export function solutionParts(solution: string, path: string): { secret: string[]; open: string } {
  const source = parse(solution, path);
  const secret: string[] = [];
  const splices: Splice[] = [];
  const visit = (node: ts.Node): void => {
    if (givenMark(node, solution) !== undefined) return;
    const part = isRemoved(node) ? node : isFunctionLike(node) ? node.body : undefined;
    if (part === undefined) {
      ts.forEachChild(node, visit);
      return;
    }
    secret.push(...withoutSignatures(part).map((one) => one.getText()));
    splices.push({ from: part.getStart(), to: part.end, text: '' });
  };
  ts.forEachChild(source, visit);
  return { secret, open: splice(solution, splices) };
}

/** The code of a declaration without the signatures of functions, which other functions may share. */
function withoutSignatures(node: ts.Node): readonly ts.Node[] {
  if (ts.isClassLike(node)) return node.members.flatMap(withoutSignatures);
  return [isFunctionLike(node) ? (node.body ?? node) : node];
}

function parse(text: string, path: string): ts.SourceFile {
  return ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true, ts.ScriptKind.TS);
}

function isFunctionLike(node: ts.Node): node is FunctionLike {
  return (
    ts.isFunctionDeclaration(node) ||
    ts.isMethodDeclaration(node) ||
    ts.isConstructorDeclaration(node) ||
    ts.isAccessor(node)
  );
}

/** The mark `// GIVEN` above a declaration. A doc comment may precede it. */
function givenMark(node: ts.Node, text: string): ts.CommentRange | undefined {
  if (!ts.isClassElement(node) && !ts.isStatement(node)) return undefined;
  const last = ts.getLeadingCommentRanges(text, node.getFullStart())?.at(-1);
  const comment = last === undefined ? '' : text.slice(last.pos, last.end);
  return GIVEN.test(comment) ? last : undefined;
}

function isRemoved(node: ts.Node): boolean {
  const has = (kind: ts.SyntaxKind) =>
    ts.canHaveModifiers(node) && ts.getModifiers(node)?.some((modifier) => modifier.kind === kind) === true;
  if (ts.isClassElement(node)) {
    const isPrivate =
      has(ts.SyntaxKind.PrivateKeyword) || (node.name !== undefined && ts.isPrivateIdentifier(node.name));
    return isPrivate && !ts.isConstructorDeclaration(node);
  }
  if (!ts.isSourceFile(node.parent) || !ts.isStatement(node)) return false;
  return (
    !has(ts.SyntaxKind.ExportKeyword) &&
    !ts.isImportDeclaration(node) &&
    !ts.isExportDeclaration(node) &&
    !ts.isExportAssignment(node)
  );
}

/** Removes a node with its comments and line end. */
function removeWithComments(node: ts.Node, text: string): Splice {
  const first = ts.getLeadingCommentRanges(text, node.getFullStart())?.[0]?.pos ?? node.getStart();
  const lineStart = text.lastIndexOf('\n', first - 1) + 1;
  const lineEnd = text.indexOf('\n', node.end);
  return { from: lineStart, to: lineEnd < 0 ? text.length : lineEnd + 1, text: '' };
}

/** Removes a node and its line end. A comment above the first import belongs to the file, so it stays. */
function removeNode(node: ts.Node, text: string): Splice {
  const lineEnd = text.indexOf('\n', node.end);
  return { from: node.getStart(), to: lineEnd < 0 ? text.length : lineEnd + 1, text: '' };
}

/** In a function that returns a promise, students expect that `await` compiles and that `throw` rejects. */
function addAsync(node: FunctionLike): Splice[] {
  const isAsync = (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Async) !== 0;
  const returnsPromise =
    node.type && ts.isTypeReferenceNode(node.type) && node.type.typeName.getText() === 'Promise';
  if (isAsync || !returnsPromise || ts.isAccessor(node)) return [];
  const from = node.modifiers === undefined ? node.getStart() : node.modifiers.end + 1;
  return [{ from, to: from, text: 'async ' }];
}

function emptyBody(node: FunctionLike, body: ts.Block, text: string): string {
  const column = text.lastIndexOf('\n', node.getStart()) + 1;
  const indent = /^\s*/.exec(text.slice(column))?.[0] ?? '';
  const lines = [
    ...todoComments(body, text),
    ...superCall(node),
    `throw new NotImplemented('${nameOf(node)}');`,
  ];
  return `{\n${lines.map((line) => `${indent}  ${line}`).join('\n')}\n${indent}}`;
}

/** The `// TODO:` comments of a body, including their continuation lines. */
function todoComments(body: ts.Block, text: string): string[] {
  const found: string[] = [];
  let isContinued = false;
  for (const raw of text.slice(body.getStart(), body.end).split('\n')) {
    const line = raw.trim();
    isContinued = TODO_COMMENT.test(line) || (isContinued && line.startsWith('//'));
    if (isContinued) found.push(line);
  }
  return found;
}

/** Constructors of derived classes must call `super` before they throw. */
function superCall(node: FunctionLike): string[] {
  if (!ts.isConstructorDeclaration(node)) return [];
  const statement = node.body?.statements.find(
    (candidate) =>
      ts.isExpressionStatement(candidate) &&
      ts.isCallExpression(candidate.expression) &&
      candidate.expression.expression.kind === ts.SyntaxKind.SuperKeyword,
  );
  return statement === undefined ? [] : [statement.getText()];
}

function nameOf(node: FunctionLike): string {
  const own = ts.isConstructorDeclaration(node) ? 'constructor' : (node.name?.getText() ?? 'default');
  const { parent } = node;
  return ts.isClassLike(parent) ? `${parent.name?.text ?? 'class'}.${own}` : own;
}

/** Imports `NotImplemented` and removes unused imports. */
function withImports(text: string, path: string): string {
  const source = parse(text, path);
  const used = new Set<string>();
  const collect = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node)) return;
    if (ts.isIdentifier(node)) used.add(node.text);
    ts.forEachChild(node, collect);
  };
  ts.forEachChild(source, collect);
  const splices: Splice[] = [];
  const imports = source.statements.filter(ts.isImportDeclaration);
  let isAdded = false;
  for (const node of imports) {
    const bindings = node.importClause?.namedBindings;
    if (bindings === undefined || !ts.isNamedImports(bindings)) continue;
    const isTypeOnly = node.importClause?.isTypeOnly === true;
    const kept = bindings.elements
      .filter((element) => used.has(element.name.text))
      .map((element) => (isTypeOnly ? `type ${element.getText()}` : element.getText()));
    const isHarness = ts.isStringLiteral(node.moduleSpecifier) && node.moduleSpecifier.text === HARNESS;
    if (isHarness && !isAdded) {
      isAdded = true;
      const names = [...kept, 'NotImplemented'].sort(byName);
      splices.push({
        from: node.getStart(),
        to: node.end,
        text: `import { ${names.join(', ')} } from '${HARNESS}';`,
      });
    } else if (kept.length === 0) splices.push(removeNode(node, text));
    else if (isTypeOnly || kept.length < bindings.elements.length) {
      // Students add classes and functions to this line, which `import type` would reject.
      const from = node.importClause?.getStart() ?? bindings.getStart();
      splices.push({ from, to: node.end, text: formatImport(kept, node.moduleSpecifier.getText()) });
    }
  }
  if (!isAdded) {
    // The formatter expects it after Node's modules and before relative imports.
    const next = imports.find(({ moduleSpecifier }) => isAfterHarness(moduleSpecifier));
    const last = imports.at(-1);
    const line = `import { NotImplemented } from '${HARNESS}';\n`;
    if (next !== undefined && next !== imports[0]) {
      splices.push({ from: next.getStart(), to: next.getStart(), text: line });
    } else if (next === undefined && last !== undefined) {
      splices.push({ from: last.end + 1, to: last.end + 1, text: line });
    } else {
      const from = endOfHeader(text);
      splices.push({ from, to: from, text: imports.length > 0 ? line : `${line}\n` });
    }
  }
  return splice(text, splices);
}

/** The text after `import`, with the formatter's line breaks. */
function formatImport(names: readonly string[], specifier: string): string {
  const line = `{ ${names.join(', ')} } from ${specifier};`;
  if (`import ${line}`.length <= LINE_WIDTH) return line;
  return `{\n${names.map((name) => `  ${name},\n`).join('')}} from ${specifier};`;
}

/** Returns whether imports of this module follow the one of the harness. */
function isAfterHarness(specifier: ts.Expression): boolean {
  const name = ts.isStringLiteral(specifier) ? specifier.text : '';
  return name.startsWith('.') || (!name.startsWith('node:') && name > HARNESS);
}

/** The end of the file's header comment: the first comment, if an empty line or an import follows. */
function endOfHeader(text: string): number {
  const header = ts.getLeadingCommentRanges(text, 0)?.[0];
  const gap = header === undefined ? null : /^\n\n|^\n(?=import )/.exec(text.slice(header.end));
  return header === undefined || gap === null ? 0 : header.end + gap[0].length;
}

/** Removes empty lines like the formatter does. */
function tidy(text: string): string {
  return text
    .replace(/\{\n\n+/g, '{\n')
    .replace(/\n\n+(\s*\})/g, '\n$1')
    .replace(/\n{3,}/g, '\n\n')
    .replace(/\n+$/, '\n');
}

/** The formatter's order of imported names, which ignores `type`. */
function byName(a: string, b: string): number {
  const bare = (name: string) => name.replace(/^type /, '');
  return bare(a).localeCompare(bare(b), 'en');
}

function splice(text: string, splices: readonly Splice[]): string {
  return [...splices]
    .sort((a, b) => b.from - a.from)
    .reduce((result, { from, to, text: added }) => result.slice(0, from) + added + result.slice(to), text);
}
