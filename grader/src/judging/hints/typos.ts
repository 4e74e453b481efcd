/** The compiler has the same errors for a typo and for code that only lacks a type. This tells them apart. */
import { ts } from '#compiler';
import { RANKS, rankOf } from '../result/warning-rank.ts';
import type { Code } from './code.ts';
import { binary } from './syntax.ts';
import { alternatives } from './types.ts';

/** The compiler knows no similar field either. */
const NO_SUCH_FIELD = 2339;

/** The rank of the compiler's error `number` at `token`. */
export function rankAt(token: ts.Node | undefined, number: number | undefined, code: Code): number {
  const rank = rankOf({ code: number });
  if (token === undefined || rank !== RANKS.typo) return rank;
  if (ts.findAncestor(token, ts.isPartOfTypeNode)) return RANKS.onlyTypes;
  return number === NO_SUCH_FIELD && mayExist(token, code) ? RANKS.other : rank;
}

/** Whether the code itself creates this field, or the type of its owner is too wide to rule it out. */
function mayExist(field: ts.Node, code: Code): boolean {
  const { parent } = field;
  const isAccess = ts.isPropertyAccessExpression(parent);
  if (isAccess && assignmentsOfReadField(parent, code).length > 0) return true;
  const type = code.checker.getTypeAtLocation(isAccess ? parent.expression : parent.parent);
  // Hints don't load Node's types.
  if (type.flags & ts.TypeFlags.Any) return false;
  return alternatives(type.getNonNullableType()).some(
    (form) =>
      form.getProperty(field.getText()) ||
      form.getStringIndexType() ||
      form.getApparentProperties().length === 0,
  );
}

/** Where the same class assigns a field. It is empty for a field that nothing reads, which is likely misspelled. */
export function assignmentsOfReadField(
  access: ts.PropertyAccessExpression,
  { accesses }: Code,
): readonly ts.BinaryExpression[] {
  const uses = accesses.get(access.name.text) ?? [];
  const assignments = uses.flatMap((use) => {
    const assignment = binary(use.parent, '=');
    return assignment?.left === use ? [assignment] : [];
  });
  if (assignments.length === uses.length) return [];
  const isOwn = access.expression.kind === ts.SyntaxKind.ThisKeyword;
  const classOf = (node: ts.Node): ts.Node | undefined => ts.findAncestor(node, ts.isClassLike);
  return assignments.filter(
    ({ left }) => left.getText() === access.getText() && (!isOwn || classOf(left) === classOf(access)),
  );
}
