/** Wraps long lines, and indents their further rows, so that code keeps its shape in a narrow pane. */
import { countColumn, type Extension, RangeSetBuilder } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view';

const EXTRA_COLUMNS = 3;
/** More would leave a narrow pane no room for the text. */
const MAX_COLUMNS = 20;

function indentsOf({ state, viewport }: EditorView): DecorationSet {
  const indents = new RangeSetBuilder<Decoration>();
  for (let position = viewport.from; position <= viewport.to; ) {
    const { from, to, text } = state.doc.lineAt(position);
    const indent = countColumn(text, state.tabSize, text.length - text.trimStart().length);
    const style = `--hang: ${Math.min(indent + EXTRA_COLUMNS, MAX_COLUMNS)}ch`;
    indents.add(from, from, Decoration.line({ attributes: { style } }));
    position = to + 1;
  }
  return indents.finish();
}

class HangingIndents {
  decorations: DecorationSet;

  constructor(view: EditorView) {
    this.decorations = indentsOf(view);
  }

  update({ docChanged, viewportChanged, view }: ViewUpdate): void {
    if (docChanged || viewportChanged) this.decorations = indentsOf(view);
  }
}

export const wrapping: Extension = [
  EditorView.lineWrapping,
  ViewPlugin.fromClass(HangingIndents, { decorations: ({ decorations }) => decorations }),
];
