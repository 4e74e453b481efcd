/** Makes names, numbers and untrusted text fit for printing. */
export { formatCount, formatNumber } from 'harness/trace';

/** Control characters, invisible characters, and characters that change the direction of text. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;
/** Persian, Indic scripts and Mongolian spell words with joiners and separators, which follow one of their letters. */
const SPELLING = /(?![\0-\u058f])[\p{L}\p{M}][\u061c\u180e\u200c-\u200f]$/u;

/** Makes text from a submission safe to print. Control characters are escaped, except for tabs and newlines. */
export function plainText(text: string): string {
  return text.replace(UNPRINTABLE, (character, at: number) =>
    character === '\t' || character === '\n' || SPELLING.test(text.slice(Math.max(0, at - 2), at + 1))
      ? character
      : `\\u{${character.codePointAt(0)?.toString(16)}}`,
  );
}

/** `normalize` in linear time. It sorts the accents of a letter in quadratic time, so a joiner splits a run of more than 30. */
export function normalized(text: string, form: 'NFC' | 'NFKD' = 'NFC'): string {
  return text.replace(/[\p{M}\p{Gr_Ext}]{30}(?=[\p{M}\p{Gr_Ext}])/gu, '$&\u034f').normalize(form);
}

/**
 * Formats text from a submission as one line of at most `most` characters. Invisible and bidirectional
 * characters are escaped.
 */
export function label(text: string, most: number): string {
  // A message can be 100 KB long, so only process the part that may fit.
  const near = text.slice(0, most * 2 + 2);
  const plain = plainText(near.replace(/\s+/g, ' '));
  const characters = [...plain];
  const fits = characters.length <= most && near.length === text.length;
  return fits ? plain : `${characters.slice(0, Math.max(1, most - 1)).join('')}…`;
}

/** Leaves out the middle of a very long text, because its end often has a result. */
export function abridged(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  // The cuts may have split a character.
  return `${text.slice(0, maxLength / 2)}…${text.slice(-maxLength / 2)}`.replace(/\p{Surrogate}/gu, '');
}
