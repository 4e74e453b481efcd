import { type Graded, listResults } from '../src/term/gradebook/facts/results/results.ts';

/** All official results in a private folder. */
export function readResults(folder: string, labs: readonly string[], errors: string[]): Graded[] {
  return listResults(folder, labs, errors).flatMap(({ read }) => read(errors));
}
