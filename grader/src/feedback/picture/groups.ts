/** Which steps share a row. */
import { happenedBefore, sendOf, type TraceStep } from 'harness/trace';
import type { Facts } from './facts.ts';
import { isOutput } from './run.ts';
import { eventText } from './step-text.ts';

export type Group = readonly [TraceStep, ...TraceStep[]];

/** A step moves up by at most so many rows. */
const MAX_MOVE = 4;

/** Copies of a message arrive between other messages. So a step may move up past those that it doesn't depend on. */
export function groupsOf(shown: Iterable<TraceStep>, facts: Facts): readonly Group[] {
  const groups: [TraceStep, ...TraceStep[]][] = [];
  for (const step of [...shown].sort((a, b) => a.step - b.step)) {
    const isBarrier = (other: TraceStep): boolean =>
      other.event.type !== 'deliver' ||
      other.node === step.node ||
      happenedBefore(other, step, facts.trace) ||
      Boolean(facts.keyOf(other)?.note || facts.keyOf(step)?.note);
    const group = groups
      .slice(-1 - MAX_MOVE)
      .findLast((one) => fits(step, one, facts) || one.some(isBarrier));
    if (group && fits(step, group, facts)) group.push(step);
    else groups.push([step]);
  }
  return groups;
}

function fits(step: TraceStep, group: Group, facts: Facts): boolean {
  const [first] = group;
  if (step.node === undefined || step.event.type !== first.event.type || facts.madeUp.has(step)) return false;
  if (eventText(step, facts) !== eventText(first, facts)) return false;
  const hasCrashed = facts.crashes.some(
    (crash) => crash.node === step.node && first.step < crash.step && crash.step < step.step,
  );
  if (hasCrashed) return false;
  return [isCountedWith, isSibling].some((isAlike) => group.every((other) => isAlike(other, step, facts)));
}

/** A node only waited after a message, and then got the same one from another sender. */
function isCountedWith(earlier: TraceStep, step: TraceStep, { keyOf }: Facts): boolean {
  if (earlier.event.type !== 'deliver' || step.event.type !== 'deliver') return false;
  const hasWaited = !earlier.effects.some(isOutput) && !keyOf(earlier)?.note && !keyOf(earlier)?.isBlamed;
  return earlier.node === step.node && earlier.event.from !== step.event.from && hasWaited;
}

/** Two nodes got the same broadcast, or had the same event at the same time. A note must be true of both. */
function isSibling(earlier: TraceStep, step: TraceStep, facts: Facts): boolean {
  const { event } = step;
  const hasSameCause =
    event.type === 'deliver'
      ? sendOf(earlier) === event.send && 'from' in earlier.event && earlier.event.from === event.from
      : earlier.time === step.time && event.type !== 'request' && event.type !== 'lose';
  if (earlier.node === step.node || !hasSameCause) return false;
  const keys = [earlier, step].map(facts.keyOf);
  const notes = new Set(keys.map((key) => key?.note).filter(Boolean));
  if (facts.detail !== 'question') {
    if (keys.some((key) => key?.isBlamed || key?.isWrite)) return false;
    if (notes.size === 0) return true;
  }
  return notes.size <= 1 && outputsOf(earlier, facts) === outputsOf(step, facts);
}

function outputsOf(step: TraceStep, { sentBy, format }: Facts): string {
  const emitted = step.effects.flatMap((one) => (one.type === 'emit' ? format(one.indication) : []));
  return [...sentBy(step).map(({ text }) => text), ...emitted].join('\n');
}
