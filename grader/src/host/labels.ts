/** What the `labels.ts` of a lab exports: how reports and pictures name its messages. */
import type { Value } from 'harness/core';

export type LabelOf = (message: Value, isDetailed: boolean) => string | undefined;

/** The types of the messages that a method of a role takes and returns. */
export interface CallTypes {
  readonly takes?: string;
  readonly returns: string;
}

export interface Labels {
  readonly default: LabelOf;
  readonly CALLS?: ReadonlyMap<string, CallTypes>;
  /** By the type of a message: the role of the nodes that send it. */
  readonly ROLES?: Readonly<Record<string, string>>;
  readonly NOTATION?: string;
}
