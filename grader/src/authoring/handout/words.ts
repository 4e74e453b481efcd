/** This many equal words in a row, in a solution and in another text, are not a coincidence. */
export const SEQUENCE_LENGTH = 14;

const WORD = /[\w$]+|[=!]==|\.\.\.|=>|[=!<>+-]=|&&|\|\||\?\?|\?\.|\+\+|--|[^\s\w$'"`\\/*]/gu;

/**
 * Splits a text into words and operators. Ignores formatting, quotes, comment markers and escapes, so that code gives the
 * same words in a file, a comment, Markdown, JSON or a bundle.
 */
export function words(text: string): string[] {
  const plain = text
    .replace(/\\u([0-9a-fA-F]{4})|\\u\{([0-9a-fA-F]{1,5})\}/g, (_, short?: string, long?: string) =>
      String.fromCodePoint(Number.parseInt(short ?? long ?? '', 16)),
    )
    .replace(/\\[nrt]/g, ' ');
  return plain.match(WORD) ?? [];
}

/** All sequences of `length` consecutive words. */
export function sequencesOf(list: readonly string[], length: number): string[] {
  return list.slice(length - 1).map((_, i) => list.slice(i, i + length).join(' '));
}
