export const QUESTION_COUNT = 10;

/** Returns the positions of the ticked boxes of each question, starting at 1. Throws `NotImplemented` if there are none. */
export function tickedBoxes(sheet: string): ReadonlyMap<number, readonly number[]> {
  const ticked = new Map<number, number[]>();
  let current: number[] = [];
  let position = 0;
  for (const line of sheet.replace(/^\uFEFF/, '').split(/\r\n|\r|\n/)) {
    const question = /^## (\d+)\./.exec(line)?.[1];
    if (question !== undefined) {
      current = ticked.get(Number(question)) ?? [];
      ticked.set(Number(question), current);
      position = 0;
    }
    const box = /^\s*[-*] \[( ?[xX]? ?)\]/.exec(line)?.[1];
    if (box === undefined) continue;
    position++;
    if (box.trim() !== '') current.push(position);
  }
  if ([...ticked.values()].every((boxes) => boxes.length === 0)) {
    throw Object.assign(new Error('questions.md has no ticked boxes yet'), { name: 'NotImplemented' });
  }
  return ticked;
}
