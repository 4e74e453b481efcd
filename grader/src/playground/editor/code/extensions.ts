/** Puts together what CodeMirror does for one file. */
import { closeBrackets } from '@codemirror/autocomplete';
import { history } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { lintGutter } from '@codemirror/lint';
import { search } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { Ask } from '../language/questions.ts';
import { completion } from './completion.ts';
import { hover } from './hover.ts';
import { keys } from './keys.ts';
import { markedLines } from './marked-lines.ts';
import { wrapping } from './wrapping.ts';

/** The id of the text that tells how to leave the editor. */
export const KEYS_ID = 'editor-keys';

const COLORS = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--c3)' },
  { tag: tags.comment, color: 'var(--soft)' },
  { tag: [tags.string, tags.regexp], color: 'var(--c2)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--c1)' },
  { tag: [tags.typeName, tags.className], color: 'var(--link)' },
]);

export interface Surroundings {
  readonly ask: Ask;
  /** Only the open file asks for its path, which a rename can change. */
  readonly openPath: () => string;
  readonly onCheck: () => void;
}

export function extensionsOf(
  { isCode, isGiven }: { readonly isCode: boolean; readonly isGiven: boolean },
  { ask, openPath, onCheck }: Surroundings,
): Extension {
  const forCode = [
    javascript({ typescript: true }),
    syntaxHighlighting(COLORS),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    completion(ask, openPath),
    hover(ask, openPath),
  ];
  return [
    isCode ? forCode : [],
    EditorState.readOnly.of(isGiven),
    EditorView.contentAttributes.of(() => ({
      'aria-label': openPath(),
      'aria-describedby': KEYS_ID,
      tabindex: '0',
    })),
    keys(onCheck),
    history(),
    search({ top: true }),
    lintGutter(),
    lineNumbers(),
    highlightActiveLineGutter(),
    highlightSpecialChars(),
    wrapping,
    markedLines,
  ];
}
