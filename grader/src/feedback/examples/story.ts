/**
 * The picture of an example. A reader has only the picture, so it completes the steps that a report would draw:
 *
 * - A step that acts on the last of several answers has an arrow for each.
 * - A noted step's answer is an arrow, and not only words, if a later note depends on it.
 * - A noted step's lost message has a cross, unless the story ends there, or the message only announces a vote.
 * - As far as there is room: the answer that completes a quorum, and the question of each answer if one has its question.
 */
import { groupsOf, happenedBefore, MAX_ROWS, nameOf, sendOf, type TraceStep } from 'harness/trace';
import { effectsToTell } from '../picture/effects.ts';
import { type Facts, factsOf } from '../picture/facts.ts';
import { keyPicture, shortPicture } from '../picture/picture.ts';
import type { Picture } from '../picture/row.ts';
import { isOutput, type Key, type Run } from '../picture/run.ts';

export function storyPicture(run: Run): Picture {
  const facts = factsOf({ ...run, keys: withLosses(factsOf(run, 'brief')) }, 'brief');
  const rows = keyPicture(run).rows.toSorted((a, b) => a.rank - b.rank);
  const shown = new Set(rows.flatMap(({ steps }) => steps.flatMap(({ step }) => facts.numbered(step) ?? [])));
  for (const step of shown)
    for (const other of [...earlierAnswers(step, facts), ...answersOf(step, facts)]) shown.add(other);
  const restarts = run.trace.steps.filter(({ event }) => event.type === 'start' && event.again);
  const draw = (steps: readonly TraceStep[]): Picture => shortPicture(steps, facts, restarts);
  const offer = (more: readonly TraceStep[], maxRows: number): void => {
    if (more.some((one) => !shown.has(one)) && draw([...shown, ...more]).rows.length <= maxRows)
      for (const one of more) shown.add(one);
  };
  for (const step of [...shown].sort((a, b) => a.step - b.step)) {
    const next = nextAnswer(step, facts);
    const rowCount = draw([...shown]).rows.length;
    if (next) offer([next], rowCount);
    const quorum = [step, ...earlierAnswers(step, facts), ...(next && shown.has(next) ? [next] : [])];
    const asked = quorum
      .flatMap((one) => facts.numbered(sendOf(one)) ?? [])
      .filter(({ event }) => event.type === 'deliver');
    if (asked.some((one) => shown.has(one))) offer(asked, step.effects.some(isOutput) ? MAX_ROWS : rowCount);
  }
  return draw([...shown]);
}

/** The message of the same type that a node gets right after it has collected this one in silence. */
function nextAnswer(step: TraceStep, { trace, keys }: Facts): TraceStep | undefined {
  if (step.event.type !== 'deliver' || step.effects.some(isOutput)) return undefined;
  const next = trace.steps.find((one) => one.node === step.node && one.step > step.step);
  if (next === undefined || keys.every((key) => key.step < next.step)) return undefined;
  return nameOf(next.event) === nameOf(step.event) ? next : undefined;
}

/** The messages of the same type that a node collected in silence before it acted on this one. Of copies, only the last. */
function earlierAnswers(step: TraceStep, { trace }: Facts): readonly TraceStep[] {
  if (step.event.type !== 'deliver' || !step.effects.some(isOutput)) return [];
  const own = trace.steps.filter((one) => one.node === step.node && one.step < step.step);
  const waits = own.slice(own.findLastIndex((one) => one.effects.some(isOutput)) + 1);
  const answers = waits.filter(
    ({ event }) => event.type === 'deliver' && nameOf(event) === nameOf(step.event),
  );
  return groupsOf([step, ...answers.toReversed()], ({ event }) => JSON.stringify({ ...event, send: 0 }))
    .slice(1)
    .map(([last]) => last);
}

/** The first arrivals of what a noted step answers, as far as they lead to another noted step. */
function answersOf(step: TraceStep, facts: Facts): readonly TraceStep[] {
  if (step.event.type !== 'deliver' || !facts.keyOf(step)?.note) return [];
  const told = effectsToTell(step, () => false, facts);
  const noted = facts.trace.steps.filter((one) => facts.keyOf(one)?.note);
  return facts
    .sentBy(step)
    .filter(({ copies }) => told.includes(copies[0]))
    .flatMap(({ arrivals }) => groupsOf(arrivals, ({ node }) => `${node}`).map(([first]) => first))
    .filter((arrival) => noted.some((one) => happenedBefore(arrival, one, facts.trace)));
}

/** A node that is down has a dotted lane, which says enough about the messages that it misses. */
function withLosses({ keys, numbered, background = [] }: Facts): readonly Key[] {
  const end = Math.max(...keys.map(({ step }) => step));
  return keys.map((key) => {
    const step = numbered(key.step);
    if (step === undefined || !key.note || key.step === end || onlyVotes(step)) return key;
    const missed = step.effects.findIndex(
      (one) => one.type === 'send' && ['lost', 'cut'].includes(one.fate) && !background.includes(nameOf(one)),
    );
    return missed < 0 ? key : { ...key, missed };
  });
}

function onlyVotes({ event, effects, logRange }: TraceStep): boolean {
  return (
    event.type === 'deliver' &&
    logRange?.[0] !== logRange?.[1] &&
    effects.every(({ type }) => type !== 'emit')
  );
}
