import { Rational } from '../../course/policy/rational.ts';
import { MAX_NUMBER_CHARS } from '../../files/numbers.ts';
import type { PlatformValue } from '../feedback/platform-value.ts';

/** At most two decimals, rounded down, without trailing zeros: `80`, `67.5`. */
export function formatScore(value: Rational): string {
  return value.toFixed2().replace(/\.?0+$/, '');
}

/** Parses a number from Canvas: `1,000.5`, or `1.000,5` with a decimal comma. */
export function parseNumber(text: string, hasDecimalComma: boolean): Rational | undefined {
  if (text.length > MAX_NUMBER_CHARS) return undefined;
  const [point, thousands] = hasDecimalComma ? [',', '.'] : ['.', ','];
  const [whole = '', decimals, ...more] = text.split(point);
  const digits = whole.replaceAll(thousands, '');
  const isGrouped =
    whole === digits ||
    whole.split(thousands).every((part, index) => (index === 0 ? /^\d{1,3}$/ : /^\d{3}$/).test(part));
  if (more.length > 0 || !isGrouped || !/^\d+$/.test(digits) || !/^\d*$/.test(decimals ?? ''))
    return undefined;
  return Rational.parse(decimals === undefined || decimals === '' ? digits : `${digits}.${decimals}`);
}

/** Whether a cell already has this value. `value` has a decimal point. */
export function isSameValue(cell: string, value: string, hasDecimalComma: boolean): boolean {
  if (cell === value) return true;
  const [a, b] = [parseNumber(cell, hasDecimalComma), parseNumber(value, false)];
  return a !== undefined && b !== undefined && a.equals(b);
}

/** Guesses from the cells of an export whether it has decimal commas. Ignores `1,000` and `1.000`, which are ambiguous. */
export function usesDecimalComma(texts: readonly string[], delimiter: string): boolean {
  const commas = texts.filter((text) => /^(\d{1,3}(\.\d{3})+|\d+),\d{1,2}$/.test(text)).length;
  const points = texts.filter((text) => /^(\d{1,3}(,\d{3})+|\d+)\.\d{1,2}$/.test(text)).length;
  return commas === points ? delimiter === ';' : commas > points;
}

/** Scaled to the assignment, with a decimal point, or `EX`. Undefined without a score. */
export function gradeOf(value: PlatformValue, pointsPossible: Rational): string | undefined {
  if (value.kind === 'score') return formatScore(value.percent.times(pointsPossible).over(Rational.of(100)));
  return value.kind === 'exempt' ? 'EX' : undefined;
}
