import type { Outcome } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';

interface Audited {
  readonly name: string;
  readonly outcomes: ReadonlyMap<string, Outcome>;
}

const MARKS = { pass: '.', fail: 'x', inconclusive: '?' } as const;

/** The output of `audit --full`: a row for each seeded bug, and a column for each check. */
export function formatMatrix({ expected }: Lab, mutants: readonly Audited[]): string {
  const legend = expected.map(({ id }, i) => `${String(i + 1).padStart(3)} ${id}`);
  const rows = mutants.map(({ name, outcomes }) => {
    const marks = expected.map(({ id }) => MARKS[outcomes.get(id)?.verdict ?? 'inconclusive']);
    return `${name.padEnd(32)} ${marks.join('')}`;
  });
  return [...legend, '', ...rows, ''].join('\n');
}
