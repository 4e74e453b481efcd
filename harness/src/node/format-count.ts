/** Numbers in messages. */

/** A whole number, such as `12,000`. `toLocaleString` takes 20 ms to load. */
export function formatNumber(number: number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** A number with its noun: `1 call`, `2 calls`, `12,000 calls`. */
export function formatCount(count: number, noun: string, plural = `${noun}s`): string {
  return `${formatNumber(count)} ${count === 1 ? noun : plural}`;
}
