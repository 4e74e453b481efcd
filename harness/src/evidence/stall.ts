/** The evidence of a run in which something never happens. */

import type { Waiting } from '../sim/engine/topic.ts';
import { isDisturbance, isIdle } from '../sim/traces/causal-past.ts';
import type { JsonValue, TraceEffect, TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';
import { asContext, distinct, groupBy, kindOf, nameOf, outputsOf, siblingsOf } from './steps.ts';

/** A step that no message caused, and the steps that its messages led to. */
type Turn = readonly [TraceStep, ...TraceStep[]];

export interface Stall {
  readonly waiting: Waiting | undefined;
  readonly isProgress: (indication: JsonValue) => boolean;
}

const MAX_TURNS = 3;
const MAX_KINDS_IN_TURN = 4;
const MAX_LOST_TIMERS = 2;

/** The last progress, timers that stopped, the request that waits, one turn of what repeats, and the last faults. */
export function stallSteps(
  steps: readonly TraceStep[],
  { waiting: client, isProgress }: Stall,
): readonly KeyStep[] {
  const effectOf = ({ effects }: TraceStep): number =>
    effects
      .filter(({ type }) => type !== 'log')
      .findLastIndex((effect) => effect.type === 'emit' && isProgress(effect.indication));
  const progress = steps.findLast((step) => effectOf(step) >= 0);
  const turns = turnsOf(steps);
  const lastFault = steps.findLast(isDisturbance)?.step ?? 0;
  const since = Math.max(progress?.step ?? 0, lastFault);
  const waiting = client === undefined ? lastRequest(turns, steps) : unanswered(turns, client);
  const chosen = [
    ...waiting.slice(0, 1),
    ...laterTurns(turns, since, progress?.step ?? 0),
    ...waiting.slice(1),
  ];
  const shown = chosen.slice(0, MAX_TURNS);
  // The last messages that were lost, and never sent again.
  const tried = new Set(turns.filter(([root]) => root.step >= since).map(([root]) => kindOf(root)));
  const lastTry = turns.findLast(
    ([root]) => root.step > (progress?.step ?? 0) && root.effects.some(isLost) && !tried.has(kindOf(root)),
  );
  return distinct([
    ...(progress === undefined
      ? []
      : [
          {
            step: progress.step,
            role: 'progress',
            ...(!progress.effects.some(isLost) && { effect: effectOf(progress) }),
          } as const,
        ]),
    ...lostTimers(steps),
    ...shown.slice(0, 2).flatMap(([root = []]) => root),
    ...shown.slice(0, 2).flat(2),
    ...lastFaults(steps).map(asContext),
    ...(lastTry === undefined ? [] : rowsOf(lastTry, { role: 'context' }).flat()),
    ...shown.flat(2),
  ]);
}

function isLost(effect: TraceEffect): boolean {
  return effect.type === 'send' && (effect.fate === 'lost' || effect.fate === 'cut');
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

/** The first arrival of a waiting request that its node didn't turn away, and then its retries, if they go another way. */
function unanswered(turns: readonly Turn[], { client, since }: Waiting): readonly KeyStep[][][] {
  const keyOf = ([{ event, time }]: Turn): string | undefined =>
    event.type === 'request' && event.client === client && time >= since ? JSON.stringify(event) : undefined;
  const key = turns.map(keyOf).findLast((one) => one !== undefined);
  const arrivals = turns.filter((turn) => key !== undefined && keyOf(turn) === key);
  const kept = arrivals.filter(([root]) => root.effects.every(({ type }) => type !== 'emit'));
  return groupBy(kept.length > 0 ? kept : arrivals, ([root]) => kindOf(root))
    .slice(0, 2)
    .map((group) => rowsOf(group[0], { role: 'unanswered', count: group.length }));
}

/** The last request, unless an indication for its client follows it. The client may have had an answer before, so this claims nothing. */
function lastRequest(turns: readonly Turn[], steps: readonly TraceStep[]): readonly KeyStep[][][] {
  const turn = turns.findLast(([{ event }]) => event.type === 'request');
  const { step: start = 0, event } = turn?.[0] ?? {};
  if (turn === undefined || event?.type !== 'request') return [];
  const isAnswer = (effect: TraceEffect): boolean => effect.type === 'emit' && effect.client === event.client;
  const isAnswered = steps.some(({ step, effects }) => step >= start && effects.some(isAnswer));
  return isAnswered ? [] : [rowsOf(turn, { role: 'context' })];
}

/** One turn of each kind after the step `since`. Kinds that also occurred while there was progress say little, and come last. */
function laterTurns(turns: readonly Turn[], since: number, progress: number): readonly KeyStep[][][] {
  const shapeOf = (turn: Turn): string => [...new Set(turn.map(kindOf))].sort().join();
  const usual = new Set(turns.filter(([root]) => root.step < progress).map(shapeOf));
  const later = turns.filter(
    ([root]) =>
      root.step >= since &&
      !isIdle(root) &&
      (root.event.type === 'timer' || root.event.type === 'deliver' || progress === 0),
  );
  const scoreOf = (turn: Turn): number =>
    (usual.has(shapeOf(turn)) ? 0 : 4) +
    (outputsOf(turn[0]).length > 0 ? 3 : 0) +
    Math.min(2, new Set(turn.map(kindOf)).size / 2);
  return groupBy(later, ([root]) => `${root.node} ${kindOf(root)}`)
    .map((group) => {
      const [[turn] = group] = groupBy(group, shapeOf).toSorted((a, b) => b.length - a.length);
      return { turn, count: group.length, score: scoreOf(turn) };
    })
    .filter(({ turn: [root] }) => root.event.type !== 'start' || outputsOf(root).length > 0)
    .sort((a, b) => b.score - a.score || b.count - a.count)
    .filter(({ turn }, i, all) => all.findIndex((other) => shapeOf(other.turn) === shapeOf(turn)) === i)
    .map(({ turn, count }) =>
      rowsOf(
        turn,
        count > 1 && turn[0].event.type === 'timer' ? { role: 'repeated', count } : { role: 'context' },
      ),
    );
}

/** The first step of each kind in a turn, with the equal steps of other nodes and the equal answers to the same node. */
function rowsOf(turn: Turn, first: Omit<KeyStep, 'step'>): KeyStep[][] {
  const [root, ...rest] = turn;
  const kinds = groupBy(rest, kindOf).map((group) => {
    const [one] = group;
    const answers = groupBy(
      group.filter(({ node }) => node === one.node),
      ({ event }) => String('from' in event && event.from),
    ).map(([answer]) => answer);
    const siblings = siblingsOf(one, group);
    return (siblings.length > 0 ? [one, ...siblings] : answers).map(asContext);
  });
  return [[{ step: root.step, ...first }], ...kinds].slice(0, MAX_KINDS_IN_TURN);
}

/**
 * The last firing of timers that were never set again, if that is suspicious: the firing still sent messages, or no firing ever did
 * anything. A timer that nodes set only when they need it, such as one for a delayed sync, may well stop.
 */
function lostTimers(steps: readonly TraceStep[]): readonly KeyStep[] {
  const fired = new Map<string, TraceStep>();
  const [fromStart, onDemand, active] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const step of steps) {
    const { node, event, effects } = step;
    if (event.type === 'crash') for (const [key, one] of fired) if (one.node === node) fired.delete(key);
    if (event.type === 'timer') fired.set(`${node} ${event.name}`, step);
    if (event.type === 'timer' && effects.length > 0) active.add(event.name);
    for (const effect of effects) {
      if (effect.type !== 'setTimer' && effect.type !== 'cancelTimer') continue;
      const key = `${node} ${effect.name}`;
      if (event.type === 'start') fromStart.add(effect.name);
      if (effect.type === 'setTimer' && (fired.get(key) ?? step) !== step) onDemand.add(effect.name);
      fired.delete(key);
    }
  }
  const stopped = [...fired.values()].filter((step) => {
    const name = nameOf(step.event);
    return outputsOf(step).length > 0 && (fromStart.has(name) || !onDemand.has(name));
  });
  const lost =
    stopped.length > 0 ? stopped : [...fired.values()].filter(({ event }) => !active.has(nameOf(event)));
  return groupBy(lost, ({ event }) => nameOf(event))
    .slice(0, MAX_LOST_TIMERS)
    .flatMap((group) => group.map(({ step }): KeyStep => ({ step, role: 'last-timer' })));
}

/** The last fault of a node and the last one of the network. */
function lastFaults(steps: readonly TraceStep[]): readonly TraceStep[] {
  const faults = steps
    .filter((one) => isDisturbance(one) || (one.event.type === 'start' && one.time > 0))
    .reverse();
  const ofNetwork = faults.find(({ event }) => event.type === 'network');
  return [faults.find(({ event }) => event.type !== 'network'), ofNetwork].filter((one) => one !== undefined);
}
