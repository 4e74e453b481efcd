import { sha256 } from '../../../../files/hash.ts';
import type { Graded } from '../results/results.ts';

/** The points, and a checksum of the code and of what each check earned. Grading again with the same outcome keeps it. */
export function resultName({ result, grading: { hashes } }: Graded): string {
  const earned = result.checks.map(({ id, earned }) => `${id} ${earned}`).sort();
  return `${result.points}x${sha256(JSON.stringify([hashes.syntax ?? hashes.files, earned])).slice(0, 6)}`;
}

/** Points that stand in for a released result must come up again if work counts again. */
export const NO_RESULT = '0x000000';
