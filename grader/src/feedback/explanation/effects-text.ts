import {
  FATES,
  formatEffect,
  formatValue,
  groupBy,
  type JsonValue,
  nameOf,
  type TraceEffect,
  type TraceStep,
} from 'harness/trace';

/** Formats a message, request or indication. */
export type Format = (message: JsonValue) => string;

interface Choice {
  /** The index of the effect that matters, without counting prints. */
  readonly effect: number | undefined;
  /** Also show timers and storage. */
  readonly isInFull: boolean;
  readonly background: readonly string[];
  /** Show all messages and indications of a type. */
  readonly isDetailed: boolean;
}

/** A step shows so many different messages or indications of a type. */
const MAX_OF_TYPE = 2;
/** Longer stored values are left out, unless they are what matters. */
const MAX_STORED = 30;
/** Shrinking withholds messages that don't matter. To the nodes, that is a loss. */
const LOST: readonly string[] = ['lost', 'cut', 'down', 'withheld'];

/** The effects of a step that a reader needs, in their order. */
export function effectsText(
  step: TraceStep,
  { effect, isInFull, background, isDetailed }: Choice,
  format: Format,
): string {
  const chosen = step.effects.filter(({ type }) => type !== 'log')[effect ?? -1];
  const all = step.effects.filter(
    (one) => (chosen && nameOf(one) === nameOf(chosen)) || !background.includes(nameOf(one)),
  );
  const showsAll = isInFull || !all.some(isOutput);
  const outputs = all.filter(
    (one) =>
      isOutput(one) && (chosen === undefined || !isOutput(chosen) || contentOf(one) === contentOf(chosen)),
  );
  const kept = groupBy(outputs, (one) => `${one.type} ${nameOf(one)}`).flatMap((ofType) =>
    groupBy(ofType, contentOf)
      .slice(0, isDetailed ? undefined : MAX_OF_TYPE)
      .flat(),
  );
  const shown = all.filter((one) => (isOutput(one) ? kept.includes(one) : showsAll || one.type === 'log'));
  const omittedCount = new Set(outputs.filter((one) => !kept.includes(one)).map(contentOf)).size;
  return [
    ...runsOf(shown).map((run) => (run[0]?.type === 'put' ? putsText(run, chosen) : othersText(run, format))),
    ...(omittedCount > 0 ? [`and ${omittedCount} more like these`] : []),
    ...(step.undone === undefined ? [] : [`crash before ${step.undone} more`]),
  ].join('; ');
}

function isOutput({ type }: TraceEffect): boolean {
  return type === 'send' || type === 'emit';
}

/** Equal for the copies of a broadcast. */
function contentOf(effect: TraceEffect): string {
  return JSON.stringify('message' in effect ? effect.message : effect);
}

/** Equal messages share their text: `prepare 4 to 0, 1, 2 (lost to 0, 1)`. */
function othersText(effects: readonly TraceEffect[], format: Format): string {
  const texts = groupBy(effects, (one) =>
    one.type === 'send' ? format(one.message) : `#${effects.indexOf(one)}`,
  ).map((group) => {
    const [first] = group;
    if (first.type !== 'send') return formatEffect(first, format);
    const sends = group.filter((one) => one.type === 'send');
    const lost = sends.filter(({ fate }) => LOST.includes(fate)).map(({ to }) => to);
    const receivers = sends.map(
      ({ to, fate }) =>
        `${to}${lost.length > 1 && LOST.includes(fate) ? '' : FATES[fate === 'withheld' ? 'lost' : fate]}`,
    );
    const losses = lost.length === sends.length ? ' (all lost)' : ` (lost to ${lost.join(', ')})`;
    return `${format(first.message)} to ${receivers.join(', ')}${lost.length > 1 ? losses : ''}`;
  });
  return texts.join('; ');
}

/** Splits effects where puts begin and end. */
function runsOf(effects: readonly TraceEffect[]): readonly (readonly TraceEffect[])[] {
  const runs: TraceEffect[][] = [];
  for (const effect of effects) {
    const run = runs.at(-1);
    if (run !== undefined && (run[0]?.type === 'put') === (effect.type === 'put')) run.push(effect);
    else runs.push([effect]);
  }
  return runs;
}

function putsText(effects: readonly TraceEffect[], chosen: TraceEffect | undefined): string {
  const puts = effects.flatMap((effect) => {
    if (effect.type !== 'put') return [];
    const value = formatValue(effect.value);
    return value.length <= MAX_STORED || effect === chosen ? `${effect.key} = ${value}` : effect.key;
  });
  return `put ${[...new Set(puts)].join(', ')}`;
}
