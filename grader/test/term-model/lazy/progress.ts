/** Law 17. */
import { expect } from 'vitest';
import type { Ran } from '../laws/office.ts';
import { nextIn, timeIn, wordsOf } from '../laws/screen.ts';

export function checkProgress(before: Ran, after: Ran): void {
  const [said, says] = [nextIn(before.printed), nextIn(after.printed)];
  // A decision can bring up the next case, and "decide 1 case" is then a new step.
  const wasNamed = said.commands.some((command) => wordsOf(command)[0] === after.args[0]);
  if (wasNamed) expect(says.text, `the next step after ${after.args.join(' ')}`).not.toBe(said.text);
}

export function checkWaitIsAhead({ printed, at }: Ran): void {
  const { text, isWaiting } = nextIn(printed);
  if (isWaiting && !text.startsWith('Next, tomorrow')) expect(timeIn(text), text).toBeGreaterThan(at);
}
