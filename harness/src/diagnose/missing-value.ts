/** Follows the `undefined` that made a run throw back to the lookup that gave it. */
import type { AnyNode } from 'acorn';
import { formatValue } from '../checks/format-value.ts';
import { formatMoment, isShown } from './describe-use.ts';
import { quote } from './expression-changes.ts';
import type { Evaluation, Use } from './flow.ts';
import type { Followed } from './observe.ts';
import { callerThatChose, removalOrigin } from './origins.ts';
import type { Clue } from './records.ts';
import { parametersOf, type Site, type Sites } from './sites.ts';
import { hasThrown } from './trials.ts';

const MAX_HOPS = 12;

interface Lookup extends Evaluation {
  readonly collection: AnyNode;
  readonly key: AnyNode;
}

/** If the run ends by reading a property of `undefined`: the lookup that found nothing, or the call that chose its key. */
export function missingOrigin(followed: Followed, sites: Sites): Clue | undefined {
  const { last } = followed;
  if (!hasThrown(followed) || last === undefined || !isMissing(last)) return undefined;
  const { node, parent } = last.site;
  if (parent.type !== 'MemberExpression' || parent.object !== node) return undefined;
  let at: Evaluation | undefined = last;
  for (let hop = 0; at !== undefined && hop < MAX_HOPS; hop++) {
    const earlier = sourceOf(at, followed, sites);
    const lookup = earlier === undefined ? asLookup(at, sites) : undefined;
    if (lookup !== undefined) return clueOf(lookup, followed, sites);
    at = earlier;
  }
  return undefined;
}

function isMissing({ use, site }: Evaluation): boolean {
  return use.values.has(site) && use.values.get(site) === undefined;
}

function missingIn(use: Use, isWanted: (site: Site) => boolean): Evaluation | undefined {
  return [...use.values.keys()]
    .map((site) => ({ use, site }))
    .findLast((one) => isMissing(one) && isWanted(one.site));
}

/** The expression that passed the value on to this one: through a variable, a parameter, a result or a property. */
function sourceOf({ use, site }: Evaluation, { uses }: Followed, sites: Sites): Evaluation | undefined {
  const { node } = site;
  const latest = (among: readonly Use[], isWanted: (one: Site) => boolean): Evaluation | undefined => {
    const found = among.findLast((one) => missingIn(one, isWanted) !== undefined);
    return found && missingIn(found, isWanted);
  };
  if (node.type === 'Identifier') {
    if (parametersOf(site).includes(node.name)) {
      const index =
        site.fn && 'params' in site.fn
          ? site.fn.params.findIndex((one) => sites.textOf(one) === node.name)
          : -1;
      const isPassed = (one: Site): boolean =>
        one.parent.type === 'CallExpression' && one.parent.arguments[index] === one.node;
      return use.caller && missingIn(use.caller, isPassed);
    }
    return latest([...use.sources], (one) => nameGivenTo(one, sites) === node.name);
  }
  if (node.type === 'CallExpression') {
    const results = [...use.sources].filter(({ caller }) => caller === use);
    return latest(results, ({ parent }) => parent.type === 'ReturnStatement');
  }
  if (node.type !== 'MemberExpression' || node.computed) return undefined;
  const name = sites.textOf(node.property);
  const gives = (one: Site): boolean =>
    one.parent.type !== 'VariableDeclarator' && nameGivenTo(one, sites) === name;
  const written = latest([...use.sources], gives);
  if (written !== undefined || node.object.type === 'ThisExpression') return written;
  // Messages are copied, so only its name connects a property with the code that set it.
  return latest(uses.slice(0, uses.indexOf(use)), (one) => one.parent.type === 'Property' && gives(one));
}

/** The variable or property that gets the value of an expression. */
function nameGivenTo({ parent }: Site, sites: Sites): string | undefined {
  if (parent.type === 'VariableDeclarator') return sites.textOf(parent.id);
  if (parent.type === 'Property') return sites.textOf(parent.key);
  return parent.type === 'AssignmentExpression' ? sites.textOf(parent.left).split('.').at(-1) : undefined;
}

function asLookup(at: Evaluation, sites: Sites): Lookup | undefined {
  const { node } = at.site;
  if (node.type === 'MemberExpression' && node.computed)
    return { ...at, collection: node.object, key: node.property };
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;
  const [key] = node.arguments;
  const isKeyed = key !== undefined && /^(get|at)$/.test(sites.textOf(node.callee.property));
  return isKeyed ? { ...at, collection: node.callee.object, key } : undefined;
}

function clueOf({ use, site, collection, key }: Lookup, followed: Followed, sites: Sites): Clue | undefined {
  const keySite = sites.at(key);
  const value = keySite && use.values.get(keySite);
  // The entry exists, and holds `undefined`.
  if (
    [...use.sources].some(
      ({ write }) =>
        write?.method === 'set' && write.value === value && write.target === sites.textOf(collection),
    )
  )
    return undefined;
  const entry = keySite && isShown(value) ? `entry ${formatValue(value)}` : 'such entry';
  const name = quote(sites.textOf(collection), 'the collection');
  const call = use.site.node.type === 'ReturnStatement' ? callerThatChose(use, [key]) : use;
  // Entries of a map are removed on purpose, and the lookup must expect that. Stored ones are there to be read again.
  const removal = use.missed?.write?.method === 'put' ? removalOrigin(use, followed) : undefined;
  if (removal !== undefined) return removal;
  const { path, line } = call === use ? site : call.site;
  const subject = call === use ? 'this line got `undefined`' : 'a call in this line led to `undefined`';
  const text = `${subject}${formatMoment(use, followed)}, because ${name} has no ${entry}`;
  return { path, line, evidence: 'missing', text };
}
