/** Highlights the lines of a failure, and the line that a link has led to. */
import {
  type Extension,
  type Range,
  StateEffect,
  type StateEffectType,
  StateField,
  type Text,
} from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';

/** A line that a failure points at. */
export interface Mark {
  readonly path: string;
  /** 1-based. */
  readonly line: number;
  /** A few words that follow the line, such as `step 5 takes "a"`. */
  readonly note?: string | undefined;
}

/** Replaces the failure's lines in one file. */
export const setMarks: StateEffectType<readonly Mark[]> = StateEffect.define();
/** Highlights the line that starts at this position, until the cursor moves. */
export const setRevealed: StateEffectType<number> = StateEffect.define();

const failureLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(lines, { effects, changes, startState, newDoc }) {
    const marks = effects.find((effect) => effect.is(setMarks));
    if (marks !== undefined) return Decoration.set(decorationsOf(marks.value, newDoc), true);
    if (changes.empty) return lines;
    // A line decoration is only drawn at the start of a line, and an edit can move it from there.
    const moved: Range<Decoration>[] = [];
    for (const at = lines.iter(); at.value !== null; at.next()) {
      const from = changes.mapPos(at.from, 1);
      const to = changes.mapPos(startState.doc.lineAt(at.from).to, -1);
      if (from < to) moved.push(at.value.range(newDoc.lineAt(from).from));
    }
    return Decoration.set(moved, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

function decorationsOf(marks: readonly Mark[], doc: Text): Range<Decoration>[] {
  return marks
    .filter(({ line }) => line >= 1 && line <= doc.lines)
    .map(({ line, note }) =>
      Decoration.line({
        class: 'editor-failure',
        attributes: note === undefined ? {} : { 'data-note': note },
      }).range(doc.line(line).from),
    );
}

const revealedLine = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(line, { effects, docChanged, selection }) {
    const start = effects.find((effect) => effect.is(setRevealed));
    if (start !== undefined)
      return Decoration.set(Decoration.line({ class: 'editor-revealed' }).range(start.value));
    return docChanged || selection !== undefined ? Decoration.none : line;
  },
  provide: (field) => EditorView.decorations.from(field),
});

export const markedLines: Extension = [failureLines, revealedLine];
