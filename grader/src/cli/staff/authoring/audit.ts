import { audit } from '../../../authoring/audit/audit.ts';
import { luckyCatches } from '../../../authoring/audit/changes/vary.ts';
import { classFaults, strictMarkNotes } from '../../../authoring/audit/classes.ts';
import { auditFaults } from '../../../authoring/audit/faults.ts';
import { proofFaults } from '../../../authoring/audit/proofs.ts';
import { reachFaults, reachSummary } from '../../../authoring/audit/reach.ts';
import { listRequirements, requirementFaults } from '../../../authoring/audit/requirements.ts';
import {
  type Implementation,
  implementations,
  parseSelection,
  type Selection,
} from '../../../authoring/audit/runs/implementations.ts';
import { OutcomeStore } from '../../../authoring/audit/runs/outcome-store.ts';
import { remember, rememberedFile } from '../../../authoring/audit/runs/remembered.ts';
import { situationFaults, situationsOf, situationTable } from '../../../authoring/audit/situations.ts';
import { soak, soakWithFailures } from '../../../authoring/audit/soak.ts';
import { stageFaults, ungatedPartNotes, untestedStages } from '../../../authoring/audit/stages.ts';
import {
  classSummary,
  formatFindings,
  mutantSummary,
  mutantTable,
  pointsTable,
} from '../../../authoring/audit/tables.ts';
import { typeErrorsOf } from '../../../authoring/audit/types.ts';
import { requireAuditable } from '../../../authoring/audit/validate.ts';
import { readBlindBugs } from '../../../authoring/lab/blind-bugs.ts';
import { labsWithPrivatePart } from '../../../authoring/lab/private-part.ts';
import { type Lab, readLabOf } from '../../../course/catalogue.ts';
import type { Course } from '../../../course/policy/course.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { passMarkOf } from '../../../course/policy/pass-mark.ts';
import { formatCount } from '../../../plain-text.ts';
import { canRedraw, terminalOf } from '../../../terminal-text.ts';
import { UsageError } from '../../../usage-error.ts';
import { blindCommand } from './audit-blind.ts';
import { type MutateCommand, mutateCommand } from './audit-mutate.ts';

interface AuditCommand extends Selection, MutateCommand {
  readonly labs: readonly number[];
  /** Print points and failed checks, without counterexamples. */
  readonly points?: boolean;
  /** Only find out whether each bug is caught, and remember by which check. */
  readonly quick?: boolean;
  /** Go on when the range of points is certain. */
  readonly exact?: boolean;
  readonly jobs?: number | undefined;
  /** List requirements with their checks and mutants, instead of the audit. */
  readonly requirements?: boolean;
  /** Grade the bugs that were written without reading the checks, instead of the audit. */
  readonly blind?: boolean;
  /** Run correct solutions with the seeds up to this one, instead of the audit. */
  readonly soak?: number | undefined;
  /** The first of these seeds, to continue an earlier run. */
  readonly from: number;
  /** Try so many other seeds, and other delays, on each unsafe implementation, instead of the audit. */
  readonly vary?: number | undefined;
}

/** `npm run audit`: tests the checks of some labs. Returns the exit code. */
export async function auditCommand(course: Course, options: AuditCommand): Promise<number> {
  if (options.quick && options.exact)
    throw new UsageError('--quick skips checks, and --exact runs them all. Use one of them.');
  const modes = ['mutate', 'blind', 'vary', 'soak', 'requirements', 'quick'] as const;
  const [mode, other] = modes.filter((key) => options[key]);
  if ((mode === 'mutate' || mode === 'blind' || mode === 'vary') && other !== undefined)
    throw new UsageError(`Use either --${mode} or --${other}.`);
  if (mode === 'mutate' && options.class !== undefined)
    throw new UsageError('--mutate changes only correct solutions. Select them with --only, not --class.');
  if ((options.save ?? options.sample) !== undefined && options.labs.length > 1)
    throw new UsageError('A file has the changes of one lab. Name only one lab with --save or --sample.');
  const labs = options.labs.map((number) => readLabOf(undefined, number));
  for (const lab of labs) {
    if (!labsWithPrivatePart().includes(labNumber(lab.manifest.id))) {
      throw new UsageError(
        `${lab.manifest.id} has no solutions and mutants to audit its checks with. Add solutions-private/${lab.manifest.folder}/solution, or choose another lab.`,
      );
    }
    if (options.requirements !== true) await requireAuditable(lab);
  }
  if (options.requirements === true) {
    for (const lab of labs) console.log(listRequirements(lab));
    return 0;
  }
  if (options.blind === true) return blindCommand(labs, course, options);
  let exitCode = 0;
  for (const lab of labs) {
    exitCode = Math.max(exitCode, await testLab(lab, course, options));
    const errors = mode === undefined ? typeErrorsOf(lab) : [];
    if (errors.length === 0) continue;
    console.log(`✗ The checks of ${lab.manifest.id} have type errors:\n${errors.join('\n')}`);
    exitCode = Math.max(exitCode, 1);
  }
  return exitCode;
}

function testLab(lab: Lab, course: Course, options: AuditCommand): Promise<number> {
  if (options.mutate !== undefined) return mutateCommand(lab, course, options);
  if (options.vary !== undefined) return varyCommand(lab, options.vary, options);
  if (options.soak !== undefined) return soakCommand(lab, options.soak, options);
  return auditLab(lab, course, options);
}

async function auditLab(lab: Lab, course: Course, options: AuditCommand): Promise<number> {
  const begun = performance.now();
  const { exact = false, points: isPointsOnly = false, quick: isQuick = false, jobs: workers } = options;
  const includes = parseSelection(options);
  if (!implementations(lab).some(includes)) {
    const name = options.only === undefined ? [] : [`"${options.only}" in its name`];
    const wanted = options.class === undefined ? name : [...name, `the class ${options.class}`];
    throw new UsageError(`No implementation of ${lab.manifest.id} has ${wanted.join(' and ')}.`);
  }
  const mark = passMarkOf(course, lab.manifest.id);
  const { passAbove } = mark;
  const store = new OutcomeStore(lab);
  const audited = await audit(lab, passAbove, {
    full: exact,
    includes,
    isPointsOnly,
    isQuick,
    workers,
    store,
  });
  const mutants = audited.filter(({ kind }) => kind === 'mutant');
  const terminal = terminalOf(process.stdout);
  const situations = situationsOf(lab, audited);
  if (isPointsOnly) console.log(`${audited.map(formatFindings).join('\n')}\n`);
  else if (!isQuick) {
    console.log(pointsTable(audited.filter(({ kind }) => kind !== 'mutant')));
    if (situations.length > 0) console.log(`\n${situationTable(situations)}`);
    if (mutants.length > 0) console.log(`\n${mutantTable(mutants, terminal)}\n`);
    if (mutants.length > 0) console.log(mutantSummary(mutants));
  }
  if (isQuick && remember(lab, audited)) console.log(`Updated ${rememberedFile(lab)}.`);
  for (const line of [
    ...classSummary(audited),
    ...reachSummary(audited),
    ...strictMarkNotes(audited, mark),
    ...ungatedPartNotes(lab),
    ...(store.reusedCount > 0
      ? [`Reused ${formatCount(store.reusedCount, 'outcome')} of unchanged checks.`]
      : []),
  ])
    console.log(line);
  const faults = [
    ...auditFaults(audited, passAbove),
    ...classFaults(lab, audited, passAbove),
    ...stageFaults(lab, audited),
    ...reachFaults(audited),
    ...situationFaults(lab, situations),
    ...(hasSelection(options) || isQuick ? [] : requirementFaults(lab, audited)),
    ...(hasSelection(options) ? [] : untestedStages(lab, audited)),
    ...(hasSelection(options) ? [] : await proofFaults(lab, readBlindBugs(lab))),
  ];
  for (const fault of faults) console.log(`${terminal.colour.red('✗')} ${fault}`);
  const seconds = ((performance.now() - begun) / 1000).toFixed(1);
  console.log(
    faults.length === 0
      ? `No problems with the checks of ${lab.manifest.id} (${seconds} s).`
      : formatCount(faults.length, 'problem'),
  );
  return faults.length === 0 ? 0 : 1;
}

function hasSelection(selection: Selection): boolean {
  return Boolean(selection.only || selection.class);
}

async function soakCommand(lab: Lab, last: number, options: AuditCommand): Promise<number> {
  const { from } = options;
  if (from > last) throw new UsageError(`--from ${from} is after the last seed, ${last}.`);
  const shown = canRedraw(process.stderr);
  const seeds = Array.from({ length: last - from + 1 }, (_, i) => from + i);
  const how = { includes: parseSelection(options), workers: options.jobs };
  const drawn = await soak(lab, seeds, {
    ...how,
    onProgress: (done) => {
      if (shown) process.stderr.write(`\r${done} of ${seeds.length} seeds`);
    },
  });
  if (shown) process.stderr.write('\r\u001b[K');
  const replayed = await soakWithFailures(lab, how);
  const all = [...drawn.falsePositives, ...replayed.falsePositives];
  for (const { name, check, seed, isWrongStep, message } of all) {
    const run = seed === undefined ? 'in the failing run of a seeded bug' : `with seed ${seed}`;
    console.log(`✗ ${name}: ${check} ${isWrongStep ? 'sees a wrong step' : 'fails'} ${run}: ${message}`);
  }
  const wrongStepCount = all.filter(({ isWrongStep }) => isWrongStep).length;
  console.log(
    `${lab.manifest.id}, ${formatCount(drawn.implementations, 'safe implementation')}, seeds ${from} to ${last} and ${formatCount(replayed.failures, 'failing run')} of seeded bugs: ${formatCount(drawn.runs + replayed.runs, 'run')}, ${formatCount(all.length - wrongStepCount, 'failure')}, ${formatCount(wrongStepCount, 'wrong step')}`,
  );
  return all.length === 0 ? 0 : 1;
}

function unsafeBugs(lab: Lab, selection: Selection): readonly Implementation[] {
  const includes = parseSelection(selection);
  const bugs = implementations(lab).filter((one) => one.class === 'unsafe' && includes(one));
  if (bugs.length > 0) return bugs;
  throw new UsageError(
    `No implementation of ${lab.manifest.id} with the class unsafe matches. Check --only and --class.`,
  );
}

async function varyCommand(lab: Lab, seedCount: number, options: AuditCommand): Promise<number> {
  const bugs = unsafeBugs(lab, options);
  let missCount = 0;
  for await (const miss of luckyCatches(lab, bugs, seedCount, options.jobs)) {
    missCount++;
    console.log(`✗ ${miss}`);
  }
  console.log(
    `${lab.manifest.id}, ${formatCount(bugs.length, 'unsafe bug')} with ${formatCount(seedCount, 'other seed')} and with other delays: ${formatCount(missCount, 'problem')}`,
  );
  return missCount === 0 ? 0 : 1;
}
