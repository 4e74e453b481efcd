/** Something that only a person can settle. Most needs follow from the term's facts, but some are found only by a running command. */

import { plainText } from '../../../plain-text.ts';

export interface Need {
  /** One for each matter, such as a student's hold in a lab. A need is new if a key is, whatever its text says. */
  readonly keys: readonly string[];
  readonly lines: readonly string[];
  /** `deadline` does this by itself, unless its run fails. */
  readonly isForDeadline?: boolean;
  /** The tool can't see when this is done, so it sends no reminder. */
  readonly isMailedOnce?: boolean;
}

let printed: Need[] = [];

/** Prints a problem that no stored fact shows, such as a refused push, and keeps it for cron's mail. */
export function printNeed(key: string, text: string): void {
  console.log(plainText(text));
  keepNeed({ keys: [key], lines: [text] });
}

/** For something that staff should know, but needn't settle. */
export function tellOnce(key: string, text: string): void {
  console.log(plainText(text));
  keepNeed({ keys: [key], lines: [text], isMailedOnce: true });
}

/** For a problem that the command has printed in its own way. */
export function keepNeed(need: Need): void {
  printed.push(need);
}

/** The needs that were printed since the last call. */
export function takePrintedNeeds(): Need[] {
  const needs = printed;
  printed = [];
  return needs;
}
