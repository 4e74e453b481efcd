/** Exact arithmetic takes quadratic time in the digits, and no spreadsheet writes nearly as many. */
export const MAX_NUMBER_CHARS = 100;

const PLAIN = /^-?\d+(\.\d+)?$/;
const WRITTEN = /^([+\-−–]?) ?(\d*)(?:[.,](\d*))?(e[+-]?\d{1,2})?$/i;

/**
 * A number as people and spreadsheets write it, such as `+2,5` or `−.5`, as a plain decimal: `2.5`, `-0.5`. Undefined for any other
 * text. Points and days are below 1,000, so a comma never separates thousands.
 */
export function parseDecimal(text: string): string | undefined {
  if (text.length > MAX_NUMBER_CHARS) return undefined;
  if (PLAIN.test(text)) return text;
  const [, sign = '', whole = '', fraction = '', exponent] = WRITTEN.exec(text.trim()) ?? [];
  if (whole + fraction === '') return undefined;
  const decimal = `${sign === '' || sign === '+' ? '' : '-'}${whole || '0'}${fraction && `.${fraction}`}`;
  const plain = exponent === undefined ? decimal : String(Number(decimal + exponent));
  return PLAIN.test(plain) ? plain : undefined;
}

/** An id without the `.0` of a program that took it for a number. Leading zeros stay. */
export function plainId(text: string): string {
  return text.replace(/^(\d+)[.,]00?$/, '$1');
}

/** A whole number, also as `3.0` or `3,00`. Undefined for any other text, and for `1,000`, which is ambiguous. */
export function parseWholeNumber(text: string): number | undefined {
  const value = Number(parseDecimal(text));
  return Number.isSafeInteger(value) && !/^[1-9]\d{0,2},000$/.test(text) ? value : undefined;
}
