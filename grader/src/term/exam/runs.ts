/** Starts the program in the jail that runs a student's code for an oral exam, and reads its records. */

import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import type { Plants, WantedBugs } from '../../feedback/questions/planted-bugs.ts';
import { JUDGING_LIMITS } from '../../jail/recipe.ts';
import { formatEnding } from '../../jail/run.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { withPlace } from '../../judging/result/problem-text.ts';
import { plainText } from '../../plain-text.ts';
import { type MadeRun, OralRecord, type OralRequest, type WantedRun } from './run-records.ts';

/** Wall-clock limits. The program in the sandbox stops endless runs itself, after a minute or two. */
const WALL_MS = 1_200_000;
const SILENCE_MS = 600_000;
const MAX_REASON_LENGTH = 200;

interface Made {
  /** Why nothing ran: an error in the code, or a sandbox that broke down. */
  readonly problem: { readonly text: string; readonly isOfCode: boolean } | undefined;
  /** In the order in which they were wanted. */
  readonly runs: readonly MadeRun[];
  readonly plants: Plants | undefined;
  /** Why the sandbox ended early. */
  readonly unfinished: string | undefined;
}

/** Inspects `files` as grading does, and repeats runs of different checks with them. If the sandbox ends early, completed runs are kept. */
export async function runInSandbox(
  sandbox: Sandbox,
  lab: Lab,
  files: readonly SourceFile[],
  runs: readonly WantedRun[],
  plant?: WantedBugs,
  checks = lab.checks,
): Promise<Made> {
  const request = { manifest: lab.manifest, files: [...files], checks: [...checks], runs: [...runs], plant };
  const { problem, records, reason } = await askSandbox(sandbox, request);
  const valid = problem === undefined ? records : [];
  return {
    problem,
    runs: runs.map(
      (_, i) =>
        valid.flatMap((one) => (one.type === 'made' && one.run === i ? one.made : []))[0] ?? {
          reason: problem?.text ?? reason,
        },
    ),
    plants: valid.find((one) => one.type === 'planted')?.plants,
    unfinished: records.at(-1)?.type === 'end' ? undefined : reason,
  };
}

/** `reason` says how the sandbox ended. */
export async function askSandbox(
  sandbox: Sandbox,
  request: OralRequest,
  onRecord: (record: OralRecord) => void = () => {},
): Promise<{ problem: Made['problem']; records: readonly OralRecord[]; reason: string }> {
  const records: OralRecord[] = [];
  const end = await sandbox.run(
    { program: 'oral-runs', limits: JUDGING_LIMITS },
    {
      input: JSON.stringify(request),
      wallMs: WALL_MS,
      silenceMs: SILENCE_MS,
      onRecord: (line) => {
        const record = parseRecord(line);
        if (record === undefined || records.at(-1)?.type === 'end') return;
        records.push(record);
        onRecord(record);
      },
    },
  );
  const reason = plainText(formatEnding(end)).slice(0, MAX_REASON_LENGTH);
  const [first] = records;
  const [found] = first?.type === 'inspected' ? first.problems : [];
  const problem = found
    ? { text: plainText(withPlace(found)), isOfCode: true }
    : first?.type === 'inspected'
      ? undefined
      : { text: reason, isOfCode: false };
  return { problem, records, reason };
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
