/** Finds the run of each example, and repeats it up to the harm. */
import {
  bundleSubmission,
  type CheckJob,
  exportsFor,
  type Outcome,
  Replay,
  runChecks,
  type SourceFile,
} from 'harness/runtime';
import * as z from 'zod';
import { builtPart } from '../../course/built-labs.ts';
import type { Lab } from '../../course/catalogue.ts';
import { sha256 } from '../../files/hash.ts';
import { createJob, supervision } from '../../judging/judge/job.ts';
import { UsageError } from '../../usage-error.ts';
import { readRemembered } from '../audit/runs/remembered.ts';
import { readReference } from '../lab/mutants.ts';
import { buggyFilesIn, type Entry, invalid, planFile } from './plan.ts';

export type Failure = NonNullable<Outcome['failure']>;

/** A shrunk run of a public check. `hash` identifies the bug, check and seed that it was found for. */
export const SavedRun = z.object({ hash: z.string(), check: z.string(), replay: Replay });
export type SavedRun = z.infer<typeof SavedRun>;

export interface Played {
  readonly entry: Entry;
  readonly failure: Failure;
  readonly saved: SavedRun | undefined;
}

interface Trial {
  readonly code: string;
  readonly check: string;
  readonly replay?: Replay | undefined;
}

/** A scenario runs as its author wrote it. */
const AS_WRITTEN: Replay = { values: [null], lost: [], stopAtViolation: false };

/** Scenarios and saved runs share one judge process. A check is searched only if no saved run fails. */
export async function playExamples(
  lab: Lab,
  entries: readonly Entry[],
  runs: Readonly<Record<string, SavedRun>>,
): Promise<Played[]> {
  if (entries.length === 0) return [];
  const reference = await bundle(lab, readReference(lab));
  const buggyFiles = buggyFilesIn(lab);
  const trials = await Promise.all(
    entries.map(async (entry) => {
      const hash = sha256(JSON.stringify([entry.bug, entry.check, entry.seed])).slice(0, 12);
      const known = runs[entry.requirements[0]];
      const saved = known?.hash === hash ? known : undefined;
      const check = saved?.check ?? checkOf(lab, entry);
      const scored = lab.expected.find(({ id }) => id === check);
      if (scored?.hidden) throw invalid(lab, entry, `${check} is hidden. Set "check" to a public check.`);
      const code = await bundle(lab, buggyFiles(entry));
      const control = scored ? undefined : { code: reference, check, replay: AS_WRITTEN };
      return { entry, hash, check, code, control, replay: control?.replay ?? saved?.replay };
    }),
  );
  const outcomes = await judge(lab, [
    ...trials.filter(({ replay }) => replay),
    ...trials.flatMap(({ control }) => control ?? []),
  ]);
  const played: Played[] = [];
  for (const trial of trials) {
    const { entry, hash, check, control } = trial;
    const { failure, replay } =
      control || outcomes.get(trial)?.failure
        ? { ...trial, failure: outcomes.get(trial)?.failure }
        : await search(lab, trial, entry.seed);
    const unfair = control && outcomes.get(control)?.failure;
    if (unfair)
      throw invalid(
        lab,
        entry,
        `${check} also fails without the bug: ${unfair.message}\nChange the scenario.`,
      );
    if (failure === undefined)
      throw invalid(lab, entry, `the bug does no harm in ${check}. Choose another "check", "seed" or "bug".`);
    if (failure.run?.trace === undefined || !['property', 'expectation'].includes(failure.kind))
      throw invalid(
        lab,
        entry,
        `${check} has no simulated run that ends in harm: ${failure.message}\nChoose another "check".`,
      );
    played.push({ entry, failure, saved: control ? undefined : replay && { hash, check, replay } });
  }
  return played;
}

/** Plays scenarios with the reference solution. The outcome of one that passes has its trace. */
export async function playCorrectRuns(lab: Lab, checks: readonly string[]): Promise<(Outcome | undefined)[]> {
  if (checks.length === 0) return [];
  const code = await bundle(lab, readReference(lab));
  const trials = checks.map((check) => ({ code, check, replay: AS_WRITTEN }));
  return [...(await judge(lab, trials, { tracesReplays: true })).values()];
}

async function bundle(lab: Lab, files: readonly SourceFile[]): Promise<string> {
  return (await bundleSubmission(files, exportsFor(lab.manifest, 'simulated'))).code;
}

function checkOf(lab: Lab, entry: Entry): string {
  const shownBy = readRemembered(lab);
  const check = entry.check ?? shownBy[`mutant/${entry.bug}`] ?? shownBy[`design/${entry.bug}`];
  if (check === undefined) throw invalid(lab, entry, 'shown-by.json has no check for this bug. Set "check".');
  return check;
}

async function search(
  lab: Lab,
  { code, check }: Trial,
  seed: number = lab.manifest.seed,
): Promise<{ readonly failure: Failure | undefined; readonly replay?: Replay }> {
  const [first] = (await judge(lab, [{ code, check }], { seeds: [seed] })).values();
  const found = first?.failure;
  if (found === undefined || lab.expected.find(({ id }) => id === check)?.kind === 'exploration')
    return { failure: found };
  const { values, drawn = values, lost, stopAtViolation } = found.replay ?? { ...AS_WRITTEN, values: [] };
  // Shrinking may have cut the run off at its first wrong step. And with fewer messages, correct nodes could stall too.
  const replay = {
    values: stopAtViolation ? drawn : values,
    lost: found.guarantee?.kind === 'safety' && !stopAtViolation ? lost : [],
    stopAtViolation: false,
  };
  const [again] = (await judge(lab, [{ code, check, replay }], { seeds: [seed] })).values();
  return { failure: again?.failure, replay };
}

async function judge(
  lab: Lab,
  trials: readonly Trial[],
  options: Partial<Pick<CheckJob, 'seeds' | 'tracesReplays'>> = {},
): Promise<ReadonlyMap<Trial, Outcome | undefined>> {
  if (trials[0] === undefined) return new Map();
  const scenarios: CheckJob['checks'] = JSON.parse(builtPart(lab.manifest.folder, 'example') ?? '[]');
  const checks = [...lab.checks, ...scenarios];
  const ids = trials.map(({ check }, i) => `${i}/${check}`);
  const job = createJob({ ...lab, checks }, 'simulated', trials[0].code, {
    ids,
    seeds: [lab.manifest.seed],
    ...options,
    others: Object.fromEntries(trials.map(({ code }, i) => [i, code])),
    replays: Object.fromEntries(trials.flatMap(({ replay }, i) => (replay ? [[ids[i], [replay]]] : []))),
  });
  const { outcomes, declared } = await runChecks(job, supervision());
  const unknown = trials.find(({ check }) => !declared.includes(check));
  if (unknown !== undefined)
    throw new UsageError(
      `${planFile(lab)}: unknown check "${unknown.check}". Name a public check, or a scenario in this folder.`,
    );
  const open = outcomes.find(({ verdict }) => verdict === 'inconclusive');
  if (open !== undefined)
    throw new UsageError(`${planFile(lab)}: run ${open.id} was inconclusive: ${open.reason}`);
  return new Map(trials.map((trial, i) => [trial, outcomes.find(({ id }) => id === ids[i])]));
}
