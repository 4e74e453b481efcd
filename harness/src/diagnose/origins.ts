/** Finds the statement behind a value that is frozen or gone. */
import type { AnyNode } from 'acorn';
import { formatValue } from '../checks/format-value.ts';
import { decidingPart, declares, formatMoment, isShown } from './describe-use.ts';
import { quote } from './expression-changes.ts';
import type { Use } from './flow.ts';
import type { Followed } from './observe.ts';
import type { Clue } from './records.ts';
import { isInside, parametersOf, type Site, variablesIn } from './sites.ts';
import { hasThrown } from './trials.ts';

/** What follows an object that is being changed. */
const CHANGE =
  /^(\.(push|pop|shift|unshift|splice|sort|reverse|fill)\(|(\.[\w$]+|\[.*?\]) *([-+*]?=[^=]|\+\+|--))/;

/** If the run ends with a change to a frozen value: the assignment that kept this value instead of a copy. */
export function frozenOrigin(followed: Followed): Clue | undefined {
  const last = followed.uses.at(-1);
  if (!hasThrown(followed) || last === undefined) return undefined;
  // It threw before the change, at a property of `undefined`.
  if (
    followed.last?.site.parent.type === 'MemberExpression' &&
    last.values.get(followed.last.site) === undefined
  )
    return undefined;
  const isChanged = ({ node }: Site): boolean =>
    CHANGE.test(last.site.text.slice(node.end - last.site.node.start));
  const frozen = [...last.values].findLast(
    ([site, value]) => Object(value) === value && Object.isFrozen(value) && isChanged(site),
  )?.[1];
  if (frozen === undefined) return undefined;
  // Each use on the way back has read the value from the next one.
  const chain = new Set([last]);
  for (const { sources } of chain)
    for (const source of sources) if (source.write?.value === frozen) chain.add(source);
  const kept = [...chain].findLast(({ write }) => write?.value === frozen && write.method === undefined);
  if (kept?.write === undefined) return undefined;
  const { path, line } = kept.write.site;
  const name = quote(kept.write.target, 'a field');
  const text = `this line set ${name} to the frozen value${formatMoment(kept, followed)}`;
  return { path, line, evidence: 'frozen', text };
}

/** If a condition looked for an entry that was there before: the statement that removed it, or the call that chose the entry. */
export function removalOrigin(guard: Use, followed: Followed): Clue | undefined {
  const { node } = guard.site;
  const cause = node.type === 'IfStatement' ? decidingPart(guard, node.test) : node;
  const names = variablesIn(cause);
  const definitions = [...guard.sources].filter(
    ({ step, site }) =>
      step === guard.step &&
      (site.node.type === 'ReturnStatement' || names.some((name) => declares(site, name))),
  );
  const hasCall = [...guard.values.keys()].some(
    (one) => one.node.type === 'CallExpression' && isInside(one.node, cause),
  );
  const reads = [
    ...(hasCall ? [guard] : []),
    ...definitions.filter(({ site }) => hasCall || site.node.type !== 'ReturnStatement'),
  ];
  const removal = reads.flatMap(({ missed }) => missed ?? [])[0];
  if (removal?.write === undefined) return undefined;
  const { target, method, value } = removal.write;
  const { node: call } = removal.write.site;
  const by = callerThatChose(removal, call.type === 'CallExpression' ? call.arguments.slice(0, 1) : []);
  const entry = isShown(value) ? `the key ${formatValue(value)}` : 'the entry';
  const from = method === 'put' ? 'the storage' : quote(target, 'its collection');
  const text = `this ${by === removal ? 'line' : 'call'} removed ${entry} from ${from}${formatMoment(removal, followed)}`;
  return { path: by.site.path, line: by.site.line, evidence: 'removal', text };
}

/** A helper only looks up or removes the key that its caller gives it. */
export function callerThatChose(use: Use, keys: readonly AnyNode[]): Use {
  const { site, caller, values } = use;
  const isPassedOn = [...values].some(
    ([one, value]) =>
      Object(value) !== value &&
      parametersOf(site).includes(one.text) &&
      keys.some((key) => isInside(one.node, key)),
  );
  if (caller === undefined || !isPassedOn) return use;
  const passed = [...caller.values.keys()]
    .filter(
      ({ node, parent }) => parent.type === 'CallExpression' && parent.arguments.some((one) => one === node),
    )
    .map(({ node }) => node);
  // A statement that computes the key has chosen it, unless it only returns the result.
  const isPlain =
    caller.site.node.type === 'ReturnStatement' || passed.every(({ type }) => type === 'Identifier');
  return isPlain && caller.site.node.type === site.node.type ? callerThatChose(caller, passed) : caller;
}
