/**
 * Keeps the final grades of earlier versions final: each condition that a folder's version didn't have becomes a waiver. An upgrade
 * stores these, and for a folder that is only read, they stay in memory. Damaged files are skipped, because their readers report them.
 */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import { type Row, readTableFile } from '../../../../files/csv.ts';
import { parseValidJson } from '../../../../files/json.ts';
import { listFiles } from '../../../../files/list.ts';
import { now } from '../../../../files/times.ts';
import { isArchive, isOlderThan } from '../../folder/folder-format.ts';
import { type Condition, nameStamp, stampOf, stampsOf, textOf, type Waiver } from '../results/waivers.ts';

/** The lines by which earlier upgrades noted the facts of each lab. They stay in `seen.jsonl`, but only this file reads them. */
export const SNAPSHOTS = [
  'inherited',
  'upgraded',
  'before-9',
  'typed-before-10',
  'before-11',
  'before-12',
] as const;

interface Added {
  readonly condition: Condition;
  readonly version: number;
  readonly revision?: number;
  readonly snapshot?: (typeof SNAPSHOTS)[number];
}

/** The format that brought each condition. */
const ADDED: readonly Added[] = [
  { condition: 'closed-cases', version: 7, snapshot: 'inherited' },
  { condition: 'late-days', version: 8, revision: 1, snapshot: 'upgraded' },
  { condition: 'ignored-work', version: 9, snapshot: 'before-9' },
  { condition: 'used-rows', version: 10, snapshot: 'typed-before-10' },
  { condition: 'carried-score', version: 11, snapshot: 'before-11' },
  { condition: 'read-marks', version: 12, snapshot: 'before-12' },
];

/** No version applied these to a term that had recorded no times. */
const NEED_TIMES: readonly Condition[] = ['closed-cases', 'late-days', 'ignored-work', 'used-rows'];

const NEVER = '1970-01-01T00:00:00Z';

const Seen = z.object({
  lab: z.string(),
  what: z.string(),
  at: z.iso.datetime().optional(),
  hash: z.string().default(''),
  isFileDate: z.boolean().optional(),
});
type Seen = z.infer<typeof Seen>;
const Release = z.object({ lab: z.string(), at: z.string() });
type Release = z.infer<typeof Release>;
const Requests = z.array(z.object({ lab: z.string(), url: z.string() }));
const Observations = z.object({
  searches: z.array(
    z.object({ lab: z.string(), findings: z.array(z.object({ commit: z.string().optional() })) }),
  ),
});

/** Empty for a folder that has all conditions. */
export function waiversOfOldFolder(folder: string): Waiver[] {
  if (!isOlderThan(folder, 12, 1)) return [];
  const seen = linesOf(folder, 'seen.jsonl', Seen);
  return [...seen.flatMap(fromSnapshot), ...fromVersion(folder, seen)];
}

function fromSnapshot({ lab, what, at, hash }: Seen): Waiver[] {
  return ADDED.filter(({ snapshot }) => snapshot === what).map(({ condition }) => ({
    lab,
    waives: [condition],
    collectedAt: at,
    facts: hash,
    names: condition === 'used-rows' ? hash : undefined,
  }));
}

function fromVersion(folder: string, seen: readonly Seen[]): Waiver[] {
  const hasTimes = seen.some(({ what }) => what !== 'failed' && SNAPSHOTS.every((one) => one !== what));
  const releases = linesOf(folder, 'releases.jsonl', Release);
  const waives = ADDED.filter(
    ({ condition, version, revision }) =>
      isOlderThan(folder, version, revision) || (!hasTimes && NEED_TIMES.includes(condition)),
  ).map(({ condition }) => condition);
  const names = isOlderThan(folder, 10) ? typedNames(folder, releases) : undefined;
  // Versions 1 to 3 counted a lab that no one collected as not submitted.
  if (isArchive(folder))
    return [{ waives: isOlderThan(folder, 4) ? ['collected-labs', ...waives] : waives, names }];

  const results = join(folder, 'results');
  const graded = existsSync(results) ? readdirSync(results).filter((name) => /^lab\d+$/.test(name)) : [];
  if (releases.length === 0 && !(hasTimes && graded.length > 0)) return [];
  const collections = seen.filter(({ what, at }) => at && (what === 'github' || what === 'download'));
  const requests = parseValidJson(textOf(folder, 'regrade-requests.json'), Requests) ?? [];
  const { searches = [] } = parseValidJson(textOf(folder, 'collected.json'), Observations) ?? {};
  // A term that collects no work can release a lab that has only points from staff.
  const labs = new Set([
    ...graded,
    ...(collections.length > 0 ? collections : releases).map(({ lab }) => lab),
  ]);
  const ofLabs = [...labs].map((lab): Waiver => {
    const isOwn = (one: { readonly lab: string }): boolean => one.lab === lab;
    // The date of a file closes no lab.
    const times = collections.filter(isOwn).map(({ at, isFileDate }) => (isFileDate ? NEVER : at));
    const files = graded.includes(lab) ? listFiles(join(results, lab)) : [];
    const facts = [
      ...files.filter((name) => name.endsWith('.json')).map((name) => `results/${lab}/${name}`),
      ...releases.filter(isOwn).map(({ at }) => at),
      ...requests.filter(isOwn).map(({ url }) => url),
      ...searches.filter(isOwn).flatMap(({ findings }) => findings.flatMap(({ commit }) => commit ?? [])),
    ];
    return {
      lab,
      waives,
      // Versions 1 to 5 recorded no times, and took their copy to be up to date.
      collectedAt: hasTimes ? times.sort().at(-1) : now(),
      facts: [...Object.values(stampsOf(folder, lab)), ...facts.map(stampOf)].join(' '),
    };
  });
  const { complete, term, sheet } = stampsOf(folder, '');
  const facts = [complete, term, sheet, ...releases.map(({ at }) => stampOf(at))].join(' ');
  // A lab without any record is closed only if staff said that no more work comes.
  const ofOthers: Waiver = { waives, collectedAt: NEVER, facts, names };
  // The first versions imported no passes, and those in the sheet would hold back such a lab too.
  const ofSheet: Waiver = { waives: ['read-marks'], collectedAt: now(), facts };
  return [...ofLabs, ofOthers, ...(hasTimes ? [] : [ofSheet])];
}

/** Up to version 9, a student id in these tables was ignored. Reading it now would change a released grade without asking. */
function typedNames(folder: string, releases: readonly Release[]): string | undefined {
  const released = new Set(releases.map(({ lab }) => lab));
  if (released.size === 0) return undefined;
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

function linesOf<T>(folder: string, name: string, schema: z.ZodType<T>): T[] {
  return textOf(folder, name)
    .split('\n')
    .flatMap((line) => parseValidJson(line, schema) ?? []);
}
