export const DEFAULT_SEARCH_FACTOR = 10;

/** How many times their usual runs the random checks make in official grading. */
export function searchFactorOf({ searchFactor }: { readonly searchFactor?: number | undefined }): number {
  return searchFactor ?? DEFAULT_SEARCH_FACTOR;
}
