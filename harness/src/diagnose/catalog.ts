/**
 * The catalog of small changes to code. `expression-changes.ts` and `statement-changes.ts` have its entries. Suggested edits (`repair.ts`)
 * and `audit --mutate` (`mutations.ts`) pick the likely ones, and exams (`questions/mistakes.ts`) those that look like a person's mistake.
 */
import type { Change } from './change.ts';
import { expressionChanges } from './expression-changes.ts';
import type { Site } from './sites.ts';
import { statementChanges } from './statement-changes.ts';
import type { Vocabulary } from './vocabulary.ts';

export function changesAt(site: Site, words: Vocabulary): readonly Change[] {
  return site.isStatement ? [...statementChanges(site, words)] : expressionChanges(site, words);
}

/** The changes that may undo a mistake, given the values that the code had. */
export function likelyChangesAt(site: Site, words: Vocabulary): readonly Change[] {
  // The bundler's helpers, such as the one for `async`, map to the student's lines too.
  if (!site.isStatement && site.text.startsWith('__')) return [];
  return changesAt(site, words).filter(({ odds }) => odds > 0);
}
