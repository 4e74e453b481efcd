import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Bundles,
  builtFile,
  bundleForModes,
  CPU_LIMIT_MS,
  exportsFor,
  inProcess,
  inspectStructure,
  type Job,
  type Judgement,
  modesOf,
  type Outcome,
  problemsIn,
  promisesAllowed,
  readSubmission,
  type SourceFile,
  SourceMap,
  supervise,
} from 'harness/runtime';
import { explainer } from '../../judging/explain.ts';
import type { CheckFailure } from '../../judging/schema.ts';
import { type ExpectedCheck, type Lab, modeOf, privateFolder, skeletonFolder } from '../catalogue.ts';
import { type Mutant, mutated, readMutants, readReference } from '../mutants.ts';
import { readTrivial } from './trivial.ts';

/** A solution, correct or not, that the checks are tested on. */
interface Implementation {
  readonly name: string;
  readonly kind: 'reference' | 'variant' | 'skeleton' | 'trivial' | 'mutant';
  /** For a trivial submission: what it does. */
  readonly title?: string;
  readonly files: readonly SourceFile[];
  readonly mutant?: Mutant;
}

/** An implementation with the results of the checks. */
export interface Audited extends Implementation {
  /** By check id. For a mutant, it may end with the first check that fails. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
  /** Points of the checks that passed. */
  readonly points: number;
  /** Errors of the structure check, which is not run on mutants. */
  readonly refused: readonly string[];
  /** For a mutant: the first check that fails, public checks first. */
  readonly caught?: Caught;
}

interface Caught {
  readonly check: ExpectedCheck;
  readonly outcome: Outcome;
  /** The length of the counterexample: steps of the simulated run, or lines. */
  readonly steps: number;
  /** Whether a rule named the first wrong step. */
  readonly byRule: boolean;
  /** The functions that the failure report names, the most likely first. */
  readonly places: readonly string[];
  /** Whether one of them was changed, or calls the one that was. */
  readonly isRight: boolean;
}

export interface AuditOptions {
  /** Run all checks on each mutant, not only until one fails. */
  readonly full?: boolean;
  /** Judge only these implementations, and the reference. */
  readonly includes?: (implementation: Implementation) => boolean;
  /** The maximum number of runs of a random check. */
  readonly maxRuns?: number;
  /** The number of judge processes at a time. */
  readonly lanes?: number;
}

const LANES = 2;
/** Reports show the place and two callers. */
const MAX_SHOWN_PLACES = 3;
/** Checks with more runs, steps and worlds than this in total count as medium or large. */
const SIZES = [250, 2500];
const WAIT_MS = 5000;
const GUARD_MS = 60_000;
const HEAP_MIB = 1024;

/** Runs the checks of a lab on all its implementations, many in one judge process. */
export async function audit(lab: Lab, options: AuditOptions = {}): Promise<readonly Audited[]> {
  const { includes = () => true, maxRuns, lanes = LANES } = options;
  const all = implementations(lab).filter((one) => one.kind === 'reference' || includes(one));
  const whole = all.filter(({ kind }) => kind !== 'mutant' || options.full === true);
  const quick = all.filter((one) => !whole.includes(one));
  const inLanes = async (some: readonly Implementation[], how: Parameters<typeof judgeAll>[2]) =>
    (await Promise.all(split(some, lanes).map((lane) => judgeAll(lab, lane, { maxRuns, ...how })))).flat();
  const audited = await inLanes(whole, { untilFirstFailure: false });
  const reference = audited.find(({ kind }) => kind === 'reference')?.outcomes ?? new Map<string, Outcome>();
  // Most mutants fail a small check, so these come first.
  const size = ({ id }: ExpectedCheck) => {
    const { runs = 0, steps = 0, worlds = 0 } = reference.get(id) ?? {};
    return SIZES.filter((most) => runs + steps + worlds > most).length;
  };
  const order = [...lab.expected].sort((a, b) => Number(a.hidden) - Number(b.hidden) || size(a) - size(b));
  audited.push(...(await inLanes(quick, { untilFirstFailure: true, order })));
  return audited.sort((a, b) => all.findIndex(isNamed(a)) - all.findIndex(isNamed(b)));
}

function isNamed({ name }: Implementation) {
  return (other: Implementation) => other.name === name;
}

export function implementations(lab: Lab): readonly Implementation[] {
  const reference = readReference(lab);
  const variants = join(privateFolder(lab), 'variants');
  const read = (folder: string) => readSubmission(folder, lab.manifest.files).files;
  return [
    { name: 'reference', kind: 'reference', files: reference },
    ...readdirSync(variants)
      .sort()
      .map((name): Implementation => ({ name, kind: 'variant', files: read(join(variants, name)) })),
    { name: 'skeleton', kind: 'skeleton', files: read(skeletonFolder(lab)) },
    ...readTrivial(lab, reference).map(
      ({ name, title, files }): Implementation => ({ name, kind: 'trivial', files, title }),
    ),
    ...readMutants(lab).map(
      (mutant): Implementation => ({
        name: mutant.name,
        kind: 'mutant',
        files: mutated(reference, mutant),
        mutant,
      }),
    ),
  ];
}

/** Runs the checks on some implementations in the given order, except that those for what a mutant breaks come first. */
async function judgeAll(
  lab: Lab,
  lane: readonly Implementation[],
  {
    untilFirstFailure,
    order = lab.expected,
    maxRuns,
  }: {
    readonly untilFirstFailure: boolean;
    readonly order?: readonly ExpectedCheck[];
    readonly maxRuns?: number | undefined;
  },
): Promise<readonly Audited[]> {
  const bundles = new Map<string, Bundles>();
  for (const { name, files } of lane) bundles.set(name, await bundled(lab, name, files));
  if (untilFirstFailure) leaveOutUnchanged(bundles, await bundled(lab, 'reference', readReference(lab)));
  const { outcomes } = await judgeBundles(lab, bundles, order, {
    seeds: [lab.manifest.seed],
    untilFirstFailure,
    maxRuns,
    first: new Map(lane.flatMap(({ name, mutant }) => (mutant === undefined ? [] : [[name, mutant]]))),
  });
  return Promise.all(lane.map((one) => audited(lab, one, bundles.get(one.name) ?? new Map(), outcomes)));
}

/** Removes the bundles that a mutant doesn't change: their checks would have the same results as for the reference. */
function leaveOutUnchanged(all: Map<string, Bundles>, reference: Bundles): void {
  for (const [name, bundles] of all) {
    const changed = [...bundles].filter(([mode, { code }]) => code !== reference.get(mode)?.code);
    all.set(name, new Map(changed));
  }
}

/** Bundles an implementation for each mode. Throws if that fails. */
export async function bundled(lab: Lab, name: string, files: readonly SourceFile[]): Promise<Bundles> {
  const bundles = await bundleForModes(files, lab.manifest);
  const [problem] = problemsIn(bundles);
  if (problem === undefined) return bundles;
  throw new Error(`${name}: ${problem.path}:${problem.line} ${problem.message}`);
}

/**
 * Runs `checks` on bundled implementations, by name. The ids of the outcomes are `name/check`. `first` maps an implementation
 * to its mutant: the checks for what that breaks come first.
 */
export async function judgeBundles(
  lab: Lab,
  bundles: ReadonlyMap<string, Bundles>,
  checks: readonly ExpectedCheck[],
  { first, ...job }: Pick<Job, 'seeds'> & Partial<Job> & { readonly first?: ReadonlyMap<string, Mutant> },
): Promise<Pick<Judgement, 'outcomes' | 'declared'>> {
  const judgements: Judgement[] = [];
  for (const mode of modesOf(lab.manifest)) {
    const own = checks.filter(({ id }) => modeOf(lab, id) === mode);
    const names = [...bundles.keys()].filter((name) => bundles.get(name)?.has(mode));
    if (own.length === 0 || names.length === 0) continue;
    const judgement = await supervise(
      {
        submission: '',
        others: Object.fromEntries(names.map((name) => [name, bundles.get(name)?.get(mode)?.code ?? ''])),
        exports: exportsFor(lab.manifest, mode),
        checks: [...lab.checks],
        ids: names.flatMap((name) => firstOf(own, first?.get(name)).map((check) => `${name}/${check.id}`)),
        limitMs: mode === 'processes' ? WAIT_MS : CPU_LIMIT_MS,
        locked: true,
        mode,
        ...job,
      },
      { program: builtFile('judge.cjs'), guardMs: GUARD_MS, heapMiB: HEAP_MIB, confirm: 'all' },
    );
    judgements.push(judgement);
  }
  return {
    outcomes: judgements.flatMap(({ outcomes }) => outcomes),
    // Each judge process loads all check files.
    declared: judgements[0]?.declared ?? [],
  };
}

function firstOf(checks: readonly ExpectedCheck[], mutant: Mutant | undefined): readonly ExpectedCheck[] {
  if (mutant === undefined) return checks;
  const { breaks, part } = mutant;
  const isFirst = (check: ExpectedCheck) =>
    breaks === undefined ? check.part === part : check.requires.includes(breaks);
  return [...checks].sort((a, b) => Number(isFirst(b)) - Number(isFirst(a)));
}

async function audited(
  lab: Lab,
  one: Implementation,
  bundles: Bundles,
  all: readonly Outcome[],
): Promise<Audited> {
  const own = all.filter(({ id }) => id.startsWith(`${one.name}/`));
  const outcomes = new Map(own.map((outcome) => [outcome.id.slice(one.name.length + 1), outcome]));
  const passed = lab.expected.filter(({ id, bonus }) => !bonus && outcomes.get(id)?.verdict === 'pass');
  const points = passed.reduce((sum, check) => sum + check.points, 0);
  const { outline, errors } = await inspectStructure(one.files, {
    allowPromises: promisesAllowed(lab.manifest),
    inProcess: inProcess(lab.manifest),
  });
  const refused =
    one.mutant === undefined ? errors.map(({ path, line, message }) => `${path}:${line} ${message}`) : [];
  const result = { ...one, outcomes, points, refused };
  const check = lab.expected.find(({ id }) => outcomes.get(id)?.verdict === 'fail');
  const outcome = check && outcomes.get(check.id);
  if (one.mutant === undefined || check === undefined || outcome === undefined) return result;
  const map = bundles.get(modeOf(lab, check.id))?.map ?? '';
  const failure = explainer(() => (map === '' ? undefined : new SourceMap(map)), outline)(outcome);
  const places = [
    ...(failure?.place ? [failure.place] : []),
    ...(failure?.run?.firstViolation?.places ?? []),
  ];
  if (places.length === 0 && failure?.lastCall !== undefined) places.push(failure.lastCall);
  const shown = places.slice(0, MAX_SHOWN_PLACES).map(({ fn }) => fn);
  const changed = one.mutant.handler.replace('.constructor', '');
  return {
    ...result,
    caught: {
      check,
      outcome,
      steps: stepsOf(failure),
      byRule: failure?.run?.firstViolation !== undefined,
      places: shown,
      isRight: shown.some((fn) => leadsTo(fn, changed, one.files, outline)),
    },
  };
}

function stepsOf(failure: CheckFailure | undefined): number {
  return failure?.run?.trace?.steps.length ?? failure?.counterexample.length ?? 0;
}

type Outline = Awaited<ReturnType<typeof inspectStructure>>['outline'];

/** Whether the function `from` is `to`, or calls it directly or through other methods of its class. */
function leadsTo(from: string, to: string, files: readonly SourceFile[], outline: Outline): boolean {
  const seen = new Set<string>();
  const open = [from];
  for (let name = open.pop(); name !== undefined; name = open.pop()) {
    if (name === to) return true;
    if (seen.has(name)) continue;
    seen.add(name);
    // A constructor has the same name as its class, and comes after it.
    const known = outline.findLast((one) => one.name === name);
    const text = files.find(({ path }) => path === known?.path)?.text;
    if (known === undefined || text === undefined) continue;
    const body = text
      .split('\n')
      .slice(known.line - 1, known.endLine)
      .join('\n');
    const ofClass = `${name.split('.')[0]}.`;
    for (const other of outline) {
      if (other.name.startsWith(ofClass) && body.includes(`this.${other.name.slice(ofClass.length)}(`)) {
        open.push(other.name);
      }
    }
  }
  return false;
}

function split<T>(items: readonly T[], most: number): T[][] {
  const lanes: T[][] = [];
  for (const [i, item] of items.entries()) {
    const lane = lanes[i % most];
    if (lane === undefined) lanes.push([item]);
    else lane.push(item);
  }
  return lanes;
}
