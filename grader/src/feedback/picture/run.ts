import { type Evidence, formatMessage, type JsonValue, type Trace, type TraceEffect } from 'harness/trace';

/** Formats a message, request or indication. */
export type Format = (message: JsonValue) => string;

/** Short labels of messages, requests and indications, by their JSON. A lab supplies them. */
export type MessageLabels = Readonly<Record<string, string>>;

/** By the type of a message: the role of the nodes that send it. A lab supplies them. */
export type MessageRoles = Readonly<Record<string, string>>;

/** A step that a picture must show. */
export interface Key {
  readonly step: number;
  /** Why it is shown. */
  readonly note?: string | undefined;
  /** The index of the effect that matters, without counting prints. */
  readonly effect?: number | undefined;
  /** It has the mistake, so its row says what it did. */
  readonly isBlamed?: boolean | undefined;
  /** It matters for a value that it wrote, and not for its messages or timers. */
  readonly isWrite?: boolean | undefined;
  /** It broke a rule or a guarantee. */
  readonly isWrong?: boolean | undefined;
  /** It has a request or an answer that the failure names. Then all requests say which client sent them. */
  readonly isOfClient?: boolean | undefined;
  /** The index of a lost message that must be drawn, without counting prints. */
  readonly missed?: number | undefined;
  /** It only leads to other steps, so it gives way to a fault if room is short. */
  readonly isContext?: boolean | undefined;
  /** Its handler threw. */
  readonly isUnfinished?: boolean | undefined;
}

/** A run to draw. */
export interface Run {
  readonly trace: Trace;
  readonly format: Format;
  readonly roles?: MessageRoles | undefined;
  /** The most important first. */
  readonly keys: readonly Key[];
  /** After this step, only key steps are drawn. */
  readonly storyEnd?: number | undefined;
  /** The messages and timers that don't matter. */
  readonly background?: readonly string[] | undefined;
  /** The failing node, and the counts of its inputs that `trace` lacks. Here, steps have their numbers in `trace`. */
  readonly inbox?: Evidence['inbox'];
}

export type Send = Extract<TraceEffect, { readonly type: 'send' }>;

export function labelOf(message: JsonValue, labels: MessageLabels | undefined): string {
  return labels?.[JSON.stringify(message)] ?? formatMessage(message);
}

export function isOutput({ type }: TraceEffect): boolean {
  return type === 'send' || type === 'emit';
}
