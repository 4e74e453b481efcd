/** Playing takes much longer than looking, so laws that start from the same term share its grades. */
import { allGrades, type Play, played } from './play.ts';
import type { Term } from './terms.ts';

/** By the JSON of the term. */
const known = new Map<string, ReturnType<typeof allGrades>>();

/** For a term that was played to its end, with no further command. */
export function rememberGrades(play: Play) {
  const grades = allGrades(play);
  known.set(JSON.stringify(play.term), grades);
  return grades;
}

/** Plays the term only if no law has done so yet. */
export async function gradesAfter(term: Term) {
  return known.get(JSON.stringify(term)) ?? played(term, rememberGrades);
}
