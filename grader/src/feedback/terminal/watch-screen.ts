import { canRedraw, heightOf, type Terminal, terminalOf, truncated } from '../../terminal-text.ts';
import type { Links } from './finding-text.ts';
import { dimmed } from './progress.ts';

/** Formats a text in at most `height` lines, if there is a limit. */
export type View = (terminal: Terminal, height?: number, links?: Links) => string;

type Stream = Pick<NodeJS.WriteStream, 'isTTY' | 'columns' | 'rows' | 'write' | 'on'>;

const CLEAR_SCREEN = '\u001b[2J\u001b[H';
const CLEAR_LINE = '\r\u001b[2K';

/** One view with a status line below it, which fit the terminal. Other streams get each view in full. */
export class WatchScreen {
  readonly #stream: Stream;
  #view: View = () => '';
  #status = '';

  constructor(stream: Stream) {
    this.#stream = stream;
    if (canRedraw(stream)) stream.on('resize', () => this.#draw());
  }

  show(view: View, status = ''): void {
    this.#view = view;
    this.#status = status;
    if (canRedraw(this.#stream)) this.#draw();
    else this.#append(view, status);
  }

  #append(view: View, status: string): void {
    const text = [view(terminalOf(this.#stream)), status].filter((part) => part !== '').join('\n\n');
    if (text !== '') this.#stream.write(`${text}\n\n`);
  }

  /** Replaces the status line. */
  showProgress(status: string): void {
    this.#status = status;
    if (canRedraw(this.#stream)) this.#stream.write(CLEAR_LINE + this.#statusLine());
  }

  #draw(): void {
    const { rows } = this.#stream;
    // Some terminals report a size of 0.
    const text = this.#view(terminalOf(this.#stream), rows > 0 ? rows - 1 : undefined);
    const lines = heightOf(text) === 0 ? [] : text.split('\n').map((line) => this.#cut(line));
    this.#stream.write(CLEAR_SCREEN + [...lines, this.#statusLine()].join('\n'));
  }

  #statusLine(): string {
    return dimmed(terminalOf(this.#stream), this.#cut(this.#status));
  }

  /** A window can be narrower than the narrowest text, and tabs have no fixed width. */
  #cut(line: string): string {
    const terminal = terminalOf(this.#stream);
    return truncated(
      { ...terminal, width: this.#stream.columns || terminal.width },
      line.replaceAll('\t', '  '),
    );
  }
}
