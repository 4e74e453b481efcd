/** Refuses options that a function doesn't have. Labs are bundled without a type check, so nothing else would notice them. */

/** A mistake in the lab, so the check has no verdict on the submission. */
export class UnknownOption extends Error {}

/** Lists the options of `T`, or of all its cases. The compiler keeps such a list complete. */
export type OptionNames<T> = Readonly<Record<T extends unknown ? keyof T : never, true>>;

export function requireKnownOptions(place: string, options: object, known: object): void {
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(known, name)) continue;
    const names = Object.keys(known);
    const advice = names.length === 0 ? 'It has no options.' : `Its options are ${names.join(', ')}.`;
    throw new UnknownOption(`Unknown option \`${name}\` of ${place}. ${advice}`);
  }
}
