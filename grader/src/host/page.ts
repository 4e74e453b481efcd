/** The host of a page. It has one lab and no disk, so its worker downloads all that is needed, and calls `supply` before a check. */
import type { SourceFile } from 'harness/core';
import type { Host } from './host.ts';
import type { Labels } from './labels.ts';

export interface Supplies {
  /** The address of the judge's worker. */
  readonly judgeUrl: string;
  readonly labels: Labels | undefined;
  /** The requirements that have an example. */
  readonly exampleIds: readonly string[];
  /** `harness/src/student.ts` with its imports, and the standard library in `lib/`. */
  readonly declarations: readonly SourceFile[];
}

let supplies: Supplies | undefined;

export function supply(downloaded: Supplies): void {
  supplies = downloaded;
}

export function supplied(): Supplies {
  if (supplies === undefined) throw new Error('Internal error: the lab is not downloaded yet');
  return supplies;
}

export const nodeVersion: Host['nodeVersion'] = 'none';

export const judgeProgram: Host['judgeProgram'] = () => supplied().judgeUrl;

export const labelsOf: Host['labelsOf'] = () => supplied().labels;

export const hasExample: Host['hasExample'] = (_lab, id) => supplied().exampleIds.includes(id);

export const commandLine: Host['commandLine'] = (name, args) => `npm run ${name} -- ${args}`;
