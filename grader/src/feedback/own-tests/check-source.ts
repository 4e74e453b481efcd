import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { ts } from 'ts-morph';
import { listFiles } from '../../files/list.ts';

/** The code of one check, without the rest of its file. */
interface CheckSource {
  /** The imports and declarations that it needs, for a file in the student's folder. */
  readonly imports: readonly string[];
  readonly declarations: readonly string[];
  /** The type of the submission, such as `Lab4`. */
  readonly type: string;
  readonly body: string;
  /** The names of a property's values. */
  readonly parameters: readonly string[];
}

/** Finds `check('id', { … }, body)` among the top-level statements of a lab's public check files. */
export function findCheckSource(labFolder: string, id: string): CheckSource | undefined {
  const folder = `labs/${labFolder}/checks`;
  for (const name of listFiles(join(courseRoot(), folder)).filter((one) => one.endsWith('.check.ts'))) {
    const text = readFileSync(join(courseRoot(), folder, name), 'utf8');
    if (!text.includes(id)) continue;
    const file = ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);
    for (const call of file.statements.flatMap((statement) => callIn(statement) ?? [])) {
      const body = call.arguments.at(-1);
      if (idOf(call) === id && body !== undefined) return extract(call, body, folder);
    }
  }
  return undefined;
}

function callIn(statement: ts.Statement): ts.CallExpression | undefined {
  return ts.isExpressionStatement(statement) && ts.isCallExpression(statement.expression)
    ? statement.expression
    : undefined;
}

function idOf({ arguments: [first] }: ts.CallExpression): string | undefined {
  return first !== undefined && ts.isStringLiteralLike(first) ? first.text : undefined;
}

function extract(call: ts.CallExpression, body: ts.Expression, folder: string): CheckSource {
  const { statements } = call.getSourceFile();
  const declarer = statements.find((one) => declaredBy(one).includes(call.expression.getText()));
  const type = (call.typeArguments ??
    (declarer && nodesIn(declarer).find(ts.isCallExpression))?.typeArguments)?.[0];
  const used = new Set([...namesIn(body), ...(type === undefined ? [] : namesIn(type))]);
  const needed = new Set<ts.Statement>();
  // The loop also visits the names that it adds.
  for (const name of used) {
    for (const statement of statements.filter((one) => declaredBy(one).includes(name))) {
      needed.add(statement);
      for (const other of namesIn(statement)) used.add(other);
    }
  }
  const run = ts.isCallExpression(body) ? body.arguments.find(ts.isArrowFunction) : undefined;
  return {
    imports: statements.filter(ts.isImportDeclaration).flatMap((one) => importOf(one, used, folder) ?? []),
    declarations: statements.filter((one) => needed.has(one)).map((one) => one.getFullText().trim()),
    type: type?.getText() ?? 'unknown',
    body: body.getText(),
    parameters: run?.parameters.slice(1).map(({ name }) => name.getText()) ?? [],
  };
}

/** A call such as `hardenClass(Name)` belongs to the declaration of its argument. */
function declaredBy(statement: ts.Statement): readonly string[] {
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(({ name }) => namesIn(name));
  const call = callIn(statement);
  if (call !== undefined) return idOf(call) === undefined ? call.arguments.flatMap(namesIn) : [];
  const name = ts.forEachChild(statement, (child) => (ts.isIdentifier(child) ? child.text : undefined));
  return name === undefined ? [] : [name];
}

function nodesIn(node: ts.Node): readonly ts.Node[] {
  const nodes = [node];
  for (const one of nodes) ts.forEachChild(one, (child) => void nodes.push(child));
  return nodes;
}

function namesIn(node: ts.Node): readonly string[] {
  const isField = (name: ts.Identifier): boolean =>
    (ts.isPropertyAccessExpression(name.parent) || ts.isPropertyAssignment(name.parent)) &&
    name.parent.name === name;
  return nodesIn(node).flatMap((one) => (ts.isIdentifier(one) && !isField(one) ? one.text : []));
}

function importOf(
  { importClause, moduleSpecifier }: ts.ImportDeclaration,
  used: ReadonlySet<string>,
  folder: string,
): string | undefined {
  const name = moduleSpecifier.getText().slice(1, -1);
  const from = name.startsWith('.') ? posix.join('../..', folder, name) : name;
  if (importClause === undefined) return `import '${from}';`;
  const { namedBindings, isTypeOnly } = importClause;
  if (importClause.name !== undefined || namedBindings === undefined || !ts.isNamedImports(namedBindings))
    return `import ${importClause.getText()} from '${from}';`;
  const names = namedBindings.elements.filter((one) => used.has(one.name.text)).map((one) => one.getText());
  return names.length === 0
    ? undefined
    : `import ${isTypeOnly ? 'type ' : ''}{ ${names.join(', ')} } from '${from}';`;
}
