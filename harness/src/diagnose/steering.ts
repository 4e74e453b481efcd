/** Some changes make a run pass without fixing anything: they switch code off, or shift what happens when. */
import type { Change } from './change.ts';
import type { Site, Sites } from './sites.ts';

const COMPARISON = /^([<>]=?|[!=]==?)$/;

/** Whether a change forces a condition, loosens or tightens a condition or a bound, or alters the delay of a timer. */
export function isSteering({ site, where, code, swap }: Change, sites: Sites): boolean {
  if (where !== 'instead') return code.startsWith('if(');
  const { node, parent, text } = site;
  // Another text corrects a misspelled name.
  if (node.type === 'Literal' && typeof node.value === 'string') return false;
  const isComparison = [node, parent].some(
    (one) => one.type === 'BinaryExpression' && COMPARISON.test(one.operator),
  );
  const isBound = swap?.[0] === 'min' || swap?.[0] === 'max';
  return isComparison || isBound || isForced(code, text) || isInDelay(site, sites);
}

function isInDelay({ node, parent }: Site, sites: Sites): boolean {
  if (parent.type === 'CallExpression' && /\bsetTimer$/.test(sites.textOf(parent.callee)))
    return parent.arguments[1] === node;
  const around = sites.at(parent);
  return around !== undefined && !around.isStatement && isInDelay(around, sites);
}

/** Whether a change only keeps code from running where it is, or makes it run always. */
export function isSwitch({ site, where, code }: Change): boolean {
  if (where !== 'instead') return code.startsWith('if(') || code === 'return';
  return code === '' || isForced(code, site.text);
}

function isForced(code: string, text: string): boolean {
  return [`${text},true`, `${text},false`, `!(${text})`].includes(code);
}
