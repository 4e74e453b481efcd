/** Misspelled names that the compiler can't see: message types, timers, storage keys and the fields of a `Message`. */
import { ts } from '#compiler';
import { type Code, type LabOutline, replace, type Slip } from './code.ts';
import { isTypo } from './similar.ts';
import { binary, text } from './syntax.ts';

export function misspelledNames(code: Code, lab: LabOutline): Slip[] {
  const known = namesOfLab(code, lab);
  return [...misspelledStrings(known, code), ...misspelledFields(known, code)];
}

/** The names that the requirements and the given files quote as code. */
function namesOfLab({ given }: Code, { requirements }: LabOutline): string[] {
  const texts = [...requirements, ...[...given].map((tree) => tree.text)];
  const quotes = texts.flatMap((one) => one.match(/`[^`\n]+`|'[\w-]+'/g) ?? []);
  return [...new Set(quotes.flatMap((quote) => quote.match(/\b[a-z][\w-]*/g) ?? []))];
}

function misspelledStrings(known: readonly string[], { nodes }: Code): Slip[] {
  const strings = nodes
    .filter(ts.isStringLiteralLike)
    .filter(
      (one) =>
        /^[a-z_:-]{2,}$/i.test(one.text) && !ts.isLiteralTypeNode(one.parent) && !binary(one.parent, 'in'),
    );
  const usesOf = (name: string): ts.Node[] => strings.filter((one) => one.text === name);
  const hasCapital = (name: string): number => Number(name !== name.toLowerCase());
  // Either spelling can be changed. The rarer one is more likely the typo, and then the one with a capital.
  const names = [...new Set(strings.map((one) => one.text))].sort(
    (a, b) => usesOf(a).length - usesOf(b).length || hasCapital(b) - hasCapital(a),
  );
  return names.flatMap((name, i) => {
    const uses = usesOf(name);
    const asType = uses.find(({ parent }) => ts.isPropertyAssignment(parent) && text(parent.name) === 'type');
    const at = asType ?? uses[0];
    const meant = [...known, ...names.slice(i + 1)].find((one) => isTypo(one, name));
    if (at === undefined || meant === undefined || known.includes(name)) return [];
    // A constant, or a name with several uses, can serve both sides, like 'decided' beside 'decide'.
    const isPaired = uses.length > 1 || ts.isVariableDeclaration(at.parent);
    const replacesLabType = asType !== undefined && !names.includes(meant);
    if (isPaired && !replacesLabType && name.toLowerCase() !== meant.toLowerCase()) return [];
    const message = names.includes(meant)
      ? `'${name}' doesn't match '${meant}' elsewhere in your code. Use the same name.`
      : `The lab calls this '${meant}', not '${name}'.`;
    return [{ at, message, fix: uses.flatMap((use) => replace(use, `'${meant}'`)) }];
  });
}

/** `Message` allows any field, so the type checker accepts a misspelled one. */
function misspelledFields(known: readonly string[], { nodes, checker }: Code): Slip[] {
  const loose = nodes.filter(ts.isPropertyAccessExpression).filter(({ expression, name }) => {
    const type = checker.getTypeAtLocation(expression);
    const isOpen = type.flags & ts.TypeFlags.Any || (type.getProperty('type') && type.getStringIndexType());
    return isOpen && !type.getProperty(name.text);
  });
  const written = nodes.filter(ts.isObjectLiteralExpression).flatMap(({ properties }) => [...properties]);
  const fields = [...written.flatMap(({ name }) => name?.getText() ?? []), ...known];
  return loose.flatMap((at) => {
    const meant = fields.includes(at.name.text) ? undefined : fields.find((one) => isTypo(one, at.name.text));
    if (meant === undefined) return [];
    const message = `The field is not called \`${at.name.text}\`. Write \`${text(at.expression)}.${meant}\`.`;
    return [{ at, message, fix: replace(at.name, meant) }];
  });
}
