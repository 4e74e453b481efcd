import type { Trace } from 'harness/trace';

/** A run as plain data. All texts are one line, and safe to print. */
export interface Picture {
  readonly nodes: readonly number[];
  /** By node, such as `coordinator`. */
  readonly roles?: Readonly<Record<number, string>> | undefined;
  /** Of `Row.at`: `step` in a run without a clock. */
  readonly unit: 'ms' | 'step';
  /** Whether a reader needs the times. A terminal has no room for them otherwise. */
  readonly needsTimes: boolean;
  /** The slot that the lanes show, if the nodes have logs. */
  readonly slot?: number | undefined;
  readonly words?: Trace['logWords'];
  /** The messages and timers of given code, which the key steps leave out. */
  readonly background?: readonly string[] | undefined;
  /** What lanes can hold. The index of a value is its color. */
  readonly values: readonly string[];
  readonly rows: readonly Row[];
}

/** A message with all its receivers or all its senders, another event, or a gap: steps that are left out. */
export interface Row {
  readonly kind: 'message' | 'timer' | 'crash' | 'network' | 'local' | 'gap';
  /** None if the message was lost everywhere. A change of the network has no node. */
  readonly steps: readonly { readonly step: number; readonly node?: number | undefined }[];
  /** Such as `410` or `101–103`. */
  readonly at: string;
  readonly text: string;
  readonly arrows: readonly Arrow[];
  /** What the nodes did, beyond what other rows show. */
  readonly does: string;
  /** Why it is shown. */
  readonly note: string;
  readonly isWrong: boolean;
  /** After the row, in the order of the nodes. */
  readonly lanes: readonly Lane[];
  /** Without the changes of the row's own steps. Absent in a question, whose stored rows have no gaps. */
  readonly lanesBefore?: readonly Lane[] | undefined;
  /** The nodes that announce the value that their lane already has. */
  readonly renewers?: readonly number[] | undefined;
  /** The most important row has the lowest rank. A page opens on it. */
  readonly rank: number;
}

export interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly isLost?: boolean;
  /** The step that sent it, if its delay matters. */
  readonly since?: number | undefined;
}

export interface Lane {
  readonly value?: string;
  /** The value must never change. */
  readonly isFinal?: boolean;
  readonly isDown?: boolean;
}

/** What the colors of the lanes mean, if they have any. They come from a node's outputs, and not from its memory. */
export function captionOf({ rows, slot, words }: Picture): string {
  if (rows.every(({ lanes }) => lanes.every(({ value }) => value === undefined))) return '';
  const place = slot === undefined ? '' : slotName(slot, words);
  if (words === undefined) return place && `colors: ${place}`;
  return `colors: ${words.open} or ${words.final}${place && ` (${place})`}`;
}

export function slotName(slot: number, words: Picture['words']): string {
  return `${words?.slot ?? 'slot'} ${slot}`;
}

/** The index of each step's row. */
export function rowsByStep(rows: readonly Row[]): ReadonlyMap<number | undefined, number> {
  return new Map(rows.flatMap(({ steps }, i) => steps.map(({ step }) => [step, i] as const)));
}

/** Splits a text at the values in it. Other pieces have the color -1. */
export function coloredPieces(
  text: string,
  values: readonly string[],
): readonly { readonly text: string; readonly color: number }[] {
  const found = values.filter((value) => value !== '' && text.includes(value));
  if (found.length === 0) return [{ text, color: -1 }];
  const patterns = found.sort((a, b) => b.length - a.length).map((value) => value.replace(/\W/g, '\\$&'));
  return text
    .split(new RegExp(`(?<!\\w)(${patterns.join('|')})(?!\\w)`))
    .map((piece) => ({ text: piece, color: values.indexOf(piece) }));
}
