import { clearScreenDown, createInterface, cursorTo, type Interface, moveCursor } from 'node:readline';
import { scriptText } from './script-text.ts';

const PROMPT = '> ';
const HISTORY_SIZE = 500;

/** Reads commands from a person or a script, and prints above the line that is being typed. */
export class Terminal {
  /** Returns the completions of a line's last word, and that word. */
  complete: (line: string, history: readonly string[]) => [string[], string] = (line) => [[], line];
  readonly #output: NodeJS.WritableStream;
  readonly #hasPrompt: boolean;
  readonly #lines: Interface;
  /** Lines that arrived while a command ran. */
  readonly #queue: string[] = [];
  #history: readonly string[] = [];
  #reader: ((line: string | undefined) => void) | undefined;
  #command: AbortController | undefined;
  #isClosed = false;

  constructor(input: NodeJS.ReadableStream, output: NodeJS.WritableStream, hasPrompt: boolean) {
    this.#output = output;
    this.#hasPrompt = hasPrompt;
    this.#lines = createInterface({
      input: hasPrompt ? input : scriptText(input),
      ...(hasPrompt && { output }),
      terminal: hasPrompt,
      prompt: '',
      historySize: HISTORY_SIZE,
      completer: (line: string) => this.complete(line, this.#history),
    });
    this.#lines.on('history', (history) => {
      this.#history = history;
    });
    this.#lines.on('line', (line) => this.#onLine(line));
    this.#lines.on('SIGINT', () => this.#onInterrupt());
    // readline would suspend only this process, and the shell would keep waiting for its parent.
    this.#lines.on('SIGTSTP', () => {});
    this.#lines.on('close', () => {
      this.#isClosed = true;
      if (hasPrompt && this.#reader !== undefined) output.write('\n');
      this.#deliver(undefined);
    });
  }

  /** The next line, with the signal of Ctrl+C during its command. `undefined` at the end of the input. */
  async read(): Promise<{ readonly line: string; readonly signal: AbortSignal } | undefined> {
    this.#command = undefined;
    let line = this.#queue.shift();
    if (line !== undefined && this.#hasPrompt) this.print(`${PROMPT}${line}`);
    if (line === undefined && !this.#isClosed) {
      line = await new Promise<string | undefined>((resolve) => {
        this.#reader = resolve;
        this.#lines.setPrompt(PROMPT);
        if (this.#hasPrompt) this.#lines.prompt(true);
      });
    }
    this.#command = new AbortController();
    return line === undefined ? undefined : { line, signal: this.#command.signal };
  }

  print(text: string): void {
    if (!this.#hasPrompt || this.#isClosed) {
      this.#output.write(`${text}\n`);
      return;
    }
    const { rows } = this.#lines.getCursorPos();
    this.#erase(rows);
    // readline moves up by the rows of a wrapped line before it draws that line again.
    this.#output.write(`${text}\n${'\n'.repeat(rows)}`);
    this.#lines.prompt(true);
  }

  /** Cancels the running command, and reads no more. */
  close(): void {
    this.#queue.length = 0;
    this.#command?.abort();
    if (!this.#isClosed) this.#lines.close();
  }

  #onLine(line: string): void {
    if (this.#reader !== undefined) {
      this.#deliver(line);
      return;
    }
    // A pasted line is shown when its turn comes, so that each answer follows its command.
    if (this.#hasPrompt) this.#erase(1);
    this.#queue.push(line);
  }

  #deliver(line: string | undefined): void {
    this.#lines.setPrompt('');
    this.#reader?.(line);
    this.#reader = undefined;
  }

  #onInterrupt(): void {
    if (this.#command?.signal.aborted === false) {
      this.#queue.length = 0;
      this.#command.abort();
    } else if (this.#lines.line === '') this.close();
    else {
      this.#lines.write(null, { ctrl: true, name: 'e' });
      this.#lines.write(null, { ctrl: true, name: 'u' });
    }
  }

  #erase(rowsAbove: number): void {
    moveCursor(this.#output, 0, -rowsAbove);
    cursorTo(this.#output, 0);
    clearScreenDown(this.#output);
  }
}
