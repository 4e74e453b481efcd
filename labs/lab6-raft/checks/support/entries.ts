import type { Witness } from 'harness/author';
import type { Value } from '../../../bank-common/types.ts';
import { type AppendEntries, type InstallSnapshot, type Position, toValue } from '../interface.ts';

export const START: Position = { index: 0, term: 0 };

export interface KnownEntry extends Position {
  readonly val: Value;
  readonly previous: Position;
  /** The first message that had it. */
  readonly sent: Witness;
}

export function keyOf({ index, term }: Position): number {
  return term * 2 ** 24 + index;
}

export function formatPosition({ index, term }: Position): string {
  return index === 0 && term === 0 ? 'the empty log' : `entry ${index} of term ${term}`;
}

/** The comparison of section 5.4.1. */
export function isAhead(a: Position, b: Position): boolean {
  return a.term === b.term ? a.index > b.index : a.term > b.term;
}

/** The entry before those of a message, and these. Of a snapshot, only the last one is known. */
export function positionsIn(message: AppendEntries | InstallSnapshot): readonly Position[] {
  if (message.type === 'install-snapshot')
    return [{ index: message.lastIncludedIndex, term: message.lastIncludedTerm }];
  let index = message.prevLogIndex;
  const positions = [{ index, term: message.prevLogTerm }];
  for (const { term } of message.entries) positions.push({ index: ++index, term });
  return positions;
}

/** All entries that leaders have sent. Each names the one before it, so they form a tree, and a log is a path in it. */
export class Entries {
  private readonly known = new Map<number, KnownEntry>();

  get(position: Position): KnownEntry | undefined {
    return this.known.get(keyOf(position));
  }

  add(message: AppendEntries, sent: Witness): void {
    let previous = { index: message.prevLogIndex, term: message.prevLogTerm };
    for (const { term, command } of message.entries) {
      const index = previous.index + 1;
      const position = { index, term };
      if (this.get(position) === undefined)
        this.known.set(keyOf(position), { index, term, previous, val: toValue(command), sent });
      previous = position;
    }
  }

  /** Entry `index` of the log that ends with `end`. Undefined if the log is shorter, or if no message has shown that far. */
  at(end: Position, index: number): Position | undefined {
    let position: Position | undefined = end;
    while (position !== undefined && position.index > index) position = this.get(position)?.previous;
    return position?.index === index ? position : undefined;
  }

  contains(end: Position, { index, term }: Position): boolean {
    return this.at(end, index)?.term === term;
  }
}
