import { formatCount } from '../node/format-count.ts';
import type { Origin } from '../node/output.ts';

/** The prints of some runs as text, each with its time and node. */
export class Transcript {
  /** The beginning, if there were too many prints. */
  #text = '';
  #droppedCount = 0;
  #heading: string | undefined;
  #simulation: object | undefined;

  constructor(private readonly maxCharacters: number) {}

  get isFull(): boolean {
    return this.#text.length >= this.maxCharacters;
  }

  get text(): string {
    if (!this.isFull) return this.#text;
    const more = this.#droppedCount === 0 ? '' : `, before ${formatCount(this.#droppedCount, 'more print')}`;
    return `${this.#text.trimEnd()}\n… cut at ${this.maxCharacters} characters${more}\n`;
  }

  /** The heading appears only if the run prints. */
  startRun(heading: string | undefined): void {
    this.#heading = heading;
    this.#simulation = undefined;
  }

  add(format: () => string, origin: Origin | undefined): void {
    if (this.isFull) {
      this.#droppedCount++;
      return;
    }
    if (origin !== undefined) {
      if ((this.#simulation ?? origin.simulation) !== origin.simulation) this.#heading = 'with new nodes';
      this.#simulation = origin.simulation;
    }
    const heading = this.#heading === undefined ? '' : `── ${this.#heading}\n`;
    this.#heading = undefined;
    const prefix = origin === undefined ? '' : `${String(origin.time).padStart(5)} ms  node ${origin.node}  `;
    const text = format()
      .slice(0, this.maxCharacters)
      .replaceAll('\n', `\n${' '.repeat(prefix.length)}`);
    this.#text += `${heading}${prefix}${text}\n`.slice(0, this.maxCharacters - this.#text.length);
  }
}
