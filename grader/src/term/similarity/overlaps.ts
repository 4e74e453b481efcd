/** An inverted index: it counts the common fingerprints of a submission and each earlier one, and visits only those that have any. */
export class Overlaps {
  /** By fingerprint: the position of each submission that has it, followed by how often it has it. */
  readonly #holders = new Map<number, number[]>();
  #count = 0;

  /** Adds a submission. Returns for each earlier one how many fingerprints of the two also occur in the other. */
  add(fingerprints: readonly number[]): Uint32Array {
    const position = this.#count++;
    const counts = new Map<number, number>();
    for (const hash of fingerprints) counts.set(hash, (counts.get(hash) ?? 0) + 1);
    const overlaps = new Uint32Array(position);
    for (const [hash, count] of counts) {
      const holders = this.#holders.get(hash) ?? [];
      for (let i = 0; i < holders.length; i += 2) {
        const other = holders[i] ?? 0;
        overlaps[other] = (overlaps[other] ?? 0) + count + (holders[i + 1] ?? 0);
      }
      // Most fingerprints have one holder, and `push` would reserve room for many.
      if (holders.length === 0) this.#holders.set(hash, [position, count]);
      else holders.push(position, count);
    }
    return overlaps;
  }
}
