/**
 * Version 6 called grades final despite open requests, suspicions and missing logins. Version 7 did so although only late days failed a
 * student. They stay final until a new fact arrives. So each upgrade notes in `seen.jsonl` which facts each lab had, and
 * until when it was collected.
 */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { sha256 } from '../../../files/hash.ts';
import { parseValidJson } from '../../../files/json.ts';
import { readInput } from '../../../files/limits.ts';
import { listFiles } from '../../../files/list.ts';
import { comparisonPath } from './saved-pairs.ts';

const Collection = z.object({
  lab: z.string(),
  what: z.enum(['github', 'download']),
  at: z.iso.datetime(),
  isFileDate: z.boolean().optional(),
});
const Release = z.object({ lab: z.string(), at: z.string() });
const Requests = z.array(z.object({ lab: z.string(), url: z.string() }));

/** The lines about version 6, and those about version 7 or earlier. */
export type Upgrade = 'inherited' | 'upgraded';

/** The date of a file closes no lab. */
const NEVER = '1970-01-01T00:00:00Z';

export function stampOf(fact: string): string {
  return sha256(fact.replaceAll('\r', '')).slice(0, 12);
}

/** Each changes with the facts behind it. */
export function stampsOf(folder: string, lab: string): Record<'similar' | 'complete' | 'term', string> {
  const completions = textOf(folder, 'confirmations.csv').match(/no-more-work[^,;"\r\n]*/g) ?? [];
  return {
    similar: stampOf(`similar ${textOf(folder, comparisonPath(lab))}`),
    complete: stampOf(`complete ${completions.sort()}`),
    term: stampOf(['roster.csv', 'marks.csv', 'adjustments.csv'].map((name) => textOf(folder, name)).join()),
  };
}

/** The readers of these files report any damage. */
export function inheritedLines(folder: string, what: Upgrade): string[] {
  const seen = textOf(folder, 'seen.jsonl');
  const results = join(folder, 'results');
  if (seen.trim() === '' || !existsSync(results)) return [];
  const collections = seen.split('\n').flatMap((line) => parseValidJson(line, Collection) ?? []);
  const requests = parseValidJson(textOf(folder, 'regrade-requests.json'), Requests) ?? [];
  const releases = textOf(folder, 'releases.jsonl')
    .split('\n')
    .flatMap((line) => parseValidJson(line, Release) ?? []);
  const labs = readdirSync(results).filter((name) => /^lab\d+$/.test(name));
  return labs.map((lab) => {
    const times = collections
      .filter((one) => one.lab === lab)
      .map(({ at, isFileDate }) => (isFileDate ? NEVER : at))
      .sort();
    const stamps = [
      ...Object.values(stampsOf(folder, lab)),
      ...listFiles(join(results, lab)).flatMap((name) =>
        name.endsWith('.json') ? stampOf(`results/${lab}/${name}`) : [],
      ),
      ...releases.flatMap((one) => (one.lab === lab ? stampOf(one.at) : [])),
      ...requests.flatMap((one) => (one.lab === lab ? stampOf(one.url) : [])),
    ];
    return JSON.stringify({ lab, what, at: times.at(-1), hash: stamps.join(' ') });
  });
}

function textOf(folder: string, name: string): string {
  const path = join(folder, name);
  return existsSync(path) ? readInput(path, name.endsWith('.json') ? 'pairs' : 'log').toString() : '';
}
