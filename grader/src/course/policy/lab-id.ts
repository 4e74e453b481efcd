import { parseWholeNumber } from '../../files/numbers.ts';

/** `lab1` to `lab999`. */
export const LAB_ID: RegExp = /^lab[1-9]\d{0,2}$/;

/** The number in a lab id such as `lab3`. Throws `RangeError` for an invalid id. */
export function labNumber(lab: string): number {
  if (!LAB_ID.test(lab)) throw new RangeError(`invalid lab id: ${lab}`);
  return Number(lab.slice(3));
}

/** `Lab 3` for `lab3`. */
export function labName(lab: string): string {
  return `Lab ${labNumber(lab)}`;
}

/** Sorts `lab2` before `lab12`. */
export function byLabNumber(a: string, b: string): number {
  return labNumber(a) - labNumber(b);
}

/** The id of a lab, from `Lab 1`, `lab1` or `1`. */
export function parseLabId(text: string): string {
  if (/^lab\d$/.test(text)) return text;
  const lab = text.toLowerCase().replace(/\s+/g, '');
  const number = parseWholeNumber(lab.replace(/^lab[_-]?/, ''));
  return number === undefined ? lab : `lab${number}`;
}
