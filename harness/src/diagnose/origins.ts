/** Finds the statement behind a value that is frozen or gone. */
import { formatValue } from '../checks/format-value.ts';
import { formatMoment, isShown } from './describe-use.ts';
import { quote } from './expression-changes.ts';
import type { Use } from './flow.ts';
import type { Followed } from './observe.ts';
import type { Clue } from './records.ts';
import type { Site } from './sites.ts';
import { hasThrown } from './trials.ts';

/** What follows an object that is being changed. */
const CHANGE =
  /^(\.(push|pop|shift|unshift|splice|sort|reverse|fill)\(|(\.[\w$]+|\[.*?\]) *([-+*]?=[^=]|\+\+|--))/;

/** If the run ends with a change to a frozen value: the assignment that kept this value instead of a copy. */
export function frozenOrigin(followed: Followed): Clue | undefined {
  const last = followed.uses.at(-1);
  if (!hasThrown(followed) || last === undefined) return undefined;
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
  const reads = [guard, ...[...guard.sources].filter(({ step }) => step === guard.step)];
  const removal = reads.flatMap(({ missed }) => missed ?? [])[0];
  if (removal?.write === undefined) return undefined;
  const { target, method, value } = removal.write;
  const by = chooser(removal);
  const entry = isShown(value) ? `the key ${formatValue(value)}` : 'the entry';
  const from = method === 'put' ? 'the storage' : quote(target, 'its collection');
  const text = `this ${by === removal ? 'line' : 'call'} removed ${entry} from ${from}${formatMoment(removal, followed)}`;
  return { path: by.site.path, line: by.site.line, evidence: 'removal', text };
}

/** A helper only removes what its caller tells it to. */
function chooser(use: Use): Use {
  const { site, caller } = use;
  const hasParameters = site.fn !== undefined && 'params' in site.fn && site.fn.params.length > 0;
  if (caller === undefined || !hasParameters) return use;
  const call = caller.site.node.type === 'ExpressionStatement' ? caller.site.node.expression : undefined;
  if (call?.type !== 'CallExpression') return use;
  return call.arguments.every(({ type }) => type === 'Identifier') ? chooser(caller) : caller;
}
