import { join } from 'node:path';
import { ts } from 'ts-morph';
import { expect, it } from 'vitest';

const entries = ['author', 'student'].map((name) => join(import.meta.dirname, '..', 'src', `${name}.ts`));
// Types of packages don't matter here, and this resolution doesn't load them.
const options = { noLib: true, types: [], moduleResolution: ts.ModuleResolutionKind.Bundler };
const host = ts.createCompilerHost(options);
const program = ts.createProgram(entries, options, {
  ...host,
  fileExists: (path) => !path.includes('node_modules') && host.fileExists(path),
});
const checker = program.getTypeChecker();
const resolve = (symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
const NAMED_TYPE = ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias | ts.SymbolFlags.Class;

/** The harness creates the objects of its classes, so their constructors are no part of the API. */
const isInternal = (node) =>
  ts.isBlock(node) ||
  ts.isConstructorDeclaration(node) ||
  (node.name !== undefined && ts.isPrivateIdentifier(node.name)) ||
  (ts.isClassElement(node) &&
    ts.getCombinedModifierFlags(node) & (ts.ModifierFlags.Private | ts.ModifierFlags.Static));

it.each([0, 1])('entry point %i exports every type that its API mentions', (index) => {
  const exported = checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entries[index])))
    .map(resolve);
  const mentioned = new Set(exported);
  const visit = (node) => {
    if (isInternal(node)) return;
    const name =
      node.typeName ?? node.exprName ?? (ts.isExpressionWithTypeArguments(node) && node.expression);
    const symbol = name && checker.getSymbolAtLocation(name);
    if (symbol) mentioned.add(resolve(symbol));
    ts.forEachChild(node, visit);
  };
  for (const symbol of mentioned) symbol.declarations?.forEach(visit);
  const missing = [...mentioned]
    .filter((symbol) => symbol.flags & NAMED_TYPE && symbol.declarations && !exported.includes(symbol))
    .map(
      (symbol) => `${symbol.declarations[0].getSourceFile().fileName.split('/src/').at(-1)} ${symbol.name}`,
    );
  expect(missing.sort()).toEqual([]);
});
