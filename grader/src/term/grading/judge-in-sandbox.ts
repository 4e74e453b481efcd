import type { SourceFile } from 'harness/runtime';
import type { ExpectedCheck, JudgedLab } from '../../course/catalogue.ts';
import { JUDGING_LIMITS } from '../../jail/recipe.ts';
import { errorLine } from '../../jail/run.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { JudgingRecord, type ReportedOutcome } from '../../judging/result/judging-records.ts';
import type { Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';

/** The report of the sandbox, complete or not. */
export interface JudgeReport {
  readonly problems?: Result['problems'];
  /** The last outcome of each check. */
  readonly outcomes: readonly ReportedOutcome[];
  /** All checks that the check files declare; absent if the sandbox was stopped early. */
  readonly declared: readonly string[] | undefined;
  readonly starts: number;
  /** Why the sandbox was stopped early. */
  readonly cut?: string | undefined;
  /** Whether the sandbox was stopped because it used too much processor time or memory, which it would do again. */
  readonly isExhausted?: true;
}

interface JailedChecks {
  readonly checks: readonly ExpectedCheck[];
  /** Seeds of all random checks. */
  readonly seeds: readonly number[];
  /** Seeds for single checks, by id. */
  readonly seedsOf?: Readonly<Record<string, readonly number[]>>;
  /** If it is set, the sandbox searches for safety violations instead of scoring, with this many times the runs. */
  readonly searchFactor?: number;
  /** Multiplies all timeouts. */
  readonly patience: number;
  /** The number of parallel judge processes. */
  readonly workers: number;
  /** The course's setting of this name. */
  readonly safetyLimit?: boolean | undefined;
  readonly suggestEdits?: boolean | undefined;
}

/** Timeouts of one sandbox in ms. The slowest reference solution takes less than 10 s and is never silent for 5 s. */
const WALL_MS = 600_000;
const SILENCE_MS = 120_000;
/** The reference solutions need at most 16 s, and 1.5 GB. */
const MAX_USAGE = { cpuMs: 320_000, bytes: 4_000_000_000 };
const MAX_REASON_CHARS = 300;

/** Judges a submission in one sandbox. Keeps the outcomes that were reported before a timeout. */
export async function judgeInSandbox(
  sandbox: Sandbox,
  lab: JudgedLab,
  files: readonly SourceFile[],
  { checks, seeds, seedsOf, searchFactor, patience, workers, safetyLimit, suggestEdits }: JailedChecks,
  onOutcome: (outcome: ReportedOutcome) => void = () => {},
): Promise<JudgeReport> {
  const ids = checks.map((check) => check.id);
  const records = new Records(ids, onOutcome);
  const input = JSON.stringify({
    lab: { manifest: lab.manifest, expected: checks, checks: lab.checks },
    ids,
    files,
    seeds,
    seedsOf,
    searchFactor,
    patience,
    workers,
    safetyLimit,
    suggestEdits,
    launcher: sandbox.launcher,
    heapMiB: sandbox.heapMiB,
  });
  const scale = searchFactor ?? 1;
  const run = await sandbox.run(
    { program: 'judging', limits: JUDGING_LIMITS },
    {
      input,
      wallMs: WALL_MS * patience * scale,
      silenceMs: SILENCE_MS * patience * scale,
      maxUsage: { ...MAX_USAGE, cpuMs: MAX_USAGE.cpuMs * scale },
      onRecord: (said) => records.add(JudgingRecord.safeParse(said).data),
    },
  );
  if (records.isComplete) return records.report();
  const cut = records.whyUnexamined ?? cutBy(run, records.isExamined, patience, scale);
  const isExhausted = run.ending === 'cpu' || run.ending === 'memory';
  // With several workers, another check may be the cause: they run again one by one.
  if (isExhausted && workers === 1) records.failRunningChecks(cut);
  return { ...records.report(), cut, ...(isExhausted && { isExhausted }) };
}

/**
 * Gathers the records of a sandbox, and ignores those that are invalid or out of order. The order is `examined`, then `started` and
 * `ended` for each check, then `judged`, and last `suspected`. `unexamined` ends them early.
 */
class Records {
  isExamined = false;
  isComplete = false;
  whyUnexamined: string | undefined;
  readonly #wanted: ReadonlySet<string>;
  readonly #onOutcome: (outcome: ReportedOutcome) => void;
  readonly #outcomes = new Map<string, ReportedOutcome>();
  readonly #running = new Set<string>();
  #problems: Result['problems'] = [];
  #declared: readonly string[] | undefined;
  #starts = 0;

  constructor(ids: readonly string[], onOutcome: (outcome: ReportedOutcome) => void) {
    this.#wanted = new Set(ids);
    this.#onOutcome = onOutcome;
  }

  add(record: JudgingRecord | undefined): void {
    if (record === undefined || this.whyUnexamined !== undefined) return;
    if (this.isComplete) {
      if (record.type === 'suspected') this.#addSuspects(record);
    } else if (record.type === 'unexamined') {
      this.whyUnexamined = plainText(record.why).slice(0, MAX_REASON_CHARS);
    } else if (this.isExamined) {
      this.#addProgress(record);
    } else if (record.type === 'examined') {
      this.isExamined = true;
      this.#problems = record.problems;
    }
  }

  failRunningChecks(message: string): void {
    for (const id of this.#running) this.#outcomes.set(id, failed(id, message));
  }

  report(): JudgeReport {
    return {
      outcomes: [...this.#outcomes.values()],
      declared: this.#declared,
      starts: this.#starts,
      ...(this.#problems.length > 0 && { problems: this.#problems }),
    };
  }

  #addProgress(record: JudgingRecord): void {
    if (record.type === 'started') {
      this.#running.add(record.id);
    } else if (record.type === 'ended') {
      this.#running.delete(record.outcome.id);
      if (!this.#wanted.has(record.outcome.id)) return;
      this.#outcomes.set(record.outcome.id, record.outcome);
      this.#onOutcome(record.outcome);
    } else if (record.type === 'judged') {
      for (const outcome of record.outcomes)
        if (this.#wanted.has(outcome.id)) this.#outcomes.set(outcome.id, outcome);
      this.#declared = record.declared;
      this.#starts = record.starts;
      this.isComplete = true;
    }
  }

  #addSuspects({ type: _, id, requirement, ...found }: Extract<JudgingRecord, { type: 'suspected' }>): void {
    const { failure, wrongSteps = [] } = this.#outcomes.get(id) ?? {};
    const shown = failure ?? wrongSteps.find((step) => step.requirement === requirement);
    if (shown !== undefined) Object.assign(shown, found);
  }
}

/** The outcome of a check that used up the resources of its jail. */
export function failed(id: string, message: string): ReportedOutcome {
  return {
    id,
    verdict: 'fail',
    runs: 0,
    ms: 0,
    output: '',
    failure: { kind: 'thrown', message, counterexample: [] },
  };
}

function cutBy(
  { ending, exit, stderr }: Awaited<ReturnType<Sandbox['run']>>,
  examined: boolean,
  patience: number,
  scale: number,
): string {
  const when = examined ? 'while running the checks' : 'while checking structure and types';
  switch (ending) {
    case 'silent':
      return `stopped ${when}: no progress for ${(SILENCE_MS * patience * scale) / 1000} s`;
    case 'too-long':
      return `stopped ${when}: it took longer than ${(WALL_MS * patience * scale) / 1000} s`;
    case 'flood':
      return `stopped ${when}: too much output`;
    case 'cpu':
      return `stopped ${when}: it used more than ${(MAX_USAGE.cpuMs * scale) / 1000} s of processor time, many times as much as the slowest reference solution`;
    case 'memory':
      return `stopped ${when}: it used more than ${MAX_USAGE.bytes / 1e9} GB of memory`;
    case 'stopped':
      return `stopped ${when}`;
    case 'itself':
      return `the judge process ended ${when} (${exit})${stderr === '' ? '' : `: ${plainText(errorLine(stderr)).slice(0, MAX_REASON_CHARS)}`}`;
  }
}
