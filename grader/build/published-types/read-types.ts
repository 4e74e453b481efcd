import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Project, type SourceFile, ts } from 'ts-morph';
import type { Arity, NamedType, Shape, Signature, Slot, Type, TypeGraph } from './graph.ts';

/** The types of all entry points of the harness in a checkout. */
export function publishedTypes(root: string): TypeGraph {
  const { exports } = JSON.parse(readFileSync(join(root, 'harness', 'package.json'), 'utf8'));
  const project = new Project({
    tsConfigFilePath: join(root, 'tsconfig.json'),
    skipAddingFilesFromTsConfig: true,
    skipFileDependencyResolution: true,
  });
  const entries = Object.values<string>(exports).map((path) => join(root, 'harness', path));
  return graphOf(
    project,
    entries.map((path) => project.addSourceFileAtPath(path)),
  );
}

export function graphOf(project: Project, entries: readonly SourceFile[]): TypeGraph {
  const checker = project.getTypeChecker().compilerObject;
  const reader = new ShapeReader(checker);
  const values: Record<string, Type> = {};
  const types: Record<string, NamedType> = {};
  for (const entry of entries) {
    const module = checker.getSymbolAtLocation(entry.compilerNode) as ts.Symbol;
    for (const exported of checker.getExportsOfModule(module)) {
      const key = `${entry.getBaseNameWithoutExtension()} ${exported.name}`;
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const isTypeOnly = exported.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration) === true;
      if (symbol.flags & ts.SymbolFlags.Value && !isTypeOnly)
        values[key] = reader.typeOf(valueTypeOf(checker, symbol));
      if (!(symbol.flags & ts.SymbolFlags.Type)) continue;
      const declarations = (symbol.declarations ?? []) as ts.InterfaceDeclaration[];
      const parameters = declarations.find((one) => one.typeParameters)?.typeParameters;
      types[key] = { type: reader.typeOf(checker.getDeclaredTypeOfSymbol(symbol)), ...arityOf(parameters) };
    }
  }
  return { values, types, shapes: reader.shapes };
}

/** The value of a constant may change, although the compiler takes it for its type. */
function valueTypeOf(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Type {
  const type = checker.getTypeOfSymbol(symbol);
  return type.isLiteral() ? checker.getBaseTypeOfLiteralType(type) : type;
}

function arityOf(parameters: readonly ts.TypeParameterDeclaration[] = []): Arity {
  return {
    minTypeArguments: parameters.filter((one) => one.default === undefined).length,
    maxTypeArguments: parameters.length,
  };
}

/** The compiler names a module by its path, which differs between checkouts. */
const nameOf = ({ flags, name }: ts.Symbol): string => (flags & ts.SymbolFlags.Type ? name : 'module');
const isForeign = (node: ts.Node): boolean => /node_modules/.test(node.getSourceFile().fileName);

const isPrivate = (node: ts.Declaration): boolean =>
  (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) !== 0 ||
  ts.isPrivateIdentifier(ts.getNameOfDeclaration(node) ?? node);

class ShapeReader {
  readonly shapes: Shape[] = [];
  readonly #checker: ts.TypeChecker;
  readonly #indexes = new Map<ts.Type, number>();

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  typeOf(type: ts.Type): Type {
    const declaration = type.symbol?.declarations?.[0];
    if (type.isTypeParameter() && declaration !== undefined) {
      // The type `this` is declared by its class.
      if (!ts.isTypeParameterDeclaration(declaration))
        return this.typeOf(this.#checker.getApparentType(type));
      return `<${(declaration.parent as ts.InterfaceDeclaration).typeParameters?.indexOf(declaration)}>`;
    }
    if (!(type.flags & ts.TypeFlags.StructuredType))
      return this.#checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
    const known = this.#indexes.get(type);
    if (known !== undefined) return known;
    // The index is taken first, because a type can contain itself.
    const index = this.#indexes.size;
    this.#indexes.set(type, index);
    this.shapes[index] = this.#shapeOf(type);
    return index;
  }

  #shapeOf(type: ts.Type): Shape {
    const checker = this.#checker;
    const foreign = (name: string, parts: readonly ts.Type[]): Shape => ({
      kind: 'foreign',
      name,
      typeArguments: parts.map((one) => this.typeOf(one)),
    });
    if (type.isUnion()) return { kind: 'union', members: type.types.map((one) => this.typeOf(one)) };
    if (type.isIntersection() && type.types.some(({ flags }) => !(flags & ts.TypeFlags.Object)))
      return foreign('intersection', type.types);
    // What a schema of zod parses matters, and not how it is built.
    const parsed = type.getProperty('_zod') && type.getProperty('_output');
    if (parsed) return foreign('schema', [checker.getTypeOfSymbol(parsed)]);
    const typeArguments =
      (type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference
        ? checker.getTypeArguments(type as ts.TypeReference)
        : [];
    if (checker.isTupleType(type)) return foreign('tuple', typeArguments);
    const { symbol, aliasSymbol } = type as Partial<ts.Type>;
    const isDeclared =
      ((symbol?.flags ?? 0) & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.Module)) !==
      0;
    if (symbol && isDeclared && symbol.declarations?.every(isForeign))
      return foreign(nameOf(symbol), typeArguments);
    const properties = checker.getPropertiesOfType(type);
    const fields = properties
      .filter(({ name, declarations }) => !name.startsWith('__@') && !declarations?.some(isPrivate))
      .map((one) => this.#slotOf(one, one.name, (one.flags & ts.SymbolFlags.Optional) !== 0));
    const indexes = checker.getIndexInfosOfType(type).map(
      (one): Slot => ({
        name: `[${checker.typeToString(one.keyType)}]`,
        type: this.typeOf(one.type),
        isOptional: true,
      }),
    );
    return {
      kind: 'structure',
      name:
        symbol && isDeclared
          ? nameOf(symbol)
          : aliasSymbol?.declarations?.some(isForeign)
            ? undefined
            : aliasSymbol?.name,
      isNominal: properties.some(({ declarations }) => declarations?.some(isPrivate)),
      fields: fields.concat(indexes),
      calls: type.getCallSignatures().map((one) => this.#signatureOf(one)),
      constructors: type.getConstructSignatures().map((one) => this.#signatureOf(one)),
    };
  }

  #signatureOf(signature: ts.Signature): Signature {
    const parameters = signature.parameters.map((one) => {
      const node = one.valueDeclaration as ts.ParameterDeclaration | undefined;
      const isOptional =
        node !== undefined && (this.#checker.isOptionalParameter(node) || ts.isRestParameter(node));
      return this.#slotOf(one, node === undefined || ts.isIdentifier(node.name) ? one.name : '', isOptional);
    });
    const declared = signature.typeParameters?.map(
      ({ symbol }) => symbol.declarations?.[0] as ts.TypeParameterDeclaration,
    );
    return { parameters, result: this.typeOf(signature.getReturnType()), ...arityOf(declared) };
  }

  #slotOf(symbol: ts.Symbol, name: string, isOptional: boolean): Slot {
    return { name, type: this.typeOf(this.#checker.getTypeOfSymbol(symbol)), isOptional };
  }
}
