/** A forgotten statement often helps anywhere in its block. This finds the place where the student would write it. */
import type { Change } from './change.ts';
import { type Sites, statementsOf } from './sites.ts';

const MAX_PLACES = 12;

/** The same addition at all places of its block, the most natural first: behind related statements, and then in the middle. */
export function placesFor(change: Change, sites: Sites): readonly Change[] {
  const { site, code, where, how } = change;
  if (where === 'instead' || site.isEntry || /^(if\(|(break|return)\b)/.test(code)) return [change];
  const block = statementsOf(site.parent).flatMap((node) => sites.at(node) ?? []);
  const statements = block.filter(({ isEntry }) => !isEntry);
  const names = new Set(code.match(/[\w$]+/g)?.filter((name) => name !== 'this' && name !== 'env'));
  const middle = (statements.length - 1) / 2;
  const places = statements.map((one, i) => {
    const shared = new Set(one.text.match(/[\w$]+/g)?.filter((name) => names.has(name))).size;
    const isSimple = one.node.type === 'ExpressionStatement' || one.node.type === 'VariableDeclaration';
    const side =
      isSimple || (one.node.type === 'IfStatement' && i === statements.length - 1) ? 'after' : 'before';
    return {
      change: { ...change, site: one, where: side, how: how.replace(/\w+ this$/, `${side} this`) } as const,
      rank: Math.abs(i - middle) - (isSimple ? shared * statements.length : 0),
    };
  });
  const ranked = places.sort((a, b) => a.rank - b.rank).slice(0, MAX_PLACES);
  return [...ranked.map((one) => one.change), change];
}

/** The line of a change. That of an addition behind a long statement is the statement's last one. */
export function lineOf({ site, where }: Change, sites: Sites): number {
  if (where !== 'after') return site.line;
  const inside = sites.all.filter(({ node }) => site.node.start <= node.start && node.end <= site.node.end);
  return Math.max(...inside.map(({ line }) => line));
}
