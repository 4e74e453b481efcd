import { expect, it } from 'vitest';
import { labelled, terminalOf } from '../../../src/terminal-text.ts';

it.each([
  ['Hint', '  Hint      text'],
  ['Inconclusive', '  Inconclusive text'],
])('keeps the label %s apart from its text', (label, line) => {
  const terminal = terminalOf({ isTTY: false });
  expect(labelled({ ...terminal, colour: { dim: String } }, label, 'text')).toBe(line);
});
