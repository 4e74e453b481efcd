/** The editor's keys: those of most editors, Ctrl+Enter for a check, and Escape and then Tab to leave. */
import { acceptCompletion, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, historyKeymap, indentWithTab } from '@codemirror/commands';
import { lintKeymap } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { type Extension, Prec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';

/** CodeMirror's own way out lasts two seconds, and fails if Escape also closes a list or ends a selection. */
const wayOut: Extension = [
  Prec.highest(
    EditorView.domEventHandlers({
      keydown({ key }, view) {
        if (key === 'Escape') view.setTabFocusMode(Number.POSITIVE_INFINITY);
      },
      mousedown: (_event, view) => view.setTabFocusMode(false),
      blur: (_event, view) => view.setTabFocusMode(false),
    }),
  ),
  Prec.lowest(keymap.of([{ key: 'Escape', run: () => true }])),
];

export function keys(onCheck: () => void): Extension {
  const check = (): boolean => {
    onCheck();
    return true;
  };
  return [
    wayOut,
    keymap.of([
      { key: 'Mod-Enter', run: check, stopPropagation: true },
      { key: 'Ctrl-Enter', run: check, stopPropagation: true },
      { key: 'Tab', run: acceptCompletion },
      indentWithTab,
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...historyKeymap,
      ...searchKeymap,
      ...lintKeymap,
    ]),
  ];
}
