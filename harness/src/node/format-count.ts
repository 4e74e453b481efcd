/** A number with its noun: `1 call`, `2 calls`, `12,000 calls`. */
export function formatCount(count: number, noun: string): string {
  // `toLocaleString` takes 20 ms to load.
  const digits = String(count).replace(/\B(?=(\d{3})+$)/g, ',');
  return `${digits} ${noun}${count === 1 ? '' : 's'}`;
}
