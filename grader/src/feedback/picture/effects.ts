/**
 * Which effects of a step its row tells. Prints never count, and background effects only if the failure is about their type.
 *
 * The effect that the failure is about is *chosen*. A blamed step without one tells all, or else its background, because any may be
 * the mistake. In a question, each blamed or silent step does. Other steps tell each kind by its own rule:
 *
 * - A message that is news, unless an arrow shows it. For a step that only leads to others, one arrow stands for all that no cut
 *   lost. A blamed step and a question also tell what arrows show.
 * - Any other effect that is chosen.
 * - An indication, unless another output is chosen. A blamed step still tells the later ones of that type, or all if it has a
 *   request or an answer that the failure names.
 * - Puts and syncs, if a crash can lose them.
 * - Timers, if the step's note can be about them: nothing is chosen, and a timer fired or the step is silent.
 *
 * A step that is marked for a write tells no timers, and no messages but a chosen one.
 */
import { groupsOf, isLost, nameOf, type TraceEffect, type TraceStep } from 'harness/trace';
import type { Facts, Sent } from './facts.ts';
import { isOutput } from './run.ts';

/** In their order. */
export function effectsToTell(
  step: TraceStep,
  isDrawn: (message: Sent) => boolean,
  facts: Facts,
): readonly TraceEffect[] {
  const { note, isBlamed = false, isOfClient = false, isWrite = false } = facts.keyOf(step) ?? {};
  const chosen = chosenEffect(step, facts);
  const all = step.effects.filter(({ type }) => type !== 'log');
  const front = all.filter((one) => (chosen && nameOf(one) === nameOf(chosen)) || !isBackground(one, facts));
  const isQuestion = facts.detail === 'question';
  const isSilent = !front.some(isOutput);
  const mayAllBeWrong = isQuestion ? isBlamed || isSilent : isBlamed && chosen === undefined;
  if (mayAllBeWrong) return front.length > 0 ? front : all;

  const isToldIndication = (one: TraceEffect): boolean =>
    !chosen ||
    !isOutput(chosen) ||
    (isBlamed && isOfClient) ||
    (isBlamed && nameOf(one) === nameOf(chosen) && all.indexOf(one) > all.indexOf(chosen));
  const isFollowed = facts.detail === 'brief' && !note && !chosen && facts.sentBy(step).some(isDrawn);
  const isShown = (one: Sent): boolean => isDrawn(one) || (isFollowed && !isCutOff(one));
  const messages = newsOf(step, facts).filter((one) => isQuestion || isBlamed || !isShown(one));
  const tellsStorage = needsStorage(step, facts);
  const tellsTimers =
    Boolean(note) && !isWrite && chosen === undefined && (step.event.type === 'timer' || isSilent);
  return front.filter((one) => {
    if (one.type === 'send') return messages.some(({ copies }) => copies.includes(one));
    if (one === chosen) return true;
    if (one.type === 'emit') return isToldIndication(one);
    return one.type === 'put' || one.type === 'sync' ? tellsStorage : tellsTimers;
  });
}

/** The messages of these steps that matter and were lost everywhere. Equal ones to the same nodes share a row. */
export function lostBy(steps: readonly TraceStep[], facts: Facts): readonly (readonly [Sent, ...Sent[]])[] {
  const lost = steps
    .filter((step) => !facts.keyOf(step)?.isBlamed && chosenEffect(step, facts) === undefined)
    .map((step) => newsOf(step, facts))
    .filter((messages) => facts.detail === 'whole' || messages.every(({ copies }) => copies.every(isLost)))
    .flat()
    .filter(({ copies, arrivals }) => copies.every(isLost) && arrivals.length === 0);
  return groupsOf(lost, ({ text, copies }) => `${copies.map(({ to }) => to)} ${text}`);
}

export function chosenEffect(step: TraceStep, { keyOf }: Facts): TraceEffect | undefined {
  return step.effects.filter(({ type }) => type !== 'log')[keyOf(step)?.effect ?? -1];
}

/** If an output is chosen, only that is news. Otherwise all messages are, but a brief picture skips the routine of unblamed steps. */
function newsOf(step: TraceStep, facts: Facts): readonly Sent[] {
  const chosen = chosenEffect(step, facts);
  const all = facts.sentBy(step);
  if (chosen && isOutput(chosen)) return all.filter(({ copies }) => copies.some((one) => one === chosen));
  if (facts.detail === 'brief' && facts.keyOf(step)?.isWrite) return [];
  const skipsRoutine = facts.detail === 'brief' && !facts.keyOf(step)?.isBlamed;
  return all.filter((one) => !isBackground(one.copies[0], facts) && !(skipsRoutine && isRoutine(one, facts)));
}

/**
 * A routine message announces its step's indication or vote, passes an unmarked request on, or is a plain reply. One that a key step
 * lost to a cut never is.
 */
function isRoutine(message: Sent, { keyOf }: Facts): boolean {
  const { step, copies } = message;
  const key = keyOf(step);
  if (key && isCutOff(message)) return false;
  if (step.effects.some(({ type }) => type === 'emit')) return true;
  if (step.event.type === 'request') return !key?.note && !copies.every(isLost);
  if (step.event.type !== 'deliver') return false;
  const hasVoted = step.logRange?.[0] !== step.logRange?.[1];
  const isPlainReply = key === undefined || (!key.note && copies.length === 1 && !isLost(copies[0]));
  return hasVoted || isPlainReply;
}

export function isCutOff({ copies }: Sent): boolean {
  return copies.some(({ fate }) => fate === 'cut');
}

function isBackground(part: TraceEffect, { background = [] }: Facts): boolean {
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
