import type { SourceFile } from 'harness/runtime';
import { formatMessage, type Trace, type TraceStep } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { JUDGING_LIMITS } from '../../jail/recipe.ts';
import { formatEnding } from '../../jail/run.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { plainText } from '../../plain-text.ts';
import type { OralLab } from './lab-questions.ts';
import { type Change, type FunctionPlace, type MadeRun, OralRecord, type WantedRun } from './run-records.ts';
import { formatStepLine, shorten } from './trace-text.ts';

/** Wall-clock limits. The program in the sandbox stops endless runs itself, after a minute or two. */
const WALL_MS = 1_200_000;
const SILENCE_MS = 600_000;

const MAX_REASON_LENGTH = 200;
/** Indications that an answer lists for each node, and their length. */
const MAX_INDICATIONS = 2;
const MAX_INDICATION_LENGTH = 60;

export type { Change, FunctionPlace } from './run-records.ts';

/** A run of a scenario with the code of a submission. */
export interface OralRun {
  readonly trace: Trace;
  /** The error, if the code threw or timed out. */
  readonly broken?: string | undefined;
}

export interface Inspected {
  /** The functions of the submission. Empty if it can't be parsed. */
  readonly outline: readonly FunctionPlace[];
  /** Or why the code can't run. */
  readonly runs: Runs | string;
}

/** Runs scenarios with one submission, in the sandbox. */
export class Runs {
  readonly #start: (runs: readonly WantedRun[]) => Promise<Made>;
  readonly #runs = new Map<string, Promise<OralRun | string>>();
  #queue: { readonly wanted: WantedRun; readonly resolve: (run: OralRun | string) => void }[] = [];

  private constructor(start: (runs: readonly WantedRun[]) => Promise<Made>) {
    this.#start = start;
  }

  /** Inspects `files` like grading does, and runs all scenarios without random changes. */
  static async of(
    sandbox: Sandbox,
    lab: Lab,
    oral: OralLab | undefined,
    files: readonly SourceFile[],
  ): Promise<Inspected> {
    const wanted = (oral?.questions.scenarios ?? []).map(({ id }): WantedRun => ({ id, change: {} }));
    const checks = oral?.checks ?? [];
    const { outline, problem, made } = await runInSandbox(sandbox, lab, checks, files, wanted, true);
    if (problem !== undefined) return { outline, runs: problem };
    if (oral === undefined) return { outline, runs: 'the lab has no scenarios' };
    const runs = new Runs((more) => runInSandbox(sandbox, lab, checks, files, more, false));
    for (const [i, one] of wanted.entries()) {
      runs.#runs.set(keyOf(one), Promise.resolve(toOralRun(made[i])));
    }
    return { outline, runs };
  }

  /**
   * Returns the run of a scenario with `change`, or why it is missing. Calls before the next event loop iteration share
   * one start of the sandbox.
   */
  run(scenario: string, change: Change = {}): Promise<OralRun | string> {
    const wanted = { id: scenario, change };
    const key = keyOf(wanted);
    const known = this.#runs.get(key);
    if (known !== undefined) return known;
    const run = new Promise<OralRun | string>((resolve, reject) => {
      if (this.#queue.length === 0) setImmediate(() => this.#runQueue().catch(reject));
      this.#queue.push({ wanted, resolve });
    });
    this.#runs.set(key, run);
    return run;
  }

  async #runQueue(): Promise<void> {
    const queue = this.#queue;
    this.#queue = [];
    const { problem, made } = await this.#start(queue.map(({ wanted }) => wanted));
    for (const [i, { resolve }] of queue.entries()) resolve(problem ?? toOralRun(made[i]));
  }
}

/** Repeats one run of one of `checks`, or returns why that is not possible. */
export async function repeatRun(
  sandbox: Sandbox,
  lab: Lab,
  checks: OralLab['checks'],
  files: readonly SourceFile[],
  wanted: WantedRun,
): Promise<OralRun | string> {
  const { problem, made } = await runInSandbox(sandbox, lab, checks, files, [wanted], true);
  return problem ?? toOralRun(made[0]);
}

function keyOf({ id, change: { lost, crash, smaller } }: WantedRun): string {
  return JSON.stringify([id, lost, crash, smaller]);
}

function toOralRun(made: MadeRun | undefined): OralRun | string {
  if (made === undefined) return 'the judge process did not report it';
  return 'reason' in made ? made.reason : made;
}

interface Made {
  readonly outline: readonly FunctionPlace[];
  readonly problem: string | undefined;
  readonly made: readonly MadeRun[];
}

/** Starts the sandbox once. If it ends early, completed runs are kept. `made` has the order of `runs`. */
async function runInSandbox(
  sandbox: Sandbox,
  lab: Lab,
  checks: OralLab['checks'],
  files: readonly SourceFile[],
  runs: readonly WantedRun[],
  isNew: boolean,
): Promise<Made> {
  const made: MadeRun[] = [];
  let inspected: Extract<OralRecord, { type: 'inspected' }> | undefined;
  let isComplete = false;
  const end = await sandbox.run(
    { program: 'oral-runs', limits: JUDGING_LIMITS },
    {
      input: JSON.stringify({ manifest: lab.manifest, files, checks, runs, isNew }),
      wallMs: WALL_MS,
      silenceMs: SILENCE_MS,
      onRecord: (line) => {
        const record = parseRecord(line);
        // Records out of order are ignored.
        if (record === undefined || isComplete) return;
        if (record.type === 'inspected') inspected ??= record;
        else if (inspected === undefined || inspected.problems.length > 0) return;
        else if (record.type === 'made' && record.run < runs.length) made[record.run] ??= record.made;
        else if (record.type === 'end') isComplete = true;
      },
    },
  );
  const outline = inspected?.outline ?? [];
  const [problem] = inspected?.problems ?? [];
  if (problem !== undefined)
    return { outline, problem: `${problem.path}:${problem.line} ${plainText(problem.message)}`, made };
  const reason = shorten(plainText(formatEnding(end)), MAX_REASON_LENGTH);
  if (inspected === undefined) return { outline, problem: reason, made };
  return { outline, problem: undefined, made: runs.map((_, i) => made[i] ?? { reason }) };
}

function parseRecord(line: unknown): OralRecord | undefined {
  try {
    return OralRecord.safeParse(line).data;
  } catch (error) {
    // Too deeply nested to validate: not written by our program.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Lists what each node emitted in a run: `node 0: trust(leader: 2) at 0 ms`. */
export function outcomeOf({ trace, broken }: OralRun): readonly string[] {
  return [
    ...trace.nodes.map((id) => `node ${id}: ${emittedBy(trace, id).join(', ') || 'nothing'}`),
    ...(broken === undefined ? [] : [broken]),
  ];
}

/** The last things that each node emitted, on one line. */
export function formatOutcome({ trace, broken }: OralRun): string {
  const ends = trace.nodes.map((id) => {
    const emitted = emittedBy(trace, id);
    const last = emitted.slice(-MAX_INDICATIONS).map((text) => shorten(text, MAX_INDICATION_LENGTH));
    return `node ${id}: ${emitted.length > last.length ? '…, ' : ''}${last.join(', ') || 'nothing'}`;
  });
  return [...ends, ...(broken === undefined ? [] : [shorten(broken, MAX_REASON_LENGTH)])].join('; ');
}

function emittedBy({ steps }: Trace, id: number): readonly string[] {
  return steps
    .filter(({ node }) => node === id)
    .flatMap(({ time, effects }) =>
      effects.flatMap((effect) =>
        effect.type === 'emit' ? [`${formatMessage(effect.indication)} at ${time} ms`] : [],
      ),
    );
}

/** Describes the first step of a changed run that differs from the original. */
export function firstDifference(before: Trace, after: Trace): string {
  const contents = before.steps.map(contentOf);
  const step = after.steps.find((one, i) => contentOf(one) !== contents[i]);
  if (step !== undefined) return `First different step: ${formatStepLine(after, step)}`;
  return after.steps.length === contents.length ? 'Nothing else changes.' : 'The changed run ends earlier.';
}

/** The content of a step without its number and the fate of its messages, which depends on later steps. */
function contentOf({ time, node, event, effects, undone }: TraceStep): string {
  return JSON.stringify([
    ...[time, node, undone],
    'send' in event ? { ...event, send: undefined } : event,
    effects.map((effect) =>
      effect.type === 'send' ? { ...effect, fate: undefined, count: undefined } : effect,
    ),
  ]);
}
