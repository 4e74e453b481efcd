/**
 * The snapshots by which `age/was-final.ts` keeps old grades final. A snapshot is a line in `seen.jsonl`: `at` says until when the lab
 * was collected, and `hash` lists a short stamp for each of its facts.
 */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { parseLabId } from '../../../course/policy/lab-id.ts';
import { type Row, readTableFile } from '../../../files/csv.ts';
import { sha256 } from '../../../files/hash.ts';
import { parseValidJson } from '../../../files/json.ts';
import { readInput } from '../../../files/limits.ts';
import { listFiles } from '../../../files/list.ts';
import { now } from '../../../files/times.ts';
import { once } from '../../lookup.ts';
import { ownerName } from '../../names.ts';
import { isOlderThan } from '../folder/folder-format.ts';
import { comparisonPath } from './saved-pairs.ts';

const Collection = z.object({
  lab: z.string(),
  what: z.enum(['github', 'download']),
  at: z.iso.datetime(),
  isFileDate: z.boolean().optional(),
});
const Release = z.object({ lab: z.string(), at: z.string() });
const Requests = z.array(z.object({ lab: z.string(), url: z.string() }));
const Line = z.object({ what: z.string() });
const Snapshot = Line.extend({ hash: z.string() });
const Observations = z.object({
  searches: z.array(
    z.object({ lab: z.string(), findings: z.array(z.object({ commit: z.string().optional() })) }),
  ),
});

/** The conditions for final grades that earlier versions lacked: the format that brought each, and the name of its snapshots. */
export const CONDITIONS = {
  /** No request, suspicion or missing login is open. */
  closedCases: { version: 7, revision: 0, what: 'inherited' },
  /** Staff have confirmed a failure by late days. */
  lateDays: { version: 8, revision: 1, what: 'upgraded' },
  /** Staff have confirmed a failure despite work that came too late, or that is on an old branch. */
  ignoredWork: { version: 9, revision: 0, what: 'before-9' },
  /** No typed row that could end a failure is unused. Only a term with such names as `typedBefore` finds has these snapshots. */
  typedRows: { version: 10, revision: 0, what: 'typed-before-10' },
  /** Staff have confirmed a carried-over score that hides better work. */
  carriedWork: { version: 11, revision: 0, what: 'before-11' },
  /** The marking sheet has no mark that isn't imported. */
  importedMarks: { version: 12, revision: 0, what: 'before-12' },
} as const;
export type Condition = keyof typeof CONDITIONS;

/** The conditions that are newer than the folder. */
export function missingConditions(folder: string): Condition[] {
  return (Object.keys(CONDITIONS) as Condition[]).filter((name) =>
    isOlderThan(folder, CONDITIONS[name].version, CONDITIONS[name].revision),
  );
}

/** Snapshots and failed steps have seen nothing, so they don't end the rules for terms without recorded times. */
export function isSighting({ what }: { readonly what: string }): boolean {
  return what !== 'failed' && Object.values(CONDITIONS).every((one) => one.what !== what);
}

/** The date of a file closes no lab. */
const NEVER = '1970-01-01T00:00:00Z';

export function stampOf(fact: string): string {
  return sha256(fact.replaceAll('\r', '')).slice(0, 12);
}

/** Each changes with the facts behind it. */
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

/** The snapshots that an upgrade of the folder adds. The readers of its files report any damage. */
export function snapshotLines(folder: string): string[] {
  const conditions = missingConditions(folder);
  const results = join(folder, 'results');
  if (conditions.length === 0 || !existsSync(results)) return [];
  const hasTimes = linesOf(folder, 'seen.jsonl', Line).some(isSighting);
  const releases = linesOf(folder, 'releases.jsonl', Release);
  if (!hasTimes && releases.length === 0) return [];
  const collections = linesOf(folder, 'seen.jsonl', Collection);
  const requests = parseValidJson(textOf(folder, 'regrade-requests.json'), Requests) ?? [];
  const { searches = [] } = parseValidJson(textOf(folder, 'collected.json'), Observations) ?? {};
  const typed = conditions.includes('typedRows') ? typedStamps(folder) : '';
  const graded = readdirSync(results).filter((name) => /^lab\d+$/.test(name));
  return [...new Set([...graded, ...collections.map(({ lab }) => lab)])].flatMap((lab) => {
    const isOwn = (one: { readonly lab: string }): boolean => one.lab === lab;
    const times = collections.filter(isOwn).map(({ at, isFileDate }) => (isFileDate ? NEVER : at));
    const files = graded.includes(lab) ? listFiles(join(results, lab)) : [];
    const facts = [
      ...files.filter((name) => name.endsWith('.json')).map((name) => `results/${lab}/${name}`),
      ...releases.filter(isOwn).map(({ at }) => at),
      ...requests.filter(isOwn).map(({ url }) => url),
      ...searches.filter(isOwn).flatMap(({ findings }) => findings.flatMap(({ commit }) => commit ?? [])),
    ];
    const hash = [...Object.values(stampsOf(folder, lab)), ...facts.map(stampOf)].join(' ');
    // Versions 1 to 5 recorded no times, and took their copy to be up to date.
    const at = hasTimes ? times.sort().at(-1) : now();
    return conditions.flatMap((name) => {
      const line = { lab, what: CONDITIONS[name].what, at, hash };
      if (name !== 'typedRows') return JSON.stringify(line);
      return typed === '' ? [] : JSON.stringify({ ...line, hash: `${hash} ${typed}` });
    });
  });
}

/**
 * Returns whether a name was in the tables when version 9 or earlier had released grades: as an owner in `lab`, or else as a leaver
 * or a new name. Those versions ignored a student id there, so reading it now would change a grade without asking.
 */
export function typedBefore(folder: string): (name: string, lab?: string) => boolean {
  const stamps = once(() =>
    missingConditions(folder).includes('typedRows')
      ? typedStamps(folder)
      : (linesOf(folder, 'seen.jsonl', Snapshot).find(({ what }) => what === CONDITIONS.typedRows.what)
          ?.hash ?? ''),
  );
  return (name, lab) => stamps().includes(nameStamp(name, lab));
}

function typedStamps(folder: string): string {
  const released = new Set(linesOf(folder, 'releases.jsonl', Release).map(({ lab }) => lab));
  if (released.size === 0) return '';
  const rowsOf = (file: string): readonly Row[] => readTableFile(join(folder, file), []).rows;
  // `collect` names its copies after their owners.
  const typed = rowsOf('submissions.csv').filter(
    ({ cell }) =>
      released.has(parseLabId(cell('lab'))) &&
      (cell('timeSource') === 'staff' ||
        cell('repository').match(/^(repositories|uploads)\/lab\d+\/([^/]+?)(\.git$|\/)/)?.[2] !==
          cell('owner')),
  );
  const stamps = new Set([
    ...typed.map(({ cell }) => nameStamp(cell('owner'), parseLabId(cell('lab')))),
    ...rowsOf('left.csv').map(({ cell }) => nameStamp(cell('login'))),
    ...rowsOf('renames.csv').map(({ cell }) => nameStamp(cell('new'))),
  ]);
  return [...stamps].join(' ');
}

function nameStamp(name: string, lab = ''): string {
  return stampOf(`typed ${lab} ${ownerName(name).toLowerCase()}`);
}

function linesOf<T>(folder: string, name: string, schema: z.ZodType<T>): T[] {
  return textOf(folder, name)
    .split('\n')
    .flatMap((line) => parseValidJson(line, schema) ?? []);
}

function textOf(folder: string, name: string): string {
  const path = join(folder, name);
  return existsSync(path) ? readInput(path, name.endsWith('.json') ? 'pairs' : 'log').toString() : '';
}
