/** What the page gives the editor, and what it can ask of it. */
import type { SourceFile } from 'harness/core';
import type { Ref } from 'preact';
import type { Exercise } from '../exercise.ts';
import type { Mark } from './code/marked-lines.ts';

export type { Mark };

export interface EditorHandle {
  /** Opens a file, and leaves the focus where it is. */
  open(path: string): void;
  /** Opens a file and focuses it. With a line, it also scrolls there and highlights it. */
  reveal(path: string, line?: number): void;
}

export interface EditorProps {
  readonly exercise: Exercise;
  /** All files, including the given ones. A text that differs from the editor's replaces it. */
  readonly files: readonly SourceFile[];
  /** Gets all files after each edit, and after a file is added, renamed or deleted. The next `files` must have the change. */
  readonly onChange: (files: readonly SourceFile[]) => void;
  /** Marks follow their lines through edits, until this prop is another array. */
  readonly marks: readonly Mark[];
  /** Called for Ctrl+Enter or Cmd+Enter in the code. The event doesn't reach the page. */
  readonly onCheck: () => void;
  /** The editor's compiler takes a core for a second or two. It starts when this resolves, or when the editor gets the focus. */
  readonly idle: Promise<unknown>;
  readonly handle: Ref<EditorHandle>;
}
