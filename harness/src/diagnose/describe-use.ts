/** Puts into words when a statement ran, and what its values were. */
import type { AnyNode } from 'acorn';
import { formatValue } from '../checks/format-value.ts';
import { quote } from './expression-changes.ts';
import type { Use } from './flow.ts';
import type { Followed } from './observe.ts';
import { isInside, type Site } from './sites.ts';
import { isTerm } from './vocabulary.ts';

const MAX_VALUES = 2;
const MAX_VALUE_LENGTH = 24;
const MAX_CONDITION_LENGTH = 60;

/** Such as " at 20 ms on node 1". Empty unless the report shows that run. */
export function formatMoment({ step }: Use, { steps, isShown }: Followed): string {
  const found = isShown ? steps[step - 1] : undefined;
  return found === undefined ? '' : ` at ${found.time} ms on node ${found.node}`;
}

/** Such as "`rnd` = 3, `this.rnd` = 4", for the variables and fields that `isWanted` accepts. */
export function formatValues({ values }: Use, isWanted: (site: Site) => boolean): string {
  const named = [...values].flatMap(([site, value]) => {
    const name = isWanted(site) && isTerm(site) && isShown(value) ? quote(site.text, '') : '';
    return name === '' || /^`(undefined|[A-Z_]+)`$/.test(name) ? [] : [`${name} = ${formatValue(value)}`];
  });
  return [...new Set(named)].slice(0, MAX_VALUES).join(', ');
}

/** The part of the test of an `if` that settled it. */
export function decidingPart(guard: Use, node: AnyNode): AnyNode {
  const known = new Map([...guard.values].map(([site, value]) => [site.node, value]));
  if (node.type === 'UnaryExpression' && node.operator === '!') return decidingPart(guard, node.argument);
  // The last operand that was evaluated settles it.
  if (node.type === 'LogicalExpression')
    return decidingPart(guard, known.has(node.right) ? node.right : node.left);
  const isMissing =
    node.type === 'BinaryExpression' &&
    /^[!=]=/.test(node.operator) &&
    [node.left, node.right].every((side) => known.has(side) && known.get(side) === undefined);
  return isMissing ? node.left : node;
}

/** Why the test of an `if` had its outcome, such as "`val` is undefined (`s` = 1)". */
export function formatCondition(guard: Use, test: AnyNode): string {
  const node = decidingPart(guard, test);
  const [site, value] = [...guard.values].find(([one]) => one.node === node) ?? [];
  const name = quote(site?.text ?? '$', '', MAX_CONDITION_LENGTH);
  // A variable says little without the key that was looked up.
  const definition = [...guard.sources].find((one) => site !== undefined && declares(one.site, site.text));
  const values =
    definition === undefined
      ? formatValues(guard, (one) => one !== site && isInside(one.node, node))
      : formatValues(definition, () => true);
  const cause =
    name === '' ? 'of its condition' : `${name} is ${isShown(value) ? formatValue(value) : 'set'}`;
  return values === '' ? cause : `${cause} (${values})`;
}

export function declares({ node }: Site, name: string): boolean {
  return (
    node.type === 'VariableDeclaration' &&
    node.declarations.some(({ id }) => id.type === 'Identifier' && id.name === name)
  );
}

/** Objects may have changed since, and long texts take too much room. */
export function isShown(value: unknown): boolean {
  return Object(value) !== value && String(value).length <= MAX_VALUE_LENGTH;
}
