/** The evidence of a run in which something never happens. */

import { withoutPrints } from '../node/effect.ts';
import type { Waiting } from '../sim/engine/topic.ts';
import { isDisturbance } from '../sim/traces/causal-past.ts';
import type { JsonValue, TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';
import { asContext, distinct, groupsOf, kindOf, nameOf, outputsOf, siblingsOf } from './steps.ts';

/** A step that no message caused, and the steps that its messages led to. */
type Turn = readonly [TraceStep, ...TraceStep[]];

export interface Stall {
  readonly waiting: Waiting | undefined;
  readonly isProgress: (indication: JsonValue) => boolean;
}

const MAX_TURNS = 2;
const MAX_KINDS_IN_TURN = 4;
const MAX_FAULTS = 3;

/** The last progress, the request that waits, one turn of what repeats, and the last faults. */
export function stallSteps(steps: readonly TraceStep[], { waiting, isProgress }: Stall): readonly KeyStep[] {
  const effectOf = ({ effects }: TraceStep): number =>
    withoutPrints(effects).findLastIndex((effect) => effect.type === 'emit' && isProgress(effect.indication));
  const advances = steps.filter((step) => effectOf(step) >= 0);
  const progress = advances.at(-1);
  const faults = steps.filter((one) => isDisturbance(one) || (one.event.type === 'start' && one.time > 0));
  const since = Math.max(progress?.step ?? 0, faults.at(-1)?.step ?? 0);
  const turns = turnsOf(steps);
  const arrivals = arrivalsOf(turns, waiting);
  const kept = arrivals.find(([root]) => root.effects.every(({ type }) => type !== 'emit'));
  // If all nodes turn the request away, each one shows where it sends the client.
  const requests = kept
    ? [kept]
    : groupsOf(arrivals.toReversed(), ([{ node }]) => String(node)).map(([last]) => last);
  // The node that has the request comes first, and then those that have stood still the longest.
  const ranks = new Map(advances.map(({ node, step }) => [node, step])).set(kept?.[0].node, -1);
  const later = turns
    .filter(([root]) => root.step >= since && root.event.type === 'timer' && outputsOf(root).length > 0)
    .sort(([a], [b]) => (ranks.get(a.node) ?? 0) - (ranks.get(b.node) ?? 0));
  const shown = [
    ...requests.map((turn, i) =>
      turnSteps(turn, waiting && i === 0 ? { role: 'unanswered', count: arrivals.length } : undefined),
    ),
    ...groupsOf(later, ([root]) => kindOf(root))
      .slice(0, MAX_TURNS)
      .map(repeatedSteps),
  ];
  return distinct([
    ...(progress ? [{ step: progress.step, role: 'progress', effect: effectOf(progress) } as const] : []),
    ...shown.flatMap(([root]) => root ?? []),
    ...faults.slice(-MAX_FAULTS).reverse().map(asContext),
    ...shown.flat(),
  ]);
}

/**
 * For a node that stopped sending messages of the type `due`: the last step with the timer of its last attempt, and then that attempt.
 * Empty unless the run shows which timer that is.
 */
export function missedRetry(
  steps: readonly TraceStep[],
  node: number,
  due: string,
  background: readonly string[],
): readonly KeyStep[] {
  const own = steps.filter((one) => one.node === node);
  const life = own.slice(own.findLastIndex(({ event }) => event.type === 'crash') + 1);
  const attempt = life.findLast((one) => outputsOf(one).some((effect) => nameOf(effect) === due));
  if (attempt === undefined) return [];
  const ends = timersOf(attempt)
    .filter((name) => !background.includes(name))
    .map((name): KeyStep => {
      const last = life.findLast((one) => timersOf(one).includes(name)) ?? attempt;
      const effect = withoutPrints(last.effects).findLastIndex((one) => 'name' in one && one.name === name);
      if (effect < 0) return { step: last.step, role: 'last-timer' };
      const hasSkipped = last !== attempt && last.event.type === 'timer' && last.event.name === name;
      return { step: last.step, role: 'cause', ...(!hasSkipped && { effect }) };
    });
  const known = ends.length > 1 ? ends.filter(({ role }) => role === 'last-timer') : ends;
  if (known.length !== 1) return [];
  const [turn = [attempt] as const] = turnsOf(steps.slice(steps.indexOf(attempt)));
  return [...known, ...turnSteps(turn)];
}

/** The last firing of a timer that still sent messages, if no node ever sets that timer a second time. */
export function lostTimer(steps: readonly TraceStep[]): readonly KeyStep[] {
  const fired = new Map<string, TraceStep>();
  const renewed = new Set<string>();
  for (const step of steps) {
    const { node, event, effects } = step;
    if (event.type === 'crash') for (const [key, one] of fired) if (one.node === node) fired.delete(key);
    if (event.type === 'timer') fired.set(`${node} ${event.name}`, step);
    for (const one of effects) if ('name' in one && fired.has(`${node} ${one.name}`)) renewed.add(one.name);
  }
  return [...fired.values()]
    .filter((one) => !renewed.has(nameOf(one.event)) && outputsOf(one).length > 0)
    .slice(-1)
    .map(({ step }) => ({ step, role: 'last-timer' }));
}

/** The last firing of a timer that nodes set at their start, if it has run out at all nodes that are up. */
export function expiredTimer(steps: readonly TraceStep[]): readonly KeyStep[] {
  const crashes = new Map(
    steps.filter(({ event }) => event.type === 'crash').map(({ node, step }) => [node, step]),
  );
  const lives = steps.filter(({ node, step }) => step > (crashes.get(node) ?? 0));
  const atStart = lives.filter(({ event }) => event.type === 'start').flatMap(({ effects }) => effects);
  for (const name of new Set(atStart.flatMap((one) => (one.type === 'setTimer' ? one.name : [])))) {
    const uses = lives.filter((one) => timersOf(one).includes(name));
    const lastUses = [...new Map(uses.map((one) => [one.node, one])).values()];
    if (lastUses.every(({ effects }) => !effects.some((one) => 'name' in one && one.name === name)))
      return uses.slice(-1).map(({ step }) => ({ step, role: 'last-timer' }));
  }
  return [];
}

/** The timers that fire in a step, or that it sets or cancels. */
function timersOf({ event, effects }: TraceStep): readonly string[] {
  const names = effects.flatMap((one) => ('name' in one ? one.name : []));
  return [...new Set(event.type === 'timer' ? [event.name, ...names] : names)];
}

function turnsOf(steps: readonly TraceStep[]): readonly Turn[] {
  const turnOf = new Map<number, [TraceStep, ...TraceStep[]]>();
  for (const step of steps) {
    const turn = step.event.type === 'deliver' ? turnOf.get(step.event.send ?? 0) : undefined;
    turn?.push(step);
    turnOf.set(step.step, turn ?? [step]);
  }
  return [...new Set(turnOf.values())];
}

/** The arrivals of the request that waits, or else of the last one that no answer to its client follows. */
function arrivalsOf(turns: readonly Turn[], waiting: Waiting | undefined): readonly Turn[] {
  const lastAnswers = new Map<number | undefined, number>();
  for (const { step, effects } of turns.flat().sort((a, b) => a.step - b.step))
    for (const effect of effects) if (effect.type === 'emit') lastAnswers.set(effect.client, step);
  const requests = turns.filter(([{ step, event, time }]) => {
    if (event.type !== 'request' || event.isLateCopy) return false;
    if (waiting === undefined) return step > (lastAnswers.get(event.client) ?? 0);
    return event.client === waiting.client && time >= waiting.since;
  });
  const last = JSON.stringify(requests.at(-1)?.[0].event);
  return requests.filter(([{ event }]) => JSON.stringify(event) === last);
}

/** The first of some alike turns. If its node sends other values in the end, such as a higher round, also that step. */
function repeatedSteps([first, ...others]: readonly [Turn, ...Turn[]]): readonly KeyStep[] {
  const repeats = others.map(([root]) => root).filter(({ node }) => node === first[0].node);
  const sentIn = (one: TraceStep): string =>
    JSON.stringify(outputsOf(one).map((effect) => 'message' in effect && effect.message));
  return [
    ...turnSteps(first, repeats.length > 0 ? { role: 'repeated', count: 1 + repeats.length } : undefined),
    ...repeats
      .slice(-1)
      .filter((last) => sentIn(last) !== sentIn(first[0]))
      .map(asContext),
  ];
}

/** The first step of each kind in a turn, with the equal steps of other nodes and the equal answers to the same node. */
function turnSteps([root, ...rest]: Turn, first?: Omit<KeyStep, 'step'>): readonly KeyStep[] {
  const kinds = groupsOf(rest, kindOf)
    .slice(0, MAX_KINDS_IN_TURN)
    .flatMap((group) => {
      const [one] = group;
      const answers = groupsOf(
        group.filter(({ node }) => node === one.node),
        ({ event }) => String('from' in event && event.from),
      ).map(([answer]) => answer);
      const siblings = siblingsOf(one, group);
      return siblings.length > 0 ? [one, ...siblings] : answers;
    });
  return [{ ...asContext(root), ...first }, ...kinds.map(asContext)];
}
