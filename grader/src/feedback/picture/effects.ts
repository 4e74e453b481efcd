/** Which effects of a step a reader needs. */
import { groupBy, nameOf, type TraceEffect, type TraceStep } from 'harness/trace';
import type { Facts, Sent } from './facts.ts';
import { isLost, isOutput } from './run.ts';

/** In their order. A message that a row draws is left out, unless it may be the mistake. */
export function effectsToTell(
  step: TraceStep,
  isDrawn: (message: Sent) => boolean,
  facts: Facts,
): readonly TraceEffect[] {
  const { note, isBlamed = false } = facts.keyOf(step) ?? {};
  const chosen = chosenEffect(step, facts);
  const all = step.effects.filter(({ type }) => type !== 'log');
  const front = all.filter((one) => (chosen && nameOf(one) === nameOf(chosen)) || !isBackground(one, facts));
  const isQuestion = facts.detail === 'question';
  const isInFull = isQuestion ? isBlamed || !front.some(isOutput) : isBlamed && chosen === undefined;
  if (isInFull) return front.length > 0 ? front : all;
  const showsStorage = needsStorage(step, facts);
  // One drawn message is enough to follow a step that only leads to others.
  const isFollowed = facts.detail === 'brief' && !note && !chosen && facts.sentBy(step).some(isDrawn);
  const sends = new Set(
    messagesToTell(step, facts)
      .filter((message) => isQuestion || isBlamed || !(isFollowed || isDrawn(message)))
      .flatMap(({ copies }) => copies),
  );
  return front.filter((one) => {
    if (one.type === 'send') return sends.has(one);
    if (one === chosen) return true;
    if (one.type === 'emit') return chosen === undefined || !isOutput(chosen);
    if (one.type === 'put' || one.type === 'sync') return showsStorage;
    return Boolean(note) && chosen === undefined && (step.event.type === 'timer' || !front.some(isOutput));
  });
}

/** The messages of these steps that matter and were lost everywhere. Equal ones to the same nodes share a row. */
export function lostBy(steps: readonly TraceStep[], facts: Facts): readonly (readonly [Sent, ...Sent[]])[] {
  const lost = steps
    .filter((step) => !facts.keyOf(step)?.isBlamed && chosenEffect(step, facts) === undefined)
    .map((step) => messagesToTell(step, facts))
    .filter((messages) => facts.detail === 'whole' || messages.every(({ copies }) => copies.every(isLost)))
    .flat()
    .filter(({ copies, arrivals }) => copies.every(isLost) && arrivals.length === 0);
  return groupBy(lost, ({ text, copies }) => `${copies.map(({ to }) => to)} ${text}`);
}

export function chosenEffect(step: TraceStep, { keyOf }: Facts): TraceEffect | undefined {
  return step.effects.filter(({ type }) => type !== 'log')[keyOf(step)?.effect ?? -1];
}

function messagesToTell(step: TraceStep, facts: Facts): readonly Sent[] {
  const chosen = chosenEffect(step, facts);
  const all = facts.sentBy(step);
  if (chosen && isOutput(chosen)) return all.filter(({ copies }) => copies.some((one) => one === chosen));
  const front = all.filter(({ copies }) => !isBackground(copies[0], facts));
  const key = facts.keyOf(step);
  if (facts.detail !== 'brief' || key?.isBlamed) return front;
  // An indication or a vote says more than the messages that announce it.
  if (step.effects.some(({ type }) => type === 'emit')) return [];
  if (step.event.type !== 'deliver') return front;
  const [logStart, logEnd] = step.logRange ?? [];
  if (key === undefined || logStart !== logEnd) return [];
  // A reply that arrives is routine.
  return front.filter(({ copies }) => key.note || copies.length > 1 || copies.every(isLost));
}

export function isBackground(part: TraceEffect | TraceStep['event'], { background = [] }: Facts): boolean {
  return background.includes(nameOf(part));
}

/** Storage matters if a crash loses what the step put, or if a blamed step may have sent what it hadn't stored. */
function needsStorage(step: TraceStep, facts: Facts): boolean {
  const { effects, node, undone } = step;
  const crash = facts.crashes.find((one) => one.node === node && one.step > step.step)?.event;
  const lastSync = effects.findLastIndex(({ type }) => type === 'sync');
  const unsynced = effects.slice(lastSync + 1).filter((one) => one.type === 'put');
  if (undone !== undefined) return true;
  const chosen = chosenEffect(step, facts);
  if (!facts.keyOf(step)?.isBlamed || chosen?.type === 'emit')
    return crash?.type === 'crash' && unsynced.some(({ key }) => crash.lost.includes(key));
  if (chosen === undefined || crash !== undefined || chosen.type === 'put') return true;
  return unsynced.length > 0 || lastSync > effects.indexOf(chosen);
}
