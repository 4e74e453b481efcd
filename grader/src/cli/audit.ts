import { isDeepStrictEqual } from 'node:util';
import type { Outcome } from 'harness/runtime';
import { formatMatrix } from '../deprecated/audit-matrix.ts';
import type { Course } from '../gradebook/policy/course.ts';
import { type Audited, audit } from '../labs/audit/audit.ts';
import { compareUnderLoad } from '../labs/audit/busy.ts';
import { auditFaults } from '../labs/audit/faults.ts';
import { listRequirements, requirementFaults } from '../labs/audit/requirements.ts';
import { RUNS_EACH, soak } from '../labs/audit/soak.ts';
import { type Lab, readLab } from '../labs/catalogue.ts';
import { type Paper, paperOf, table } from '../paper.ts';
import { counted } from '../plain-text.ts';
import { UsageError } from '../usage-error.ts';

interface AuditCommand {
  readonly labs: readonly number[];
  readonly only?: string | undefined;
  /** List requirements with their checks and mutants, instead of the audit. */
  readonly requirements?: boolean;
  /** Run correct solutions with the seeds up to this one, instead of the audit. */
  readonly soak?: number | undefined;
  /** The first of these seeds, to continue an earlier run. */
  readonly from: number;
  /** Compare the results of an idle and of a busy machine, instead of the audit. */
  readonly busy?: boolean;
  /** Run all checks on each mutant. */
  readonly full?: boolean | undefined;
}

/** `npm run audit`: tests the checks of some labs. Returns the exit code. */
export async function auditCommand(course: Course, options: AuditCommand): Promise<number> {
  const labs = options.labs.map(readLab);
  if (labs.some(({ staff }) => !staff))
    throw new UsageError('This repository has no solutions and mutants to audit the checks with.');
  if (options.requirements === true) {
    for (const lab of labs) console.log(listRequirements(lab));
    return 0;
  }
  if (options.busy === true) return busyCommand(labs, options.only);
  let exitCode = 0;
  for (const lab of labs) {
    const failed =
      options.soak === undefined
        ? await auditLab(lab, course, options)
        : await soakCommand(lab, options.from, options.soak);
    exitCode = Math.max(exitCode, failed);
  }
  return exitCode;
}

async function auditLab(
  lab: Lab,
  { passAbove }: Course,
  { only = '', full = false }: AuditCommand,
): Promise<number> {
  const begun = performance.now();
  const audited = await audit(lab, { full, includes: ({ name }) => name.includes(only) });
  const mutants = audited.filter(({ kind }) => kind === 'mutant');
  if (audited.length === 1)
    throw new UsageError(`No implementation of ${lab.manifest.id} has "${only}" in its name.`);
  const paper = paperOf(process.stdout);
  const others = audited.filter(({ kind }) => kind !== 'mutant');
  console.log(table(others.map(({ name, points, title = '' }) => [name, points, 'points', title])));
  if (mutants.length > 0) console.log(`\n${mutantTable(mutants, paper)}\n`);
  if (full) console.log(formatMatrix(lab, mutants));
  if (mutants.length > 0) console.log(summary(mutants));
  const faults = [
    ...auditFaults(audited, passAbove),
    ...(only === '' ? requirementFaults(lab, audited) : []),
  ];
  for (const fault of faults) console.log(`${paper.colour.red('✗')} ${fault}`);
  const seconds = ((performance.now() - begun) / 1000).toFixed(1);
  console.log(
    faults.length === 0
      ? `No problems with the checks of ${lab.manifest.id} (${seconds} s).`
      : counted(faults.length, 'problem'),
  );
  return faults.length === 0 ? 0 : 1;
}

/** One line per mutant: the check that catches it, its cost, the length of the counterexample, and the function it names. */
function mutantTable(mutants: readonly Audited[], { colour }: Paper): string {
  const head = ['mutant', 'caught by', 'where', 'runs', 'ms', 'steps', 'named'].map((title) =>
    colour.bold(title),
  );
  const rows = mutants.map(({ name, caught }) => {
    if (caught === undefined) return [name, colour.red('not caught')];
    const { check, outcome, steps, places, isRight } = caught;
    const where = check.hidden ? 'hidden' : 'public';
    return [
      name,
      check.id,
      where,
      outcome.runs,
      outcome.ms,
      steps,
      `${isRight ? '✓' : '·'} ${places[0] ?? ''}`,
    ];
  });
  return table([head, ...rows]);
}

function summary(mutants: readonly Audited[]): string {
  const caught = mutants.flatMap((one) => one.caught ?? []);
  const steps = caught.map((one) => one.steps).sort((a, b) => a - b);
  const hidden = caught.filter(({ check }) => check.hidden).length;
  const byRule = caught.filter((one) => one.byRule);
  const right = (some: typeof caught) => some.filter((one) => one.isRight).length;
  return [
    `${caught.length} of ${counted(mutants.length, 'mutant')} caught, ${caught.length - hidden} of them by public checks`,
    `counterexamples: median ${steps[steps.length >> 1] ?? 0} steps, longest ${steps.at(-1) ?? 0}`,
    `the report names the changed function, or one that calls it, for ${right(caught)} (${right(byRule)} of the ${byRule.length} caught by a rule)`,
  ].join('\n');
}

async function soakCommand(lab: Lab, from: number, last: number): Promise<number> {
  if (from > last) throw new UsageError(`--from ${from} is after the last seed, ${last}.`);
  const shown = process.stderr.isTTY === true;
  const seeds = Array.from({ length: last - from + 1 }, (_, i) => from + i);
  const { checks, implementations, runs, falsePositives } = await soak(lab, seeds, (done) => {
    if (shown) process.stderr.write(`\r${done} of ${seeds.length} seeds`);
  });
  if (shown) process.stderr.write('\r\u001b[K');
  for (const { name, check, seed, message } of falsePositives) {
    console.log(`✗ ${name}: ${check} fails with seed ${seed ?? '?'}: ${message}`);
  }
  console.log(
    `${lab.manifest.id}, seeds ${from} to ${last}, ${counted(checks.length, 'property-based check')}, ${counted(implementations, 'correct implementation')}: ${counted(runs, 'run')} (${RUNS_EACH} per seed), ${counted(falsePositives.length, 'false positive')}`,
  );
  return falsePositives.length === 0 ? 0 : 1;
}

async function busyCommand(labs: readonly Lab[], only?: string): Promise<number> {
  const { implementations, outcomes, differences } = await compareUnderLoad(labs, only);
  const text = (outcome: Outcome | undefined) =>
    outcome === undefined
      ? 'not run'
      : [outcome.verdict, outcome.reason ?? outcome.failure?.message, `${outcome.runs} runs`]
          .filter(Boolean)
          .join(', ');
  for (const { id, idle, busy } of differences) {
    console.log(`✗ ${id} (${firstDifference(idle, busy)})\n    idle: ${text(idle)}\n    busy: ${text(busy)}`);
  }
  console.log(
    `${counted(implementations, 'implementation')}, ${counted(outcomes, 'outcome')}: ${counted(differences.length, 'difference')} between an idle and a busy machine`,
  );
  return differences.length === 0 ? 0 : 1;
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
