/** Puts the event and the effects of a step into words. */
import {
  formatEffect,
  formatKeys,
  formatStep,
  formatValue,
  groupsOf,
  isLost,
  nameOf,
  type TraceEffect,
  type TraceStep,
} from 'harness/trace';
import { abridged, plainText } from '../../plain-text.ts';
import { chosenEffect } from './effects.ts';
import type { Facts } from './facts.ts';
import { formatIds } from './node-ids.ts';
import { isOutput, type Send } from './run.ts';

/** Of more messages or indications of one type, a step shows only the first. */
const MAX_OF_TYPE = { minor: 2, noted: 3 };
/** The sentence about a blamed step can name each of its indications. */
const MAX_BLAMED_INDICATIONS = 5;
/** A question leaves out longer stored values. */
const MAX_STORED = 30;
/** A message can have thousands. */
const MAX_CHARACTERS = 300;

export function eventText(step: TraceStep, facts: Facts): string {
  const { format } = facts;
  const { event } = step;
  switch (event.type) {
    case 'deliver':
    case 'lose':
      return format(event.message) + (facts.madeUp.has(step) ? ` from the check, as node ${event.from}` : '');
    case 'request': {
      const client = facts.keys.some((key) => key.isOfClient) ? `client ${event.client}` : 'client';
      return `${client}: ${event.isLateCopy ? 'late copy of ' : ''}${format(event.request)}`;
    }
    case 'timer':
      return `timer "${event.name}"`;
    case 'scenario':
      return event.name;
    case 'start':
      return event.again ? 'restart' : 'start';
    case 'crash':
      return event.lost.length === 0 ? 'crash' : `crash, loses unsynced ${formatKeys(event.lost)}`;
    case 'pause':
    case 'resume':
      return event.type;
    case 'network':
      return formatStep(step, format);
  }
}

/** Some of the effects of a step, such as `put vote; sync; sends promise to 2`. */
export function effectsText(step: TraceStep, effects: readonly TraceEffect[], facts: Facts): string {
  const parts = partsOf(effects, facts);
  const maxCount =
    facts.detail === 'brief' && !facts.keyOf(step)?.note ? MAX_OF_TYPE.minor : MAX_OF_TYPE.noted;
  const maxOf = (part: Part | undefined): number =>
    part?.[0].type === 'emit' && facts.keyOf(step)?.isBlamed ? MAX_BLAMED_INDICATIONS : maxCount;
  const omitted = groupsOf(
    parts.filter(([first]) => isOutput(first) && facts.detail !== 'question'),
    ([first]) => `${first.type} ${nameOf(first)}`,
  ).flatMap((ofType) => (ofType.length > maxOf(ofType[0]) ? ofType.slice(1) : []));
  return [
    ...parts.filter((part) => !omitted.includes(part)).map((part) => partText(part, step, facts)),
    ...(omitted.length > 0 ? [`and ${omitted.length} more`] : []),
    ...(step.undone === undefined ? [] : ['crashes within the step']),
  ].join('; ');
}

type Part = readonly [TraceEffect, ...TraceEffect[]];

/** Joins puts that follow each other, and equal messages without storage between them. */
function partsOf(effects: readonly TraceEffect[], { format }: Facts): readonly Part[] {
  let [storedCount, otherCount] = [0, 0];
  return groupsOf(effects, (one) => {
    if (one.type === 'put' || one.type === 'sync') storedCount++;
    if (one.type !== 'put') otherCount++;
    return one.type === 'send' ? `${storedCount} ${format(one.message)}` : `${one.type} ${otherCount}`;
  });
}

function partText(part: Part, step: TraceStep, facts: Facts): string {
  const [first] = part;
  if (first.type === 'put') return putsText(part, step, facts);
  if (first.type === 'send') {
    const copies = part.filter((one) => one.type === 'send');
    return `sends ${facts.format(first.message)} to ${receiversText(copies, facts)}`;
  }
  const isRenewed =
    first.type === 'setTimer' && step.event.type === 'timer' && step.event.name === first.name;
  return isRenewed ? `next in ${first.ms} ms` : formatEffect(first, facts.format);
}

/** Such as `all (lost to 0 and 1)`, or `2 (lost)`. */
function receiversText(copies: readonly Send[], { trace }: Facts): string {
  const receivers = (some: readonly Send[]): string =>
    formatIds(
      some.map(({ to }) => to),
      trace.nodes,
    );
  const lost = copies.filter(isLost);
  if (lost.length === 0) return receivers(copies);
  return `${receivers(copies)} (lost${lost.length < copies.length ? ` to ${receivers(lost)}` : ''})`;
}

function putsText(part: Part, step: TraceStep, facts: Facts): string {
  const isQuestion = facts.detail === 'question';
  const chosen = chosenEffect(step, facts);
  const texts = part
    .filter((one) => one.type === 'put')
    .filter((put) => isQuestion || chosen === undefined || put === chosen || !part.includes(chosen))
    .map((put) => {
      if (put.value === undefined) return put.key;
      const value = formatValue(put.value);
      return put === chosen || (isQuestion && value.length <= MAX_STORED) ? `${put.key} = ${value}` : put.key;
    });
  const distinct = [...new Set(texts)];
  return `put ${isQuestion ? distinct.join(', ') : formatKeys(distinct)}`;
}

export function oneLine(text: string): string {
  return plainText(abridged(text, MAX_CHARACTERS).replace(/[\n\t]/g, ' '));
}
