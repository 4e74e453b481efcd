/** The value of an own property. Runs no code of the submission, because it doesn't call getters. */
export function ownValue(holder: unknown, key: string): unknown {
  const isObject = (typeof holder === 'object' && holder !== null) || typeof holder === 'function';
  return isObject ? Object.getOwnPropertyDescriptor(holder, key)?.value : undefined;
}
