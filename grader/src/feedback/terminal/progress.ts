import type { ExpectedCheck } from '../../course/catalogue.ts';
import type { Progress as CheckProgress } from '../../judging/judge/events.ts';
import { nextFailure } from '../../judging/points/next-failure.ts';
import type { Terminal } from '../../terminal-text.ts';
import { canRedraw } from '../../terminal-text.ts';
import { CHECK_MARKS } from '../check-marks.ts';

type Progress = CheckProgress | { readonly type: 'ended'; readonly check: ExpectedCheck };

/** Without a terminal, there is a line for so many checks. */
const CHECKS_PER_LINE = 10;

export class ProgressCount {
  #planned = 0;
  #activity = 'structure and types';
  #cross = '';
  readonly #ended = new Set<string>();

  get ended(): number {
    return this.#ended.size;
  }

  /** Returns the progress as a line. */
  take(progress: Progress): string {
    if (progress.type === 'scored') {
      const next = nextFailure(progress.result);
      return next ? `Following the ${next.isWarning ? 'warning' : 'failure'} back` : '';
    }
    if (progress.type === 'planned') this.#planned = progress.checks;
    if (progress.type === 'ended') this.#ended.add(progress.check.id);
    if (progress.type === 'failing') this.#cross = `${CHECK_MARKS.fail} ${progress.stage} fails · `;
    if ('check' in progress) this.#activity = progress.check.title;
    const count = `${String(this.ended).padStart(String(this.#planned).length)}/${this.#planned}`;
    return `${this.#cross}Checking  ${count}  ${this.#activity}`;
  }
}

/** A line of progress is faint, unless it has bad news. */
export function dimmed({ colour }: Terminal, line: string): string {
  const cross = CHECK_MARKS.fail;
  return line.startsWith(cross) ? colour.red(cross) + line.slice(cross.length) : colour.dim(line);
}

/** Shows progress in a single updating line if the output is a terminal, and otherwise in a few lines of the log. */
export class ProgressLine {
  readonly #stream: NodeJS.WriteStream;
  readonly #log: NodeJS.WriteStream;
  readonly #terminal: Terminal;
  readonly #count = new ProgressCount();
  #shown = false;

  constructor(stream: NodeJS.WriteStream, log: NodeJS.WriteStream, terminal: Terminal) {
    this.#stream = stream;
    this.#log = log;
    this.#terminal = terminal;
  }

  take(progress: Progress): void {
    const before = this.#count.ended;
    const text = this.#count.take(progress);
    const { ended } = this.#count;
    if (canRedraw(this.#stream)) this.#show(text);
    else if (progress.type === 'scored' && text !== '') this.#log.write(`${text}\n`);
    else if (progress.type === 'failing' || (ended > before && ended % CHECKS_PER_LINE === 0))
      this.#log.write(`${text}\n`);
  }

  /** Clears the updating line. */
  clear(): void {
    if (this.#shown) this.#stream.write('\r\u001b[2K');
    this.#shown = false;
  }

  #show(text: string): void {
    this.#shown = true;
    this.#stream.write(`\r\u001b[2K${dimmed(this.#terminal, text.slice(0, this.#terminal.width - 1))}`);
  }
}
