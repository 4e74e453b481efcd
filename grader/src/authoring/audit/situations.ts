/** How often the random runs reach each situation that a lab lists. A bug that needs one which they never reach would pass. */

import { type SituationCount, sumSituations } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { formatCount } from '../../plain-text.ts';
import { table } from '../../terminal-text.ts';
import type { Audited } from './audit.ts';

/** Other code makes other runs of the same faults, so a situation that the reference reaches once may not occur with it. */
const MIN_RUNS = 3;

/** With the reference, in the public checks that draw their runs. */
export function situationsOf(lab: Lab, audited: readonly Audited[]): readonly SituationCount[] {
  const outcomes = audited.find(({ kind }) => kind === 'reference')?.outcomes;
  const counts = lab.expected
    .filter(({ hidden, kind }) => !hidden && kind === 'property')
    .flatMap(({ id }) => outcomes?.get(id)?.situations ?? []);
  return sumSituations(counts).toSorted((a, b) =>
    a.requirement.localeCompare(b.requirement, 'en', { numeric: true }),
  );
}

export function situationTable(counts: readonly SituationCount[]): string {
  const rows = counts.map(({ requirement, title, count }) => [requirement, title, `${count}`]);
  return table([['', 'situation', 'public runs of the reference'], ...rows]);
}

export function situationFaults(lab: Lab, counts: readonly SituationCount[]): string[] {
  return counts.flatMap(({ requirement, title, count }) => [
    ...(lab.requirements.some(({ id }) => id === requirement)
      ? []
      : [`the situation “${title}” is about ${requirement}, which is not in the handout`]),
    ...(count >= MIN_RUNS
      ? []
      : [
          `the situation “${title}” (${requirement}) occurs in ${formatCount(count, 'public run')}, so a bug there could pass; it needs ${MIN_RUNS}`,
        ]),
  ]);
}
