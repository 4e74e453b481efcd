/**
 * Runs in the jail: judges one submission and reports the outcomes. The process outside the jail computes the
 * points from its own manifest.
 */
import { NotExamined } from 'harness/runtime';
import { readRequest, writeRecord } from '../jail/records.ts';
import { addSuspects } from './explain/suspects.ts';
import type { CheckEvent } from './judge/events.ts';
import { judge } from './judge/judge.ts';
import { supervisorOf } from './judge/teams.ts';
import { type Code, Loading } from './load/load.ts';
import { type Locate, reportOutcome } from './load/locate.ts';
import type { Plan } from './plan/plan.ts';
import { planCheck } from './plan/plan-check.ts';
import { nextFailure } from './points/next-failure.ts';
import { score } from './points/score.ts';
import { JudgingRequest, type ReportedOutcome } from './result/judging-records.ts';
import type { CheckFailure } from './result/schema.ts';

void main();

async function main(): Promise<void> {
  const { lab, files, safetyLimit, suggestEdits, ...request } = JudgingRequest.parse(await readRequest());
  const plan = planCheck(lab, { safetyLimit, suggestEdits }, { type: 'official', ...request });
  // The files exist only in memory, so they have no folder.
  const loading = new Loading({ folder: '', files, outside: [] }, plan.loading);
  const judged = await judge(loading, plan, [], { report: recordWriter() }).catch((error: unknown) => {
    if (!(error instanceof NotExamined)) throw error;
    writeRecord({ type: 'unexamined', why: error.message });
    return undefined;
  });
  if (judged !== undefined) {
    const code = await loading.code();
    const { declared, starts } = judged;
    const outcomes = judged.outcomes.map((outcome) => reportOutcome(outcome, code.locate));
    writeRecord({ type: 'judged', declared, outcomes, starts });
    if (plan.explaining.followsFailure) await writeSuspects(code, { outcomes, declared }, plan);
  }
  // The bundler's process may still run. It ends with the jail, but without a jail it would keep this process
  // alive.
  process.exit(0);
}

/** Writes each event as a record at once, so that the outcomes so far count if the jail is stopped. */
function recordWriter(): (event: CheckEvent) => void {
  let locate: Locate | undefined;
  return (event) => {
    if (event.type === 'loaded') {
      locate = event.code.locate;
      writeRecord({ type: 'examined', problems: event.code.problems });
    }
    if (event.type === 'started') writeRecord({ type: 'started', id: event.check.id });
    if (event.type === 'ended') writeRecord({ type: 'ended', outcome: reportOutcome(event.outcome, locate) });
  };
}

/** Explains the failure that `--check` shows too. For any other, the values at its lines would give secret runs away. */
async function writeSuspects(
  code: Code,
  {
    outcomes,
    declared,
  }: { readonly outcomes: readonly ReportedOutcome[]; readonly declared: readonly string[] },
  plan: Plan,
): Promise<void> {
  const { seed, safetyLimit } = plan.scoring;
  const isPublic = (failure: CheckFailure | undefined): boolean => (failure?.seed ?? seed) === seed;
  const shown = outcomes
    .filter(({ failure }) => isPublic(failure))
    .map((one) => ({ ...one, wrongSteps: one.wrongSteps?.filter(isPublic) }));
  const checks = plan.scoring.checks.filter(({ hidden }) => !hidden);
  const lab = { ...code.lab, expected: checks, requirements: [], staff: true, hiddenPoints: 0 };
  // Staff look at a run that can limit the score first, however low the score is.
  const result = {
    ...score(lab, checks, { outcomes: shown, declared }, { passAbove: 0, seed, safetyLimit }),
    seed,
  };
  await addSuspects(result, { ...code, lab }, { ...plan.explaining, supervisor: supervisorOf(plan.judges) });
  const { check, deduction, failure } = nextFailure(result) ?? {};
  if (failure?.suspects !== undefined)
    writeRecord({
      type: 'suspected',
      id: check?.id,
      requirement: deduction?.requirement,
      suspects: failure.suspects,
      ignored: failure.ignored,
      chain: failure.chain,
      callers: failure.callers,
      restart: failure.restart,
      run: failure.run,
    });
}
