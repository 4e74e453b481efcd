import { NotExamined, type Outcome, prepareJudgeProcesses } from 'harness/runtime';
import type { Recording } from 'harness/trace';
import type { ExpectedCheck, Lab } from '../course/catalogue.ts';
import { commandLine } from '../course/command-line.ts';
import type { Course } from '../course/policy/course.ts';
import { passTermsOf } from '../course/policy/pass-mark.ts';
import { DEFAULT_SEARCH_FACTOR, searchFactorOf } from '../course/policy/search-factor.ts';
import { TOOL } from '../course/tool.ts';
import { sha256 } from '../files/hash.ts';
import { readStudentFiles } from '../submissions/student-files.ts';
import { UsageError } from '../usage-error.ts';
import { examine } from './examine.ts';
import { reportOutcome } from './explain.ts';
import type { Extra } from './extra-runs.ts';
import { FailingStage } from './failing-stage.ts';
import type { Findings } from './hints/find-hints.ts';
import { type Judged, supervisionFor } from './judges.ts';
import type { LastChecks } from './last-checks.ts';
import { latenessNow } from './lateness-now.ts';
import type { Judging, JudgingOptions } from './options.ts';
import { isUnsafe } from './points/limit.ts';
import { nextFailure } from './points/next-failure.ts';
import { type Score, score, withRequirements } from './points/score.ts';
import { Gate, type Progress } from './progress-gate.ts';
import { remember, rememberShrunk, rememberWrongSteps } from './remember.ts';
import { type SavedFailure, SavedFailures } from './result/saved-failures.ts';
import { type CheckFailure, Result } from './result/schema.ts';
import { addSuspects } from './suspects.ts';
import { findWarnings, type Warnings } from './warnings.ts';
import { searchHints, withHints } from './with-hints.ts';

export interface CheckOptions extends JudgingOptions {
  /** Run exactly these checks. */
  readonly ids?: readonly string[];
  /** The files of earlier checks, to prefer the lines that changed since. */
  readonly last?: LastChecks | undefined;
  /** Called with the result before shrunk traces are forgotten, to draw its saved failures. The recording is of the next failure. */
  readonly draw?:
    | ((result: Result, judged: Judged, memory: SavedFailures, recording: Recording | undefined) => void)
    | undefined;
  /** Called with the recording of the next failure, for a caller that draws it itself. */
  readonly onRecorded?: ((recording: Recording) => void) | undefined;
  /** Called with the outcomes of the judge, which have the whole runs. */
  readonly onJudged?: ((judged: Judged) => void) | undefined;
}

/** Runs the checks of a lab on a submission. Throws `UsageError` for an invalid folder or pattern. */
export async function judgeSubmission(
  lab: Lab,
  course: Course,
  options: CheckOptions,
  onProgress: (progress: Progress) => void = () => {},
): Promise<Result> {
  const chosen = options.replay === undefined ? chooseChecks(lab, options) : replayed(lab, options.replay);
  const memory = options.memory === true ? new SavedFailures(lab.manifest.id, options.folder) : undefined;
  const saved = options.replay === undefined ? (memory?.read(lab.expected.map(({ id }) => id)) ?? []) : [];
  const submission = readStudentFiles(options.folder, lab);
  const seed = options.seed ?? lab.manifest.seed;
  const debug = options.inspect !== undefined;
  // One repeated run says nothing about the score of the lab.
  const safetyLimit = course.safetyLimit === true && options.replay === undefined;

  onProgress({ type: 'planned', checks: chosen.length });
  const stopCompiler = new AbortController();
  let searching: Promise<Warnings> | undefined;
  let wantsHints = false;
  let findings: Promise<Findings> | undefined;
  const failing = new FailingStage(lab.manifest);
  const gate = new Gate((progress) => {
    onProgress(progress);
    const stage = progress.type === 'ended' ? failing.take(progress.check, progress.outcome) : undefined;
    if (stage === undefined) return;
    onProgress({ type: 'failing', stage });
    // This process has little to do while the judges work.
    if (wantsHints)
      findings ??= searching?.then(({ warnings }) => searchHints(submission.files, lab, warnings));
    // `withHints` reports a rejection.
    findings?.catch(() => {});
  });
  const judging: Judging = {
    ...options,
    ...(options.deep === true && { searchFactor: Math.max(DEFAULT_SEARCH_FACTOR, searchFactorOf(course)) }),
    safetyLimit,
    lab,
    checks: chosen,
    seeds: [seed],
    saved,
    gate,
  };
  const {
    problems,
    judged: found,
    code,
    explain,
  } = await examine(submission, judging, (examination) => {
    wantsHints = !debug && examination.problems.length === 0;
    searching = findWarnings(submission.files, lab, examination, stopCompiler.signal);
    // It is awaited after the checks. Until then, a rejection must not end the process.
    searching.catch(() => {});
  }).catch((error: unknown) => {
    stopCompiler.abort();
    if (error instanceof NotExamined) throw new UsageError(`${error.message} Try again.`);
    throw error;
  });
  const { warnings = [], flags = [] } = (await searching) ?? {};
  if (options.replay && (options.replay.isOutdated || found.outcomes.some(({ isOutdated }) => isOutdated)))
    console.error(
      `Note: ${options.replay.check} has changed since this failure was saved, so the whole check runs.`,
    );
  const mark = passTermsOf(course, lab.manifest.id);
  const scoreOf = ({ outcomes, declared }: Judged): Score =>
    score(
      lab,
      chosen,
      { outcomes: outcomes.map((one) => reportOutcome(one, explain)), declared },
      { ...mark, safetyLimit, seed },
    );
  const resultOf = (judged: Judged, scored = scoreOf(judged)): Result =>
    Result.parse({
      schema: 'lab-result/1',
      tool: TOOL,
      lab: { id: lab.manifest.id, title: lab.manifest.title, hash: lab.hash },
      submission: {
        folder: options.folder,
        files: submission.files.map(({ path, text }) => ({
          path,
          sha256: sha256(text),
        })),
        outside: [...submission.outside],
      },
      seed,
      ...(options.only === undefined && options.replay === undefined
        ? {}
        : { only: options.only ?? chosen.map(({ id }) => id).join() }),
      unofficial: [
        ...(debug ? ['it ran in the debugger, without limits'] : []),
        ...(options.only === undefined ? [] : ['only some checks were run']),
        ...(options.deep === true ? ['it searched longer than a plain --check'] : []),
        ...(options.own === undefined ? [] : ['it used your own solution of the earlier lab']),
        ...(options.replay === undefined ? [] : ['only a saved failure was repeated']),
        ...(options.seed === undefined || options.seed === lab.manifest.seed
          ? []
          : [`it used another seed than ${lab.manifest.seed}`]),
      ],
      problems,
      ...(warnings.length > 0 && { warnings }),
      ...mark,
      ...scored,
      flags: [...scored.flags, ...submission.flags, ...flags],
      ...latenessNow(course, lab.manifest.id),
      ...(judged.extra === undefined ? {} : { extra: extraResult(judged.extra, lab, explain) }),
      judgeStarts: judged.starts,
    } satisfies Result);
  const early = resultOf(found);
  onProgress({ type: 'scored', result: early });
  // One process shrinks the failure, and the next records it. The second loads while the first works.
  const isShrunkNow = !debug && nextFailure(early)?.failure.run?.isUnshrunk === true;
  const stopUnused = prepareJudgeProcesses(isShrunkNow ? 2 : 0, supervisionFor(options));
  const judged = await withNextShrunk(found, early).catch((error: unknown) => {
    stopUnused();
    throw error;
  });
  const result = judged === found ? early : resultOf(judged);
  const changed = options.last?.changedFor(nextFailure(result)?.check.id ?? '');
  const search = {
    ...options,
    changed,
    suggestEdits: course.suggestEdits,
    isDrawn: (memory !== undefined && options.draw !== undefined) || options.onRecorded !== undefined,
  };
  const diagnosis = await addSuspects(result, lab, code, submission.files, search).finally(stopUnused);
  if (memory !== undefined && options.replay === undefined) remember(memory, result, judged.extra, saved);
  else if (memory !== undefined) {
    // A replay keeps its saved run, but it can find new ones.
    const found = result.extra?.failures ?? [];
    for (const { id, failure } of found) memory.save(id, true, failure, true);
    rememberWrongSteps(memory, result);
    const shrunk = result.checks.find(({ verdict }) => verdict === 'fail');
    if (options.replay !== undefined) rememberShrunk(memory, options.replay, shrunk);
  }
  const hinted = await withHints(result, submission.files, lab, {
    ...search,
    outline: code.outline,
    ran: diagnosis?.ran,
    findings,
  });
  if (memory !== undefined) options.draw?.(hinted, judged, memory, diagnosis?.recording);
  if (diagnosis?.recording !== undefined) options.onRecorded?.(diagnosis.recording);
  options.onJudged?.(judged);
  return hinted;
}

/** Shrinks the failure that the report explains, if that was put off. The points stay. */
async function withNextShrunk(judged: Judged, result: Result): Promise<Judged> {
  const next = nextFailure(result);
  const outcome = judged.outcomes.findLast(({ id }) => id === next?.check.id);
  if (outcome === undefined || next?.failure.run?.isUnshrunk !== true) return judged;
  const shrunk = await judged.rerun?.(outcome.id, { defersSearch: outcome.needsSearch !== undefined });
  // Keep the known outcome if the rerun has another verdict, as on a busy machine, or misses the harm of a further round.
  if (shrunk?.verdict !== outcome.verdict || isUnsafe(shrunk) !== isUnsafe(outcome)) return judged;
  return { ...judged, outcomes: judged.outcomes.map((one) => (one === outcome ? shrunk : one)) };
}

function replayed(
  lab: Lab,
  { lab: id, check, isOutdated, hasOtherDelays }: SavedFailure,
): readonly ExpectedCheck[] {
  if (id !== lab.manifest.id)
    throw new UsageError(`This is a failure of ${id}. Repeat it with:  ${commandLine(id, '--replay')} …`);
  const chosen = lab.expected.filter((one) => one.id === check);
  if (chosen.length === 0)
    throw new UsageError(`This is a failure of the check ${check}, which is not in this repository.`);
  if (hasOtherDelays && !isOutdated)
    console.error(
      'Note: an earlier version saved this run, so its message delays differ now. If it passes, run --check too.',
    );
  return chosen;
}

export function chooseChecks(
  lab: Lab,
  { only, ids }: Pick<CheckOptions, 'only' | 'ids'>,
): readonly ExpectedCheck[] {
  if (ids !== undefined) return lab.expected.filter(({ id }) => ids.includes(id));
  if (only === undefined) return lab.expected;
  const wanted = only.toLowerCase();
  // `tp-` is not part of `http-counter`.
  const splitsWord = (before: string) => /[a-z0-9]{2}$/.test(before + wanted.charAt(0));
  const matches = (text: string) => !text.toLowerCase().split(wanted).slice(0, -1).every(splitsWord);
  const stage = lab.manifest.stages?.find((_, index) => wanted === `stage${index + 1}`);
  const chosen = lab.expected.filter((check) =>
    stage === undefined ? [check.id, check.title, check.part].some(matches) : check.stage === stage.id,
  );
  if (chosen.length > 0) return chosen;
  const list = lab.expected.map((check) => check.id).join('\n  ');
  throw new UsageError(`--only ${only} matches no check of this lab. The checks are:\n  ${list}`);
}

function extraResult(
  extra: Extra,
  lab: Lab,
  explain: (outcome: Outcome) => CheckFailure | undefined,
): NonNullable<Result['extra']> {
  return {
    seeds: extra.seeds,
    replayed: extra.replayed,
    ...(extra.searched?.length ? { searched: [...extra.searched] } : {}),
    unfinished: extra.outcomes.filter(({ outcome }) => outcome.verdict === 'inconclusive').length,
    failures: extra.outcomes.flatMap(({ outcome, saved }) => {
      const failure = outcome.verdict === 'fail' ? explain(outcome) : undefined;
      const title = lab.expected.find((check) => check.id === outcome.id)?.title ?? outcome.id;
      return failure === undefined
        ? []
        : [{ id: outcome.id, title, saved, failure: withRequirements(failure, [], lab) }];
    }),
  };
}
