/** Uses the changes that repair a student's code to put mistakes into correct code. */
import { sha256 } from '#host/hash';
import type { Body } from '../checks/lab-test.ts';
import { SourceMap } from '../load/source-map.ts';
import { likelyChangesAt } from './catalog.ts';
import { type Change, type Edit, editsOf, insertionsOf } from './change.ts';
import { Observer } from './observe.ts';
import type { Mutation, MutationRequest } from './records.ts';
import { sample } from './sample.ts';
import { Sites } from './sites.ts';
import { type Load, Trials } from './trials.ts';
import { Vocabulary } from './vocabulary.ts';

/** Scales the odds of changes that add a statement: people rarely write one too many. */
const ODDS_OF_ADDITIONS = 0.1;

/** `code` is the bundle of the base, and `runSeed` the seed of the runs in which it is observed. */
export async function mutations(
  { map, paths, base, checks, only, seed, count }: MutationRequest,
  code: string,
  bodies: ReadonlyMap<string, Body<unknown>>,
  runSeed: number,
  load: Load,
): Promise<readonly Mutation[]> {
  const sites = new Sites(code, new SourceMap(map), paths);
  const { values } = await new Observer(sites, new Trials(), load, bodies).survey(
    checks.map((id) => ({ id })),
    runSeed,
  );
  const words = new Vocabulary(sites, values);
  const byName = new Map(
    sites.all
      .flatMap((site) => likelyChangesAt(site, words))
      .map((change) => [`${base}@${hashOf(change)}`, change]),
  );
  const candidates = [...byName].flatMap(([name, change]) => {
    if (only.length > 0 && !only.includes(base) && !only.includes(name)) return [];
    const { where, odds } = change;
    return { ...change, name, odds: where === 'instead' ? odds : odds * ODDS_OF_ADDITIONS };
  });
  return sample(candidates, seed, count).map((change) => ({
    name: change.name,
    path: change.site.path,
    line: change.site.line,
    how: change.how,
    edit: editsOf(change).map(formatEdit).join(', and '),
    rank: change.rank,
    bundleLines: editsOf(change).flatMap(linesOf),
    insertions: insertionsOf(sites, change),
  }));
}

function formatEdit({ site, where, code }: Edit): string {
  const [old, added] = [
    site.isEntry ? '' : site.text,
    site.isStatement ? code.replace(/([^;])$/, '$1;') : code,
  ];
  const now = { instead: added, before: `${added} ${old}`, after: `${old} ${added}` }[where];
  return [old, now].map((text) => text.replace(/\s+/g, ' ').trim() || '(nothing)').join(' → ');
}

function hashOf(change: Change): string {
  const edits = editsOf(change).map(({ site, where, code }) => [site.id, where, code]);
  return sha256(JSON.stringify(edits)).slice(0, 8);
}

/** Replacing code also undoes the changes in it. */
function linesOf({ site: { node, text }, where }: Edit): readonly number[] {
  const length = where === 'instead' ? text.split('\n').length : 1;
  return Array.from({ length }, (_, i) => (node.loc?.start.line ?? 0) + i);
}
