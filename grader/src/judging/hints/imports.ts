import { ts } from '#compiler';
import type { Code, Rule } from './code.ts';

/** A value in an `import type`, given one of its uses. */
export const importedAsType: Rule = (token, { checker }) => {
  const specifier = checker.getSymbolAtLocation(token)?.declarations?.find(ts.isImportSpecifier);
  if (specifier === undefined) return undefined;
  const names = specifier.parent.elements.map(({ name, propertyName }) => {
    const symbol = checker.getSymbolAtLocation(name);
    const prefix = symbol === undefined ? '' : prefixOf(symbol, checker);
    return `${prefix}${propertyName ? `${propertyName.text} as ` : ''}${name.text}`;
  });
  return {
    at: specifier,
    message: `With \`type\`, an import can't be used when the code runs. Write \`import { ${names.join(', ')} }\`.`,
  };
};

/** The import that declares `name`, if an imported module or another file of the lab exports it. */
export function findImport(name: ts.Node, { checker, own, given }: Code): string | undefined {
  for (const { moduleSpecifier } of name.getSourceFile().statements.filter(ts.isImportDeclaration)) {
    const module = checker.getSymbolAtLocation(moduleSpecifier);
    const symbol = module && checker.tryGetMemberInModuleExports(name.getText(), module);
    if (symbol)
      return `import { ${prefixOf(symbol, checker)}${symbol.name} } from ${moduleSpecifier.getText()};`;
  }
  for (const file of [...given, ...own.keys()]) {
    const module = checker.getSymbolAtLocation(file);
    const symbol = module && checker.tryGetMemberInModuleExports(name.getText(), module);
    if (symbol === undefined || file === name.getSourceFile()) continue;
    const path = importPath(name.getSourceFile().fileName, file.fileName);
    return `import { ${prefixOf(symbol, checker)}${symbol.name} } from '${path}';`;
  }
  return undefined;
}

/** How the file `from` names the file `to` in an import. */
function importPath(from: string, to: string): string {
  const folders = from.split('/').slice(0, -1);
  const parts = to.split('/');
  const firstOther = folders.findIndex((folder, i) => folder !== parts[i]);
  const shared = firstOther < 0 ? folders.length : firstOther;
  return `${'../'.repeat(folders.length - shared) || './'}${parts.slice(shared).join('/')}`;
}

function prefixOf(symbol: ts.Symbol, checker: ts.TypeChecker): string {
  const { flags } = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  return flags & ts.SymbolFlags.Value ? '' : 'type ';
}
