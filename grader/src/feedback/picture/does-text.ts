/** What the nodes of a row did, beyond what other rows show. */
import { groupsOf, runsHandler, type TraceStep } from 'harness/trace';
import { effectsToTell } from './effects.ts';
import type { Facts, Sent } from './facts.ts';
import type { Group } from './groups.ts';
import { formatNodes } from './node-ids.ts';
import { isOutput } from './run.ts';
import { effectsText } from './step-text.ts';

/** It names the nodes, unless all of the row did the same. */
export function doesText(group: Group, isDrawn: (message: Sent) => boolean, facts: Facts): string {
  const told = group
    .map((step) => {
      const text = effectsText(step, effectsToTell(step, isDrawn, facts), facts);
      const isLast = step === group.findLast(({ node }) => node === step.node);
      return { node: step.node ?? 0, text: text || (isLast ? silenceText(step, facts) : '') };
    })
    .filter(({ text }) => text !== '');
  const nodeCount = new Set(group.map(({ node }) => node)).size;
  return groupsOf(told, ({ text }) => text)
    .map((same) => {
      const nodes = same.map(({ node }) => node);
      return nodes.length >= nodeCount ? same[0].text : `${formatNodes(nodes)}: ${same[0].text}`;
    })
    .join('; ');
}

/** A step without effects may still have changed its state, so it isn't said to do nothing. */
function silenceText(step: TraceStep, { keyOf, detail }: Facts): string {
  const { note, isBlamed, isUnfinished } = keyOf(step) ?? {};
  const { type } = step.event;
  if (type === 'lose') return 'lost';
  if (isUnfinished || step.effects.some(isOutput)) return '';
  const isExpected = isBlamed || detail === 'question' || (note && (type === 'timer' || type === 'request'));
  return runsHandler(step) && isExpected ? 'sends nothing' : '';
}
