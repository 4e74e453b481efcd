import type { Outcome } from 'harness/runtime';
import { expect } from 'vitest';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readReference } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';

/** The outcome of one check for a lab's reference with these edits. */
export async function outcomeAfter(
  number: number,
  id: string,
  ...edits: (readonly [find: string | RegExp, replacement: string])[]
): Promise<Outcome | undefined> {
  const lab = readLab(number);
  let files = readReference(lab);
  for (const [find, replacement] of edits) {
    const edited = files.map((file) => ({ ...file, text: file.text.replace(find, replacement) }));
    expect(edited, `the reference after replacing ${find}`).not.toEqual(files);
    files = edited;
  }
  const checks = lab.expected.filter((check) => check.id === id);
  const [judged] = await judgeMany(lab, [{ bundles: await bundled(lab, id, files), checks }], {}, 1);
  return judged?.outcomes.get(id);
}
