/**
 * The records in `waivers.jsonl`. A waiver says that a lab was closed without some condition for final grades, and lists the facts of
 * that time. `upgrade/` writes them, and `age/waived.ts` applies them.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { sha256 } from '../../../../files/hash.ts';
import { parseValidJson } from '../../../../files/json.ts';
import { readInput } from '../../../../files/limits.ts';
import { UsageError } from '../../../../usage-error.ts';
import { ownerName } from '../../../names.ts';
import { comparisonPath } from './saved-pairs.ts';

export const WAIVERS_FILE = 'waivers.jsonl';

const Condition = z.enum([
  // A lab that no one collected stays open.
  'collected-labs',
  // No request, suspicion or missing login is open.
  'closed-cases',
  // Staff have confirmed a failure by late days.
  'late-days',
  // Staff have confirmed a failure despite work that came too late, or that is on a branch.
  'ignored-work',
  // No typed row that could end a failure is unused.
  'used-rows',
  // Staff have confirmed a carried-over score that hides better work.
  'carried-score',
  // The marking sheet and `marks.csv` have no mark that is left out.
  'read-marks',
]);
export type Condition = z.infer<typeof Condition>;

const Waiver = z.strictObject({
  /** Without it, the waiver is about each lab. */
  lab: z.string().optional(),
  waives: z.array(Condition),
  /** Until when the lab was collected. Work that staff entered by hand has no such time. */
  collectedAt: z.iso.datetime().optional(),
  /** A stamp for each fact. An archive needs none, because it gets no new facts. */
  facts: z.string().optional(),
  /** The stamps of typed names that were not read as student ids. */
  names: z.string().optional(),
});
export type Waiver = z.infer<typeof Waiver>;

export function readWaivers(folder: string): Waiver[] {
  return textOf(folder, WAIVERS_FILE)
    .split('\n')
    .flatMap((line, index) => {
      const waiver = line.trim() === '' ? [] : parseValidJson(line, Waiver);
      if (waiver !== undefined) return waiver;
      throw new UsageError(
        `${join(folder, WAIVERS_FILE)}, line ${index + 1} is damaged. Restore the file from git or a backup. If you delete the line instead, you may have to confirm some final grades again.`,
      );
    });
}

export function stampOf(fact: string): string {
  return sha256(fact.replaceAll('\r', '')).slice(0, 12);
}

/** For an owner in `lab`, or else for a leaver or a new name. */
export function nameStamp(name: string, lab = ''): string {
  return stampOf(`typed ${lab} ${ownerName(name).toLowerCase()}`);
}

/** Each changes with the files behind it. */
export function stampsOf(
  folder: string,
  lab: string,
): Record<'similar' | 'complete' | 'term' | 'sheet', string> {
  const completions = textOf(folder, 'confirmations.csv').match(/no-more-work[^,;"\r\n]*/g) ?? [];
  return {
    similar: stampOf(`similar ${textOf(folder, comparisonPath(lab))}`),
    complete: stampOf(`complete ${completions.sort()}`),
    term: stampOf(['roster.csv', 'marks.csv', 'adjustments.csv'].map((name) => textOf(folder, name)).join()),
    sheet: stampOf(
      `sheet ${['marking.csv', 'marking.xlsx'].map((name) => textOf(folder, join('oral', name)))}`,
    ),
  };
}

/** Empty if the file doesn't exist. */
export function textOf(folder: string, name: string): string {
  const path = join(folder, name);
  return existsSync(path) ? readInput(path, name.endsWith('.json') ? 'pairs' : 'log').toString() : '';
}
