import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changeBetween } from '../../../src/playground/editor/code/change-between.ts';
import { withErrors } from '../../../src/playground/editor/code/errors.ts';
import { markedLines, setMarks } from '../../../src/playground/editor/code/marked-lines.ts';

it('turns any text into any other with one change that spares their common ends', () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '\n'), maxLength: 5 });
  fc.assert(
    fc.property(text, text, text, text, (start, old, now, end) => {
      const [before, after] = [start + old + end, start + now + end];
      const { from, to, insert } = changeBetween(before, after);
      expect(before.slice(0, from) + insert + before.slice(to)).toBe(after);
      expect(to - from).toBeLessThanOrEqual(old.length);
    }),
    { seed: 1 },
  );
});

describe("a failure's mark", () => {
  function markedAfter(changes, line = 2) {
    const { state } = EditorState.create({ doc: 'one\n  two\nthree', extensions: markedLines })
      .update({ effects: setMarks.of([{ path: 'a.ts', line }]) })
      .state.update({ changes });
    const lines = [];
    for (const set of state.facet(EditorView.decorations))
      set.between(
        0,
        state.doc.length,
        (from) => void lines.push(state.sliceDoc(from, state.doc.lineAt(from).to)),
      );
    return lines;
  }

  it.each([
    ['a new line above', { from: 0, insert: 'zero\n' }, ['  two']],
    ['Enter at its start', { from: 4, insert: '\n' }, ['  two']],
    ['typing at its start', { from: 4, insert: '//' }, ['//  two']],
    ['less indentation', { from: 4, to: 6 }, ['two']],
    ['the deletion of its line', { from: 4, to: 10 }, []],
  ])('is right after %s', (_what, changes, lines) => {
    expect(markedAfter(changes)).toEqual(lines);
  });

  it('is left out if the file has no such line', () => {
    expect(markedAfter([], 4)).toEqual([]);
  });
});

it('sets errors again only if they differ from those that an edit has moved', () => {
  const error = (from) => ({ path: 'a.ts', from, to: from + 3, message: 'wrong' });
  const empty = EditorState.create({ doc: 'one two' });
  const shown = empty.update(withErrors(empty, [error(4)])).state;
  const { state } = shown.update({ changes: { from: 0, insert: ' ' } });
  expect(withErrors(state, [error(5)])).toEqual({});
  expect(withErrors(state, [error(4)]).effects).toHaveLength(1);
  expect(withErrors(state, []).effects).toHaveLength(1);
});
