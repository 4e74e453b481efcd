/** Chooses the changes to try, and their order. Often only a few hundred fit the budget. */
import type { AnyNode } from 'acorn';
import type { Change } from './change.ts';
import { expressionChanges } from './expression-changes.ts';
import { type Leads, ODDS_OF_LEAD } from './leads.ts';
import { omissions } from './omissions.ts';
import type { Site } from './sites.ts';
import { statementChanges } from './statement-changes.ts';
import type { Vocabulary } from './vocabulary.ts';

const MAX_SITES = 1200;
/** An added statement mostly has the same effect anywhere in its block, so further places are worth less. */
const ODDS_OF_PLACES = [1, 0.3];
const ODDS_OF_FURTHER_PLACE = 0.08;

/** The `count` most likely changes. */
export function likelyChanges(
  weights: ReadonlyMap<Site, number>,
  words: Vocabulary,
  count: number,
  leads: Leads,
): readonly Change[] {
  const placeCounts = new Map<AnyNode, Map<string, number>>();
  const oddsOfPlace = ({ where, site: { parent }, code }: Change): number => {
    if (where === 'instead') return 1;
    const inBlock = placeCounts.get(parent) ?? new Map<string, number>();
    const earlier = inBlock.get(code) ?? 0;
    placeCounts.set(parent, inBlock.set(code, earlier + 1));
    return ODDS_OF_PLACES[earlier] ?? ODDS_OF_FURTHER_PLACE;
  };
  const called = new Set(
    words.sites.all.flatMap(({ node }) =>
      node.type === 'CallExpression' && node.callee.type === 'MemberExpression'
        ? words.sites.textOf(node.callee.property)
        : [],
    ),
  );
  let best: { change: Change; odds: number }[] = [];
  // Large submissions have several 100,000 changes, and keeping them all takes seconds.
  let minOdds = 0;
  const trim = (): void => {
    best = best.sort((a, b) => b.odds - a.odds).slice(0, count);
    minOdds = best[count - 1]?.odds ?? 0;
  };
  for (const [site, weight] of [...weights].sort(([, a], [, b]) => b - a).slice(0, MAX_SITES)) {
    // Both may add the same statement, and the first one gets the best place.
    const groups = site.isStatement
      ? [omissions(site, words), statementChanges(site, words, minOdds / weight / ODDS_OF_LEAD)]
      : [expressionChanges(site, words)];
    for (const group of groups) {
      for (const change of group) {
        const odds =
          change.odds *
          weight *
          oddsOfRole(change, called, words) *
          (leads.supports(change) ? ODDS_OF_LEAD : 1);
        if (odds <= minOdds || !leads.allows(change)) continue;
        best.push({ change, odds: odds * oddsOfPlace(change) });
      }
    }
    if (best.length > 2 * count) trim();
  }
  trim();
  return best.map(({ change, odds }) => ({ ...change, odds }));
}

/** A change that makes a likely bug is not always a likely fix. That depends on what the expression is used for. */
function oddsOfRole(change: Change, called: ReadonlySet<string>, words: Vocabulary): number {
  const { site, where, code, swap } = change;
  const { isStatement, node, parent, text } = site;
  if (isStatement) {
    // The vocabulary misses calls in the head of a loop, and takes such a method for a forgotten one.
    const [, method = ''] = /\.([\w$]+)\([^(]*$/.exec(code) ?? [];
    return where !== 'instead' && called.has(method) && !words.isUsed(method) ? 0.04 : 1;
  }
  // A running maximum is no slip, and as a minimum it only stays where it began.
  if (swap?.[0] === 'max' && isRunningMaximum(site, words)) return 0;
  if (swap?.[0] === 'min' || swap?.[0] === 'max') return 3;
  // This only switches the loop off.
  if (parent.type === 'ForStatement' && swap?.[1] === '===') return 0;
  if (code === `(${text})!==undefined`)
    return node.type === 'Literal' || (parent.type === 'LogicalExpression' && parent.operator === '??')
      ? 0
      : 1;
  if (code !== `(${text})+1` && code !== `(${text})-1`) return 1;
  // Positions in messages are often off by one. In a comparison, another operator does the same.
  if (parent.type === 'Property' && !parent.shorthand && node.type !== 'Literal') return 3;
  return parent.type === 'BinaryExpression' && /^[<>]/.test(parent.operator) ? 0.4 : 1;
}

/** Whether a call such as `Math.max(a, b)` has the place that gets its result among its arguments. */
function isRunningMaximum({ parent, text }: Site, { sites }: Vocabulary): boolean {
  if (parent.type === 'AssignmentExpression') return text.includes(sites.textOf(parent.left));
  const callee = parent.type === 'CallExpression' ? sites.textOf(parent.callee) : '';
  return callee.endsWith('.set') && text.includes(callee.replace(/set$/, 'get('));
}
