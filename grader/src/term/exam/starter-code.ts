import { diffArrays } from 'diff';
import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { starterCodeOf } from '../../course/starter-code.ts';
import { blobIds } from '../../submissions/overlay.ts';

/** Limits the time of a comparison. A file with more changed lines counts as new. */
const MAX_CHANGES = 5000;
/** This many consecutive lines with this many letters and digits are starter code, even in another place. */
const MOVED = { lines: 3, letters: 20 };

/** The starter code of a lab. It is recognized by its content, because the author of a commit can be set to anything. */
export class StarterCode {
  readonly #texts: ReadonlyMap<string, string>;
  readonly #blobs: ReadonlySet<string>;
  readonly #blocks: ReadonlySet<string>;

  constructor(files: readonly SourceFile[]) {
    this.#texts = new Map(files.map(({ path, text }) => [path, text]));
    this.#blobs = new Set(files.flatMap(({ text }) => blobIds(Buffer.from(text))));
    this.#blocks = new Set(files.flatMap(({ text }) => blocksOf(linesOf(text))));
  }

  static of(lab: Lab): StarterCode {
    return new StarterCode(starterCodeOf(lab));
  }

  /** Returns whether a file with this git id is unchanged starter code, regardless of its path. */
  hasBlob(id: string): boolean {
    return this.#blobs.has(id);
  }

  /**
   * Returns for each line of a file whether it is starter code: if the starter file with this path has it in the same
   * order, or if it is part of a block that was moved from any file. Ignores indentation.
   */
  lines(path: string, text: string): readonly boolean[] {
    const lines = linesOf(text);
    const changes = diffArrays(linesOf(this.#texts.get(path) ?? ''), lines, { maxEditLength: MAX_CHANGES });
    const isStarterCode =
      changes?.flatMap(({ added, removed, value }) => (removed ? [] : value.map(() => !added))) ??
      lines.map(() => false);
    for (const [i, block] of blocksOf(lines).entries()) {
      if (block.replace(/\W/g, '').length >= MOVED.letters && this.#blocks.has(block))
        isStarterCode.fill(true, i, i + MOVED.lines);
    }
    return isStarterCode;
  }
}

/** All blocks of consecutive lines. */
function blocksOf(lines: readonly string[]): string[] {
  const count = Math.max(0, lines.length - MOVED.lines + 1);
  return Array.from({ length: count }, (_, i) => lines.slice(i, i + MOVED.lines).join('\n'));
}

function linesOf(text: string): string[] {
  const lines = text.split('\n').map((line) => line.trim());
  // Like git, don't count an empty line after the last newline.
  if (lines.at(-1) === '') lines.pop();
  return lines;
}
