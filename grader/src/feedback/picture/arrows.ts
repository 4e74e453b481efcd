/** A row has an arrow for each message that arrived in it, and for each lost copy of that message. */
import { groupsOf, isLost, sendOf, type TraceStep } from 'harness/trace';
import { type Facts, isLate, receivedBy, type Sent } from './facts.ts';
import type { Group } from './groups.ts';
import type { Arrow } from './row.ts';

export function arrowsOf(group: Group, shown: ReadonlySet<TraceStep>, facts: Facts): readonly Arrow[] {
  const lateSends = group.filter((step) => isLate(step, shown, facts)).map(sendOf);
  const arrows = group.flatMap((step): Arrow[] => {
    const { event, node: to } = step;
    if (!('from' in event) || to === undefined || facts.madeUp.has(step)) return [];
    if (event.type === 'lose') return [{ from: event.from, to, isLost: true }];
    return [{ from: event.from, to, ...(lateSends.includes(event.send) && { since: event.send }) }];
  });
  // Lost copies are drawn once, and only where it is clear whose they are.
  const message = receivedBy(group[0], facts);
  const isFirst = message?.arrivals.find((one) => shown.has(one)) === group[0];
  const hasOneSender = arrows.every(({ from }) => from === message?.step.node);
  return message && isFirst && hasOneSender ? [...arrows, ...lostArrows(message)] : arrows;
}

export function lostArrows({ step: { node: from = 0 }, copies, arrivals }: Sent): readonly Arrow[] {
  return groupsOf(copies, ({ to }) => `${to}`)
    .filter((same) => same.every(isLost) && !arrivals.some(({ node }) => node === same[0].to))
    .map(([{ to }]) => ({ from, to, isLost: true }));
}
