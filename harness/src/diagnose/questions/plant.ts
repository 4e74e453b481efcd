/**
 * Finds mistakes in the algorithm that a student's code could have had, for questions about them. `mistakes.ts` lists the candidates, and
 * `twins.ts` runs the code with and without one. If it shows, `harm.ts` follows it until users would notice, `first-effect.ts` decides
 * whether a key can explain it, and `needed-steps.ts` finds the steps to show. `prediction.ts` finds steps that a mistake would change.
 */
import { isDeepStrictEqual } from '#host/values';
import type { Body } from '../../checks/lab-test.ts';
import { kindOf } from '../../evidence/steps.ts';
import { SourceMap } from '../../load/source-map.ts';
import { markIdle } from '../../node/progress.ts';
import { type Observed, Observer } from '../observe.ts';
import type { LineChange, Planted, Planting, PlantRequest, Prediction } from '../records.ts';
import { sample } from '../sample.ts';
import { type Site, Sites } from '../sites.ts';
import { hasThrown, isStall, type Load, Trials } from '../trials.ts';
import { Vocabulary } from '../vocabulary.ts';
import { faultFreeRuns } from './fault-free.ts';
import { harmOf, type Pursuit } from './harm.ts';
import { isRemoval, type Mistake, mistakesAt, removesLine } from './mistakes.ts';
import { type MessageTest, type Moment, momentsOf } from './prediction.ts';
import { firstOfEachCheck, runOf, Twins } from './twins.ts';

const MAX_COST_OF_RUN = 300;
const MAX_RUNS_OF_MISTAKE = 7;
/**
 * The most work for each wanted question: to find mistakes that show, to follow them to their harm, and to find a step to predict.
 * `choice` replaces `harm` once the exams have enough different answers.
 */
const MAX_COST = { showing: 7000, harm: 15_000, choice: 5000, prediction: 4000 };
/** So many bugs are requested for each that an exam needs. */
const CHOICE = 1.5;
/** A search that has found less than half of the requested bugs goes on with further mistakes, at most so many times. */
const EXTRA_ROUNDS = 3;
const LAST = -3;
const DECISION = / ([<>]=?|[!=]==?) |\.(has|min|max)\(|\bif \(/;
/** Recording a run is slow, so it stops at whichever of these comes first. */
const PER_PREDICTION = { runs: 2, moments: 3 };
/** Only every sixth prediction may have the answer "nothing". */
const TURNS_OF_NOTHING = 6;

/** A mistake that breaks a rule or a check. */
interface Shown {
  readonly mistake: Mistake;
  /** The first run in which it does, and those that weren't tried. */
  readonly runs: readonly Observed[];
  readonly topic: string;
  readonly rule?: string | undefined;
  /** One point if it doesn't show in the simplest run, so that it takes thought, and one if it does more than stall. A comment costs both. */
  readonly worth: number;
}

type ChangeTest = (change: LineChange) => boolean;

/** Each bug is on another line. The changed source has yet to be compiled and run. */
export async function plant(
  request: PlantRequest,
  code: string,
  bodies: ReadonlyMap<string, Body<unknown>>,
  runSeed: number,
  load: Load,
  pursuit: Pursuit,
  isInHandout: MessageTest,
): Promise<Planting> {
  const { seed, avoid, checks, topics } = request;
  const sites = new Sites(code, new SourceMap(request.map), Object.keys(request.sources));
  const trials = new Trials();
  const { values, runs } = await new Observer(sites, trials, load, bodies).survey(
    [...checks, ...request.unrelated].map((id) => ({ id })),
    runSeed,
    { runs: request.runCount, cost: MAX_COST_OF_RUN },
  );
  const ownRules = new Set(runs.flatMap(({ rule }) => rule ?? []));
  // A run counts as far as the unchanged code gets in it without a wrong step.
  const usable = runs
    .filter(({ check, isSimulated }) => isSimulated && checks.includes(check))
    .filter(({ verdict, rule }) => verdict !== 'fail' || rule !== undefined)
    .sort((a, b) => a.cost - b.cost);
  // No code of the submission runs for a while.
  markIdle();
  const related = sites.all.filter(
    (site) =>
      site.fn !== undefined && !isUnrelated(site, runs, request) && usable.some(({ hits }) => hits[site.id]),
  );
  const mistakes = sample(mistakesAt(related, new Vocabulary(sites, values), request.sources), seed);
  const twins = new Twins(sites, mistakes, trials, load);

  const untried = new Set(mistakes);
  const shown = new Set<Shown>();
  const showMore = async (count: number, isWanted: ChangeTest): Promise<void> => {
    const end = trials.spent + (2 + count) * MAX_COST.showing;
    for (const mistake of untried) {
      if (trials.spent > end) break;
      if (!isWanted(mistake.inSource)) continue;
      untried.delete(mistake);
      const one = await show(mistake, runsFor(mistake.site, usable), ownRules, request, twins);
      if (one === undefined) continue;
      if (avoid.includes(mistake.inSource.before)) shown.add({ ...one, worth: LAST });
      else shown.add(one.rule !== undefined && avoid.includes(one.rule) ? { ...one, worth: LAST + 1 } : one);
    }
  };
  await showMore(
    Math.max(request.changes + request.removals, request.predictions),
    (change) => (removesLine(change) ? request.removals : request.changes) + request.predictions > 0,
  );

  const bugs: Planted[] = [];
  const ownSlips = runs.map(({ failure }) => failure?.run?.firstViolation?.requirement);
  const askable = Object.keys(topics).filter((id) => !ownSlips.includes(id));
  const setting = { bodies, pursuit, twins, askable, faultFree: await faultFreeRuns(usable, twins) };
  const roles = rolesIn(sites, runs);
  const isOfNode = ({ site }: Mistake): boolean => !roles.has(site.owner ?? site.fn);
  /** Partners need different answers, and each needs a question about the node. */
  const lackOf = ({ mistake, rule }: Shown): number => {
    if (rule !== undefined && bugs.some(({ harm }) => harm.rule === rule)) return 0;
    const nodeCount = bugs.filter((one) => one.isOfNode && removesLine(one.change)).length;
    return isRemoval(mistake) && isOfNode(mistake) && 2 * nodeCount < request.removals ? 2 : 1;
  };
  const addBugs = async (count: number, isWanted: ChangeTest): Promise<void> => {
    const candidates = [...shown].filter(({ mistake }) => isWanted(mistake.inSource));
    const total = bugs.length + count;
    const spare: Planted[] = [];
    const end = trials.spent + (2 + count) * MAX_COST.harm;
    const earlyEnd = trials.spent + count * MAX_COST.choice;
    for (const candidate of inTurns(candidates, bugs, request.asked, lackOf)) {
      const { mistake, runs: showing, topic } = candidate;
      if (bugs.length >= total || trials.spent > end) break;
      const answers = new Set([...bugs.slice(total - count), ...spare].map((one) => one.harm.rule));
      if (answers.size >= count / CHOICE && trials.spent > earlyEnd) break;
      const harm = await harmOf(mistake, showing, setting);
      if (harm === undefined) {
        shown.delete(candidate);
        continue;
      }
      // A restart explains why the node needs a line, but only distracts from a mistake in a role.
      const isAboutRestart = harm.isAfterRestart && isRemoval(mistake) && isOfNode(mistake);
      const isSecondChoice = harm.isPlain || (harm.requirement === undefined && !isAboutRestart);
      (isSecondChoice ? spare : bugs).push({
        change: mistake.inSource,
        topic: topics[harm.requirement ?? ''] ?? topic,
        fn: sites.linesAround(mistake.site),
        harm,
        isOfNode: isOfNode(mistake),
      });
    }
    for (const bug of spare)
      if (bugs.length < total && bugs.every(({ change }) => change.before !== bug.change.before))
        bugs.push(bug);
  };
  const findBugs = async (count: number, isWanted: ChangeTest): Promise<void> => {
    const countOf = (test: ChangeTest): number => bugs.filter(({ change }) => test(change)).length;
    await addBugs(count - countOf(isWanted), isWanted);
    const isNew: ChangeTest = (change) => isWanted(change) && !avoid.includes(change.before);
    const half = Math.ceil(count / 2);
    for (let round = 0; round < EXTRA_ROUNDS && countOf(isNew) < half; round++) {
      await showMore(count, isNew);
      await addBugs(half - countOf(isNew), isNew);
    }
  };

  const predictions =
    request.predictions === 0 ? [] : await predict([...shown], mistakes, usable, request, twins, isInHandout);
  // Fewer lines can be changed than removed, so changes choose first.
  await findBugs(request.changes, (change) => !removesLine(change));
  // An exam needs a bug whose original line its prediction doesn't show.
  const fits: ChangeTest = (change) =>
    !removesLine(change) &&
    !avoid.includes(change.before) &&
    predictions.some((one) => !showsLine(one, change));
  await findBugs(Math.ceil(request.changes / CHOICE), fits);
  await findBugs(request.removals, removesLine);
  return { bugs, predictions };
}

/** The classes and functions that a check calls directly. The handout prescribes these, and leaves the rest to the student. */
function rolesIn(sites: Sites, runs: readonly Observed[]): ReadonlySet<Site['fn']> {
  const direct = runs.filter(({ isSimulated }) => !isSimulated);
  const called = sites.all.filter(({ id, fn }) => fn && direct.some(({ hits }) => hits[id]));
  return new Set(called.map(({ owner, fn }) => owner ?? fn));
}

function showsLine({ functions }: Prediction, { path, line }: LineChange): boolean {
  return functions.some((fn) => fn.path === path && fn.line <= line && line <= fn.endLine);
}

async function predict(
  shown: readonly Shown[],
  mistakes: readonly Mistake[],
  runs: readonly Observed[],
  { seed, predictions: count }: PlantRequest,
  twins: Twins,
  isInHandout: MessageTest,
): Promise<readonly Prediction[]> {
  const moments: Moment[] = [];
  // A later step of a longer run has more of a history.
  for (const { site } of sample(
    runs.map((site, i) => ({ site, name: `${i}`, odds: site.cost })),
    seed,
    (2 + count) * PER_PREDICTION.runs,
  )) {
    moments.push(...(await momentsOf(runOf(site), twins, seed, isInHandout)));
    if (moments.filter(({ isNothing }) => !isNothing).length >= (2 + count) * PER_PREDICTION.moments) break;
  }
  moments.sort((a, b) => b.step.step - a.step.step);
  const predictions: Prediction[] = [];
  const end = twins.trials.spent + (2 + count) * MAX_COST.prediction;
  const others = mistakes
    .filter((one) => !shown.some(({ mistake }) => mistake === one))
    .map((mistake) => ({ mistake, runs: [], topic: '', worth: LAST }));
  const alikeCount = ({ step }: Moment): number =>
    predictions.filter((one) => kindOf(one.step) === kindOf(step)).length;
  const decisions = [...shown, ...others].filter(({ mistake }) => DECISION.test(mistake.inSource.before));
  for (const { mistake, topic } of inTurns(decisions, predictions)) {
    if (predictions.length >= count || twins.trials.spent > end) break;
    for (const { isNothing, turnsOn, ...moment } of moments.toSorted(
      (a, b) => alikeCount(a) - alikeCount(b),
    )) {
      if (isNothing && (seed + predictions.length) % TURNS_OF_NOTHING !== 0) continue;
      if (
        predictions.some(({ fields }) => isDeepStrictEqual(fields, moment.fields)) ||
        !(await turnsOn(mistake))
      )
        continue;
      predictions.push({ change: mistake.inSource, topic, ...moment });
      break;
    }
  }
  return predictions;
}

async function show(
  mistake: Mistake,
  runs: readonly Observed[],
  ownRules: ReadonlySet<string>,
  { topics }: PlantRequest,
  twins: Twins,
): Promise<Shown | undefined> {
  for (const [i, run] of runs.entries()) {
    const trial = await twins.try(runOf(run), mistake);
    const { verdict, failure, rule } = trial;
    if (verdict !== 'fail' || (rule === undefined ? run.verdict !== 'pass' : ownRules.has(rule))) continue;
    // An exception would name the line.
    if (failure === undefined || hasThrown(trial)) return undefined;
    const requirement = failure.requirement ?? failure.run?.firstViolation?.requirement;
    const topic = topics[requirement ?? failure.guarantee?.id ?? run.check];
    return topic === undefined
      ? undefined
      : {
          mistake,
          runs: runs.slice(i),
          topic,
          rule,
          worth:
            Number(i > 0) - 2 * Number(mistake.isCommented) + Number(rule !== undefined && !isStall(trial)),
        };
  }
  return undefined;
}

/** The simplest run that reaches a site, and then those of other checks that reach it most often. `runs` has the cheapest first. */
function runsFor({ id }: Site, runs: readonly Observed[]): readonly Observed[] {
  const reaching = runs.filter(({ hits }) => hits[id]);
  const ordered = [
    ...reaching.slice(0, 1),
    ...reaching.toSorted((a, b) => (b.hits[id] ?? 0) - (a.hits[id] ?? 0)),
  ];
  return firstOfEachCheck(ordered).slice(0, MAX_RUNS_OF_MISTAKE);
}

/** Whether only checks of other requirements call it directly, as they do with the application of a replicated service. */
function isUnrelated({ id }: Site, runs: readonly Observed[], { unrelated }: PlantRequest): boolean {
  const direct = runs.filter(({ hits, isSimulated }) => hits[id] && !isSimulated);
  return direct.length > 0 && direct.every(({ check }) => unrelated.includes(check));
}

/**
 * Of the mistakes that are worth a question, those come first that `chosen` lacks, and that the class was asked least about. Then the
 * best ones, and those with a topic and a file that are rare in `chosen`, which grows meanwhile. No line is chosen twice.
 */
function* inTurns(
  all: readonly Shown[],
  chosen: readonly (Planted | Prediction)[],
  asked: PlantRequest['asked'] = {},
  lackOf: (one: Shown) => number = () => 0,
): Generator<Shown> {
  const tier = ({ worth }: Shown): number => Math.min(worth, 1);
  const askedCount = ({ topic, mistake }: Shown): number =>
    (asked[mistake.inSource.before] ?? 0) + (asked[topic] ?? 0);
  const count = ({ topic, mistake }: Shown): number =>
    chosen.filter((one) => one.topic === topic || one.change.path === mistake.site.path).length;
  const rest = [...all];
  for (;;) {
    const next = rest
      .sort(
        (a, b) =>
          tier(b) - tier(a) ||
          lackOf(b) - lackOf(a) ||
          askedCount(a) - askedCount(b) ||
          b.worth - a.worth ||
          count(a) - count(b),
      )
      .shift();
    if (next === undefined) return;
    if (!chosen.some(({ change }) => change.before === next.mistake.inSource.before)) yield next;
  }
}
