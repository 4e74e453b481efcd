/** `npm run bench -- busy`: tests that a busy machine gets the same outcomes as an idle one. */
import { type ChildProcess, spawn } from 'node:child_process';
import { isDeepStrictEqual } from 'node:util';
import type { Outcome } from 'harness/runtime';
import { type Audited, type AuditOptions, audit } from '../src/authoring/audit/audit.ts';
import { type Filter, implementations, parseSelection } from '../src/authoring/audit/runs/implementations.ts';
import { type Lab, labNumbers, readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import type { Course } from '../src/course/policy/course.ts';
import { passMarkOf } from '../src/course/policy/pass-mark.ts';
import { formatCount } from '../src/plain-text.ts';

/** An outcome that depends on how busy the machine is. */
interface Difference {
  /** The implementation and the check, such as `lab3/reference/fd-start`. */
  readonly id: string;
  readonly idle: Outcome | undefined;
  readonly busy: Outcome | undefined;
}

interface Comparison {
  readonly implementations: number;
  readonly outcomes: number;
  readonly differences: readonly Difference[];
}

const BUSY_LOOPS = 8;
/** More judge processes than usual, which get a larger share of the busy machine. */
const BUSY_WORKERS = 6;
const MAX_MUTANTS = 15;

/** Returns exit code 1 if an outcome differs. */
export async function benchBusy(labs: readonly number[] = labNumbers(), only?: string): Promise<number> {
  const { implementations, outcomes, differences } = await compareUnderLoad(
    labs.map(readLab),
    readCourseHere(),
    parseSelection({ only }),
  );
  for (const { id, idle, busy } of differences)
    console.log(
      `✗ ${id} (${firstDifference(idle, busy)})\n    idle: ${formatOutcome(idle)}\n    busy: ${formatOutcome(busy)}`,
    );
  console.log(
    `${formatCount(implementations, 'implementation')}, ${formatCount(outcomes, 'outcome')}: ${formatCount(differences.length, 'difference')} between an idle and a busy machine`,
  );
  return differences.length === 0 ? 0 : 1;
}

function formatOutcome(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'not run';
  return [outcome.verdict, outcome.reason ?? outcome.failure?.message, `${outcome.runs} runs`]
    .filter(Boolean)
    .join(', ');
}

/** The path of the first field that differs, such as `failure.run.steps`. */
function firstDifference(a: unknown, b: unknown, path = ''): string {
  const keys = new Set([...Object.keys(Object(a)), ...Object.keys(Object(b))]);
  for (const key of keys) {
    const [left, right] = [Reflect.get(Object(a), key), Reflect.get(Object(b), key)];
    if (!isDeepStrictEqual(left, right))
      return firstDifference(left, right, path === '' ? key : `${path}.${key}`);
  }
  return path;
}

/**
 * Runs all checks on the reference, the variants and some mutants twice, the second time with busy loops running beside them.
 * Everything but times must be equal.
 */
async function compareUnderLoad(labs: readonly Lab[], course: Course, includes: Filter): Promise<Comparison> {
  const samples = labs.map((lab) => ({ lab, names: sampleOf(lab, includes) }));
  const judge = async (options: AuditOptions) => {
    const outcomes = new Map<string, Outcome>();
    for (const { lab, names } of samples) {
      const audited = await audit(lab, passMarkOf(course, lab.manifest.id).passAbove, {
        ...options,
        full: true,
        includes: ({ name }) => names.has(name),
      });
      for (const [id, outcome] of outcomesOf(lab, audited)) outcomes.set(id, outcome);
    }
    return outcomes;
  };
  const idle = await judge({});
  const loops = Array.from({ length: BUSY_LOOPS }, () => spawn(process.execPath, ['-e', 'for (;;);']));
  const stop = () => loops.forEach((loop: ChildProcess) => void loop.kill('SIGKILL'));
  process.once('exit', stop);
  try {
    const busy = await judge({ workers: BUSY_WORKERS });
    const ids = [...new Set([...idle.keys(), ...busy.keys()])];
    return {
      implementations: samples.reduce((sum, { names }) => sum + names.size, 0),
      outcomes: ids.length,
      differences: ids
        .map((id) => ({ id, idle: idle.get(id), busy: busy.get(id) }))
        .filter((one) => !isDeepStrictEqual(one.idle, one.busy)),
    };
  } finally {
    stop();
  }
}

/** The names of the reference, the variants and some mutants. */
function sampleOf(lab: Lab, includes: Filter): ReadonlySet<string> {
  const all = implementations(lab).filter((one) => one.kind === 'reference' || includes(one));
  const mutants = all.filter(({ kind }) => kind === 'mutant');
  const every = Math.max(1, Math.floor(mutants.length / MAX_MUTANTS));
  const sample = mutants.filter((_, i) => i % every === 0);
  const correct = all.filter(({ kind }) => kind === 'reference' || kind === 'variant');
  return new Set([...correct, ...sample].map(({ name }) => name));
}

function outcomesOf(lab: Lab, audited: readonly Audited[]): ReadonlyMap<string, Outcome> {
  return new Map(
    audited.flatMap(({ name, outcomes }) =>
      [...outcomes].map(([check, outcome]): [string, Outcome] => [
        `${lab.manifest.id}/${name}/${check}`,
        { ...outcome, ms: 0 },
      ]),
    ),
  );
}
