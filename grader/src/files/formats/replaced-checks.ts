/** Checks of earlier versions, and the checks that have taken over their job. */
const SUCCESSORS: ReadonlyMap<string, string> = new Map([
  ['lab5/rp-power-cut', 'rp-durable'],
  ['lab6/ps-old-leader', 'ps-late-messages'],
  ['lab6/sn-keeps-entries', 'sn-late-messages'],
  ['lab6/sn-vote', 'sn-late-messages'],
]);

export function successorOf(lab: string, check: string): string | undefined {
  return SUCCESSORS.get(`${lab}/${check}`);
}
