/** Shows one of the visitor's files in CodeMirror, and keeps the undo history, cursor and scroll position of each. */
import { isolateHistory } from '@codemirror/commands';
import { EditorState, type StateEffect, type TransactionSpec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { SourceFile } from 'harness/core';
import { changeBetween } from './code/change-between.ts';
import { withErrors } from './code/errors.ts';
import { extensionsOf } from './code/extensions.ts';
import { setMarks, setRevealed } from './code/marked-lines.ts';
import type { LanguageClient } from './language/client.ts';
import type { Ask, CodeError } from './language/questions.ts';
import type { Mark } from './props.ts';

interface Document {
  /** As the page has it. Until the first edit, its line ends can differ from those in `state`. */
  file: SourceFile;
  state: EditorState;
  scroll?: StateEffect<unknown> | undefined;
}

export interface DocumentsListener {
  readonly onChange: (files: readonly SourceFile[]) => void;
  readonly onOpen: (path: string) => void;
  readonly onCheck: () => void;
}

/** As in `harness/core`, whose import would bring the judge into the page's own script. */
const isCode = (path: string): boolean => path.endsWith('.ts');

export class Documents {
  readonly view: EditorView;
  language: LanguageClient | undefined;
  readonly #given: readonly string[];
  readonly #listener: DocumentsListener;
  #documents: Document[] = [];
  #open: Document | undefined;

  constructor(given: readonly string[], listener: DocumentsListener) {
    this.#given = given;
    this.#listener = listener;
    this.view = new EditorView({
      dispatchTransactions: (transactions, view) => {
        view.update(transactions);
        const open = this.#open;
        if (open === undefined) return;
        open.state = view.state;
        if (!transactions.some(({ docChanged }) => docChanged)) return;
        open.file = { path: open.file.path, text: view.state.doc.toString() };
        this.#report();
      },
    });
  }

  /** Takes over the page's files. Undo brings back a text that they replace. */
  setFiles(files: readonly SourceFile[]): void {
    this.#documents = files.map((file) => {
      const known = this.#find(file.path);
      if (known === undefined) return this.#create(file);
      if (known.file.text !== file.text) {
        const changes = changeBetween(known.state.doc.toString(), known.state.toText(file.text).toString());
        this.#update(known, { changes, annotations: isolateHistory.of('full') });
      }
      known.file = file;
      return known;
    });
    if (this.#open !== undefined && this.#documents.includes(this.#open)) return;
    const first = files.find(({ path }) => !this.#given.includes(path)) ?? files[0];
    if (first !== undefined) this.open(first.path);
  }

  open(path: string): void {
    const next = this.#find(path);
    if (next === undefined || next === this.#open) return;
    if (this.#open !== undefined) this.#open.scroll = this.view.scrollSnapshot();
    this.#open = next;
    this.#dropCaret();
    this.view.setState(next.state);
    // `scrollIntoView` would also scroll the page, which on a phone begins with the handout.
    if (next.scroll === undefined) this.view.scrollDOM.scrollTo(0, 0);
    // A focus before the next frame makes CodeMirror restore the last file's position. The snapshot overrides it.
    this.view.dispatch({ effects: next.scroll ?? this.view.scrollSnapshot() });
    this.#listener.onOpen(path);
  }

  reveal(path: string, line?: number): void {
    if (this.#find(path) === undefined) return;
    this.open(path);
    this.view.focus();
    if (line === undefined) return;
    const { doc } = this.view.state;
    // The file may have become shorter since the check.
    const { from, text } = doc.line(Math.max(1, Math.min(line, doc.lines)));
    this.view.dispatch({
      selection: { anchor: from + text.length - text.trimStart().length },
      effects: [setRevealed.of(from), EditorView.scrollIntoView(from, { y: 'center' })],
    });
  }

  add(path: string): void {
    this.#documents.push(this.#create({ path, text: '' }));
    this.#report();
    this.reveal(path);
  }

  /** The file keeps its undo history. */
  renameOpen(path: string): void {
    if (this.#open === undefined) return;
    this.#open.file = { path, text: this.#open.file.text };
    this.#report();
    this.#listener.onOpen(path);
    this.view.focus();
  }

  deleteOpen(): void {
    this.setFiles(this.#documents.filter((one) => one !== this.#open).map(({ file }) => file));
    this.#report();
    this.view.focus();
  }

  showMarks(marks: readonly Mark[]): void {
    for (const one of this.#documents)
      this.#update(one, { effects: setMarks.of(marks.filter(({ path }) => path === one.file.path)) });
  }

  /** Asks for the errors of all files, and shows them. Returns nothing if the code has changed meanwhile. */
  async showErrors(): Promise<readonly CodeError[] | undefined> {
    const asked = new Map(this.#documents.map(({ file, state }) => [file.path, state.doc]));
    const errors = (await this.#ask('errors', undefined)) ?? [];
    if (this.#documents.some(({ file, state }) => asked.get(file.path) !== state.doc)) return undefined;
    for (const one of this.#documents) {
      const own = errors.filter(({ path }) => path === one.file.path);
      this.#update(one, withErrors(one.state, own));
    }
    return errors;
  }

  readonly #ask: Ask = async (kind, about) => {
    const code = this.#documents
      .filter(({ file }) => isCode(file.path))
      .map(({ file, state }) => ({ path: file.path, text: state.doc.toString() }));
    return await this.language?.ask(kind, about, code);
  };

  #create(file: SourceFile): Document {
    const extensions = extensionsOf(
      { isCode: isCode(file.path), isGiven: this.#given.includes(file.path) },
      { ask: this.#ask, openPath: () => this.#open?.file.path ?? '', onCheck: this.#listener.onCheck },
    );
    return { file, state: EditorState.create({ doc: file.text, extensions }) };
  }

  #find(path: string): Document | undefined {
    return this.#documents.find(({ file }) => file.path === path);
  }

  /** The browser keeps its caret in code that has lost the focus, and scrolls to it when the focus returns. */
  #dropCaret(): void {
    const caret = getSelection();
    if (!this.view.hasFocus && caret && this.view.contentDOM.contains(caret.anchorNode))
      caret.removeAllRanges();
  }

  /** Changes a document, open or not, without reporting it as the visitor's edit. */
  #update(document: Document, spec: TransactionSpec): void {
    const transaction = document.state.update(spec);
    document.state = transaction.state;
    document.scroll = document.scroll?.map(transaction.changes);
    if (document === this.#open) this.view.update([transaction]);
  }

  #report(): void {
    this.#listener.onChange(this.#documents.map(({ file }) => file));
  }
}
