import type { ExpectedCheck } from '../../course/catalogue.ts';
import type { Terminal } from '../../terminal-text.ts';

type Progress =
  | { readonly type: 'planned'; readonly checks: number }
  | { readonly type: 'started' | 'ended' | 'repeated'; readonly check: ExpectedCheck };

export class ProgressCount {
  #planned = 0;
  #ended = 0;

  /** Returns the progress as a line. */
  take(progress: Progress): string {
    if (progress.type === 'planned') this.#planned = progress.checks;
    if (progress.type === 'ended') this.#ended++;
    const count = `${String(this.#ended).padStart(String(this.#planned).length)}/${this.#planned}`;
    const what = progress.type === 'planned' ? 'structure and types' : progress.check.title;
    return `${count}  ${what}`;
  }
}

/** Shows progress in a single updating line, if the output is a terminal. */
export class ProgressLine {
  readonly #stream: NodeJS.WriteStream;
  readonly #terminal: Terminal;
  readonly #count = new ProgressCount();
  #shown = false;

  constructor(stream: NodeJS.WriteStream, terminal: Terminal) {
    this.#stream = stream;
    this.#terminal = terminal;
  }

  take(progress: Progress): void {
    const text = this.#count.take(progress);
    if (this.#stream.isTTY === true) this.#show(text);
  }

  /** Clears the updating line. */
  clear(): void {
    if (this.#shown) this.#stream.write('\r\u001b[2K');
    this.#shown = false;
  }

  #show(text: string): void {
    this.#shown = true;
    this.#stream.write(`\r\u001b[2K${this.#terminal.colour.dim(text.slice(0, this.#terminal.width - 1))}`);
  }
}
