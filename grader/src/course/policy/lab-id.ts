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
