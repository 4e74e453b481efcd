/** The compiler drops the comments of fields from the types that it infers, such as those of schemas. This puts them back. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ts } from 'ts-morph';

/** `declarations` is the `.d.ts` text of the source file `path`. */
export function withFieldComments(declarations: string, path: string): string {
  if (!declarations.includes('declare const')) return declarations;
  let [result, copiedUpTo] = ['', 0];
  const visit = (node: ts.Node, fields: readonly ts.PropertyAssignment[]): void => {
    let inner = fields;
    if (ts.isPropertySignature(node)) {
      const sources = sourcesOf(node, fields);
      const [comment, ...others] = new Set(sources.map(commentOf));
      if (comment !== undefined && others.length === 0 && commentOf(node) === undefined) {
        result += declarations.slice(copiedUpTo, node.getStart()) + comment;
        // Copies the line break and the indentation once more.
        copiedUpTo = node.getFullStart();
      }
      inner = sources.flatMap(({ initializer }) => fieldsOf(initializer));
    }
    node.forEachChild((child) => visit(child, inner));
  };
  for (const constant of constantsIn(parse(path, declarations)))
    visit(constant, fieldsOfConstant(read(path), constant.name.getText()));
  return result + declarations.slice(copiedUpTo);
}

/** The cases of a union can have fields of the same name. Their other fields tell them apart. */
function sourcesOf(
  field: ts.PropertySignature,
  fields: readonly ts.PropertyAssignment[],
): ts.PropertyAssignment[] {
  const namesOf = (members: readonly ts.NamedDeclaration[]): string =>
    members.map(({ name }) => name?.getText()).join();
  const named = fields.filter(({ name }) => name.getText() === field.name.getText());
  const alike = named.filter(({ parent }) => namesOf(parent.properties) === namesOf(field.parent.members));
  return alike.length > 0 ? alike : named;
}

/** The outermost fields in an expression, and in the constants that it names. */
function fieldsOf(node: ts.Node): ts.PropertyAssignment[] {
  if (ts.isPropertyAssignment(node)) return [node];
  if (ts.isFunctionLike(node) || ts.isTypeReferenceNode(node)) return [];
  if (ts.isIdentifier(node)) return fieldsOfConstant(node.getSourceFile(), node.text);
  if (!ts.isPropertyAccessExpression(node)) return node.getChildren().flatMap(fieldsOf);
  const all = fieldsOf(node.expression);
  const chosen = all.find(({ name }) => name.getText() === node.name.text);
  return chosen === undefined ? all : fieldsOf(chosen.initializer);
}

function fieldsOfConstant(file: ts.SourceFile, name: string): ts.PropertyAssignment[] {
  const value = constantsIn(file).find((one) => one.name.getText() === name)?.initializer;
  if (value !== undefined) return fieldsOf(value);
  return file.statements.filter(ts.isImportDeclaration).flatMap(({ importClause, moduleSpecifier }) => {
    const [from, bindings] = [moduleSpecifier.getText().slice(1, -1), importClause?.namedBindings];
    if (!from.startsWith('.') || bindings === undefined || !ts.isNamedImports(bindings)) return [];
    return bindings.elements
      .filter((one) => one.name.text === name)
      .flatMap((one) =>
        fieldsOfConstant(read(join(dirname(file.fileName), from)), one.propertyName?.text ?? name),
      );
  });
}

function constantsIn(file: ts.SourceFile): ts.VariableDeclaration[] {
  return file.statements
    .filter(ts.isVariableStatement)
    .flatMap(({ declarationList }) => declarationList.declarations);
}

function commentOf(node: ts.Node): string | undefined {
  return /\/\*\*.*\*\//s.exec(node.getFullText().slice(0, node.getLeadingTriviaWidth()))?.[0];
}

const files = new Map<string, ts.SourceFile>();

function read(path: string): ts.SourceFile {
  const file = files.get(path) ?? parse(path, readFileSync(path, 'utf8'));
  files.set(path, file);
  return file;
}

function parse(path: string, text: string): ts.SourceFile {
  return ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
}
