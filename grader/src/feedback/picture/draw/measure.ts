/** SVG doesn't wrap text, and a file is drawn without a browser. So widths are those of the widest usual font, DejaVu Sans. */

/** In px. */
export const FONT_SIZE = 14;
/** How much wider bold text is. */
export const BOLD = 1.14;

/** In em. The first match counts. */
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ ijlI.,:;'/|]/, 0.32],
  [/[ftr()[\]!"-]/, 0.42],
  [/[mMW@%]/, 1],
  [/[wA-Z+=<>#&~^]/, 0.84],
  [/[ -~–]/, 0.63],
];
const OTHER = 1.1;
const known = new Map<string, number>();

export function widthOf(text: string): number {
  let sum = 0;
  for (const character of text) {
    if (!known.has(character))
      known.set(character, WIDTHS.find(([pattern]) => pattern.test(character))?.[1] ?? OTHER);
    sum += known.get(character) ?? OTHER;
  }
  return Math.ceil(sum * FONT_SIZE);
}

/** Breaks after a comma or semicolon, unless that takes more lines than breaking at any space, or leaves a stub. */
export function wrap(text: string, width: number): readonly string[] {
  if (widthOf(text) <= width) return text === '' ? [] : [text];
  const split = (piece: string, [at, ...finer]: readonly RegExp[]): readonly string[] =>
    at && widthOf(piece.trimEnd()) > width ? piece.split(at).flatMap((one) => split(one, finer)) : [piece];
  const words = [/(?<= )/, /(?=.)/u];
  const byWords = filled(split(text, words), width);
  const byClauses = filled(split(text, [/(?<=; )/, /(?<=, )/, ...words]), width);
  return byClauses.length <= byWords.length && widthOf(byClauses[0] ?? '') > width / 2 ? byClauses : byWords;
}

function filled(pieces: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const fits = lines.length > 0 && widthOf(lines.at(-1) + piece.trimEnd()) <= width;
    lines.push(fits ? lines.pop() + piece : piece);
  }
  return lines.map((line) => line.trimEnd());
}
