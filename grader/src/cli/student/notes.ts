/** Notes go to standard error, so that they never mix with a result in JSON. */
export function printNote(text: string): void {
  console.error(`Note: ${text}`);
}
