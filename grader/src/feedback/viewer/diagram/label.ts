import { plainText } from '../../../plain-text.ts';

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
