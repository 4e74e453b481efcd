/** Renders numbered lines of code. A long line continues on further rows, and a `^` stays below its character. */
import stringWidth from 'string-width';
import { plainText } from '../../plain-text.ts';
import type { Terminal } from '../../terminal-text.ts';

const GUTTER = /^.*?│ ?/;
const POINTER = /^ +│ \s*\^$/;

export function frameLines(frame: string, { width, colour }: Terminal): readonly string[] {
  const lines = plainText(frame).replaceAll('\t', ' ').split('\n');
  return lines.flatMap((line, i) => {
    if (POINTER.test(line)) return [];
    const gutter = GUTTER.exec(line)?.[0] ?? '';
    const blank = gutter.replace(/[^│]/g, ' ');
    const piecesOf = (text: string): string[] => cutAt(width - gutter.length, text.slice(gutter.length));
    const rows = piecesOf(line)
      .map((piece, k) => (k === 0 ? gutter : blank) + piece)
      .map((row) => (line.startsWith('▸') ? colour.bold(row) : row));
    const next = lines[i + 1] ?? '';
    if (!POINTER.test(next)) return rows;
    const pointer = piecesOf(next);
    return rows.toSpliced(pointer.length, 0, blank + pointer.at(-1));
  });
}

/** Ignores words, so that a line and its pointer are cut at the same columns. */
function cutAt(width: number, text: string): string[] {
  const pieces: string[] = [];
  let piece = '';
  for (const character of text) {
    if (stringWidth(piece + character) > width) {
      pieces.push(piece);
      piece = '';
    }
    piece += character;
  }
  return [...pieces, piece];
}
