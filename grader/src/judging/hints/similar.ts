import { distance } from 'fastest-levenshtein';

/** Shorter names that differ in one letter are usually both intended, such as `ask` and `ack`. */
const MIN_LENGTH = 5;

function normalize(name: string): string {
  return name.toLowerCase().replace(/[-_ :./]/g, '');
}

/** Whether two names differ only in case and separators, in one letter, or in the order of two letters. */
export function isTypo(first: string, second: string): boolean {
  const [a, b] = [normalize(first), normalize(second)];
  if (a === b) return first !== second;
  if (Math.max(a.length, b.length) < MIN_LENGTH || a.replace(/\d/g, '') === b.replace(/\d/g, ''))
    return false;
  const isAnagram = [...a].sort().join('') === [...b].sort().join('');
  return distance(a, b) <= (isAnagram ? 2 : 1);
}
