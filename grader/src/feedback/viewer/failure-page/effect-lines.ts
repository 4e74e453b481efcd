/** Says in few words what a step did. */
import {
  FATES,
  formatEffect,
  formatKeys,
  formatValue,
  groupsOf,
  runsHandler,
  type TraceEffect,
  type TraceStep,
} from 'harness/trace';
import { formatNodes } from '../../picture/node-ids.ts';
import { type Format, isOutput } from '../../picture/run.ts';

/**
 * What a step saved and sent, in its order, because that decides what a crash can lose. One more line has the
 * timers, except for those of the `background`, and then the prints, which may be cut short.
 */
export function effectLines(step: TraceStep, format: Format, background: readonly string[] = []): string[] {
  const ordered = step.effects.filter((one) => isOutput(one) || isStorage(one));
  const timers = step.effects.filter((one) => 'name' in one && !background.includes(one.name));
  const others = [...timers, ...step.effects.filter(({ type }) => type === 'log')];
  const lines = runsOf(ordered, (one, next) => isStorage(one) !== isStorage(next)).flatMap((run) =>
    run.some(isStorage) ? storageLine(run) : effectTexts(run, format),
  );
  if (runsHandler(step) && step.undone === undefined && !ordered.some(isOutput)) lines.push('sends nothing');
  if (others.length > 0) lines.push(effectTexts(others, format).join('; '));
  if (step.undone !== undefined) lines.push('crashes before it finishes this step');
  return lines;
}

/** A text for each effect, and one for all copies of a message. */
export function effectTexts(effects: readonly TraceEffect[], format: Format): string[] {
  let count = 0;
  return groupsOf(effects, (one) => (one.type === 'send' ? `send ${format(one.message)}` : `${count++}`)).map(
    (same) => {
      const [first] = same;
      if (first.type === 'send') return `sends ${format(first.message)} ${receiversText(same)}`;
      const text = formatEffect(first, format);
      if (first.type === 'emit')
        return `${first.client === undefined ? 'outputs' : `tells client ${first.client}`}: ${text}`;
      if (first.type === 'cancelTimer') return `cancels timer "${first.name}"`;
      return first.type === 'setTimer' ? `sets timer "${first.name}" to ${first.ms} ms` : text;
    },
  );
}

/** Such as `to node 0, and to nodes 1–3 (lost)`. */
function receiversText(copies: readonly TraceEffect[]): string {
  const sends = copies.filter((one) => one.type === 'send');
  return groupsOf(sends, ({ fate }) => fate)
    .map((same) => `to ${formatNodes(same.map(({ to }) => to))}${FATES[same[0].fate]}`)
    .join(', and ');
}

/** Such as `saves to disk: term, vote; then writes without a sync: log`. The state table has the values. */
function storageLine(effects: readonly TraceEffect[]): string {
  const texts = runsOf(effects, (one, next) => one.type === 'sync' && next.type === 'put').map((batch) => {
    const names = batch
      .filter((one) => one.type === 'put')
      .map(({ key, value = null }) => (formatValue(value) === 'undefined' ? `the deletion of ${key}` : key));
    if (names.length === 0) return 'syncs the disk';
    const keys = formatKeys([...new Set(names)]);
    return batch.at(-1)?.type === 'sync' ? `saves to disk: ${keys}` : `writes without a sync: ${keys}`;
  });
  return texts.filter((text, i) => text !== texts[i - 1]).join('; then ');
}

function isStorage({ type }: TraceEffect): boolean {
  return type === 'put' || type === 'sync';
}

/** Splits a list between the neighbors that `isBreak` accepts. */
function runsOf<T>(items: readonly T[], isBreak: (one: T, next: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const item of items) {
    const last = runs.at(-1)?.at(-1);
    if (last === undefined || isBreak(last, item)) runs.push([]);
    runs.at(-1)?.push(item);
  }
  return runs;
}
