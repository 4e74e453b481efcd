import type { Result } from '../../../../judging/result/schema.ts';

interface Submitted {
  readonly lab: string;
  /** The student or group. Two submissions of the same owner are never reported. */
  readonly owner: string;
  /** The name of the owner in the report. */
  readonly name: string;
  readonly result: Result | undefined;
}

/** Students or groups who submitted the same code. */
interface Identical {
  readonly lab: string;
  readonly names: readonly string[];
}

/** Finds equal submissions of different owners, ignoring line ends, trailing spaces and untouched starter code. */
export function findIdentical(submissions: readonly Submitted[]): readonly Identical[] {
  const byCode = new Map<string, Submitted[]>();
  for (const one of submissions) {
    const code = one.result?.grading?.hashes.code;
    if (code !== undefined)
      byCode.set(`${one.lab} ${code}`, [...(byCode.get(`${one.lab} ${code}`) ?? []), one]);
  }
  const found = new Map<string, Identical>();
  for (const same of byCode.values()) {
    if (new Set(same.map(({ owner }) => owner)).size === 1) continue;
    const [lab = ''] = same.map((one) => one.lab);
    const names = [...new Set(same.map(({ name }) => name))].sort();
    // The same students can have several equal submissions.
    found.set([lab, ...names].join(), { lab, names });
  }
  return [...found.values()];
}

export function formatIdentical({ names }: Identical): string {
  return `identical submissions: ${names.join(', ')}`;
}
