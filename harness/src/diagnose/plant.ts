/** Puts bugs into a student's code that could have been typed, for questions about them. */
import type { Body } from '../checks/lab-test.ts';
import { SourceMap } from '../load/source-map.ts';
import { markIdle } from '../node/progress.ts';
import { type Change, withSwitches } from './change.ts';
import { expressionChanges } from './expression-changes.ts';
import { type Observed, Observer } from './observe.ts';
import type { LineChange, Planted, PlantRequest } from './records.ts';
import { sample } from './sample.ts';
import { type Site, Sites, statementsOf } from './sites.ts';
import { type Load, Trials } from './trials.ts';
import { Vocabulary } from './vocabulary.ts';

const SURVEY = { runs: 3, cost: 300 };
const MAX_RUNS_OF_CHANGE = 10;
const MAX_CHANGES_OF_LINE = 4;
/** The most work for each bug that is wanted. */
const MAX_COST = 20_000;
/** It is obvious why these are needed. */
const OBVIOUS =
  /\b(send|broadcast|emit|super|subscribe|on[A-Z]\w*|handle\w*)\(|^this\.#?\w+\(|^this\.#?(?<field>\w+) = \k<field>;$/;

type Candidate = Change & { readonly name: string; readonly inSource: LineChange };

/** Each bug is on another line, and files take turns. The changed source has yet to be compiled and run. */
export async function plant(
  request: PlantRequest,
  code: string,
  bodies: ReadonlyMap<string, Body<unknown>>,
  runSeed: number,
  load: Load,
): Promise<readonly Planted[]> {
  const sites = new Sites(code, new SourceMap(request.map), Object.keys(request.sources));
  const trials = new Trials();
  // A wrong step without harm fails no check.
  trials.strictness = { stopAtViolation: false };
  const { values, runs } = await new Observer(sites, trials, load, bodies).survey(
    request.checks,
    runSeed,
    SURVEY,
  );
  const passing = runs
    .filter(({ verdict, isSimulated }) => verdict === 'pass' && isSimulated)
    .sort((a, b) => a.cost - b.cost);
  const runsAt = ({ id }: Site): readonly Observed[] =>
    passing.filter(({ hits }) => hits[id]).slice(0, MAX_RUNS_OF_CHANGE);
  // No code of the submission runs for a while.
  markIdle();
  const words = new Vocabulary(sites, values);
  const all = sites.all
    .filter((site) => site.fn !== undefined && runsAt(site).length > 0)
    .flatMap((site) => {
      const source = request.sources[site.path] ?? '';
      const line = source.split(/\r\n?|\n/, site.line)[site.line - 1]?.trim() ?? '';
      const changes = site.isStatement ? removalOf(site) : expressionChanges(site, words);
      return changes.flatMap((change) => candidateOf(change, line, source));
    });
  const candidates = inOrder(all, request);
  const counter = { ...trials.counter, change: -1 };
  const subject = load(withSwitches(sites, candidates), counter)();

  const failingCheck = async (candidate: Candidate): Promise<string | undefined> => {
    counter.change = candidates.indexOf(candidate);
    for (const { check, body, cost } of runsAt(candidate.site)) {
      const { verdict, failure } = await trials.run(subject, body, 3 * cost + 100);
      // An exception would name the line.
      if (verdict === 'fail') return failure?.kind === 'thrown' ? undefined : check;
    }
    return undefined;
  };
  const found = new Map<string, Planted>();
  for (const [isRemoval, count] of [
    [true, request.removals],
    [false, request.changes],
  ] as const) {
    const [size, end] = [found.size + count, trials.spent + count * MAX_COST];
    for (const candidate of candidates.filter(({ site }) => site.isStatement === isRemoval)) {
      const { inSource: change } = candidate;
      if (found.size >= size || trials.spent > end) break;
      const check = found.has(change.before) ? undefined : await failingCheck(candidate);
      if (check !== undefined) found.set(change.before, { change, check });
    }
  }
  return [...found.values()];
}

function removalOf(site: Site): Change[] {
  const isGuard = site.node.type === 'IfStatement';
  const isOptional =
    !site.isEntry &&
    statementsOf(site.parent).length > 0 &&
    (isGuard || site.node.type === 'ExpressionStatement');
  return isOptional ? [{ site, where: 'instead', code: '', how: '', odds: isGuard ? 3 : 1 }] : [];
}

function candidateOf(change: Change, before: string, source: string): Candidate[] {
  const { path, line, isStatement } = change.site;
  const after = isStatement ? (isRemovable(before) ? '' : undefined) : swapped(before, change);
  // The bundler renames some variables.
  if (
    after === undefined ||
    after.match(/[\w$]+/g)?.some((word) => /\D\d+$/.test(word) && !source.includes(word))
  )
    return [];
  return [{ ...change, name: `${path}:${line} ${after}`, inSource: { path, line, before, after } }];
}

function isRemovable(line: string): boolean {
  return /^[^{}]*(\{.*\}.*)?;$/.test(line) && !OBVIOUS.test(line);
}

/** Undefined unless the line has the word exactly once. */
function swapped(line: string, { swap }: Change): string | undefined {
  if (swap === undefined || !line.includes(swap[0])) return undefined;
  const [before, after] = swap;
  // Such as `a < a`, which anyone would spot.
  if (/^\D\w/.test(after) && line.includes(after)) return undefined;
  const word = before.replace(/[^\w ]/g, '\\$&');
  const pattern = new RegExp(
    /\w/.test(before) ? `(?<![\\w$#])${word}(?![\\w$.:])` : `(?<= )${word}(?= |$)`,
    'g',
  );
  return line.match(pattern)?.length === 1 ? line.replace(pattern, () => after) : undefined;
}

function inOrder(all: readonly Candidate[], { seed, avoid }: PlantRequest): readonly Candidate[] {
  const counts = new Map<string, number>();
  const next = (...key: readonly unknown[]): number => {
    counts.set(key.join(), (counts.get(key.join()) ?? 0) + 1);
    return counts.get(key.join()) ?? 0;
  };
  return sample([...new Map(all.map((one) => [one.name, one])).values()], seed)
    .filter(({ site: { path, line, isStatement } }) => next(path, isStatement, line) <= MAX_CHANGES_OF_LINE)
    .map((one) => ({
      ...one,
      turn: avoid.includes(one.inSource.before)
        ? Number.MAX_SAFE_INTEGER
        : next(one.site.path, one.site.isStatement),
    }))
    .sort((a, b) => a.turn - b.turn);
}
