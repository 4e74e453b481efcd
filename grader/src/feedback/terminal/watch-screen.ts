import { heightOf, type Paper, paperOf, truncated } from '../../paper.ts';

/** Formats a text in at most `height` lines, if there is a limit. */
export type View = (paper: Paper, height?: number) => string;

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
    stream.on('resize', () => this.#draw());
  }

  show(view: View, status = ''): void {
    this.#view = view;
    this.#status = status;
    if (this.#stream.isTTY) this.#draw();
    else this.#append(view, status);
  }

  #append(view: View, status: string): void {
    const text = [view(paperOf(this.#stream)), status].filter((part) => part !== '').join('\n\n');
    if (text !== '') this.#stream.write(`${text}\n\n`);
  }

  /** Replaces the status line. */
  showProgress(status: string): void {
    this.#status = status;
    if (this.#stream.isTTY) this.#stream.write(CLEAR_LINE + this.#statusLine());
  }

  #draw(): void {
    const { rows } = this.#stream;
    // Some terminals report a size of 0.
    const text = this.#view(paperOf(this.#stream), rows > 0 ? rows - 1 : undefined);
    const lines = heightOf(text) === 0 ? [] : text.split('\n').map((line) => this.#cut(line));
    this.#stream.write(CLEAR_SCREEN + [...lines, this.#statusLine()].join('\n'));
  }

  #statusLine(): string {
    return paperOf(this.#stream).colour.dim(this.#cut(this.#status));
  }

  /** A terminal can be narrower than any paper, and tabs have no fixed width. */
  #cut(line: string): string {
    const paper = paperOf(this.#stream);
    return truncated({ ...paper, width: this.#stream.columns || paper.width }, line.replaceAll('\t', '  '));
  }
}
