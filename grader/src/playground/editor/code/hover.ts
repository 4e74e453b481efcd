/** Shows the type and documentation of the name under the pointer, or with Ctrl+I of the name at the cursor. */
import type { Extension } from '@codemirror/state';
import { activateHover, closeHoverTooltips, EditorView, hoverTooltip, keymap } from '@codemirror/view';
import type { Ask } from '../language/questions.ts';
import { descriptionElement } from './tooltip.tsx';

export function hover(ask: Ask, openPath: () => string): Extension {
  const tooltip = hoverTooltip(
    async (view, position) => {
      const { doc } = view.state;
      const found = await ask('describe', { path: openPath(), position });
      if (found === undefined || view.state.doc !== doc) return null;
      const create = () => ({ dom: descriptionElement(found) });
      return { pos: found.from, end: found.to, above: true, create };
    },
    { hideOnChange: true },
  );
  const showAtCursor = (view: EditorView): boolean => {
    const position = view.state.selection.main.head;
    activateHover(view, position, 1, {
      until: (change) => change.docChanged || change.selection !== undefined,
    });
    // Screen readers don't read a tooltip by themselves.
    void ask('describe', { path: openPath(), position }).then((found) => {
      if (found)
        view.dispatch({ effects: EditorView.announce.of(`${found.signature}. ${found.documentation}`) });
    });
    return true;
  };
  const close = (view: EditorView): boolean => {
    view.dispatch({ effects: closeHoverTooltips });
    return false;
  };
  return [
    tooltip,
    keymap.of([
      { key: 'Mod-i', run: showAtCursor },
      { key: 'Escape', run: close },
    ]),
  ];
}
