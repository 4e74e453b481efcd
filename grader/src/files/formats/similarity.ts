import { isFields } from './fields.ts';

const MIN_PAGES = 60;

/** Converts a comparison of any version. Version 1 wrote pages for the same pairs, but didn't store their names. */
export function upgradeComparison(json: unknown): unknown {
  if (!isFields(json)) return json;
  const { pairs, threshold } = json;
  if (!Array.isArray(pairs) || !pairs.every(isFields) || pairs.some((pair) => 'page' in pair)) return json;
  let pageCount = 0;
  return {
    ...json,
    pairs: pairs.map((pair, index) =>
      Number(pair.overlap) > 0 && (index < MIN_PAGES || Number(pair.similarity) >= Number(threshold))
        ? { ...pair, page: `pair-${String(++pageCount).padStart(3, '0')}.html` }
        : pair,
    ),
  };
}
