/**
 * Runs in the jail: judges one submission and reports the outcomes. The process outside the jail computes the
 * points from its own manifest.
 */
import { NotExamined, type Outcome } from 'harness/runtime';
import { readRequest, writeRecord } from '../jail/records.ts';
import { examine } from './examine.ts';
import { type Explain, reportOutcome } from './explain.ts';
import type { JudgingOptions } from './options.ts';
import { nextFailure } from './points/next-failure.ts';
import { score } from './points/score.ts';
import { Gate } from './progress-gate.ts';
import { JudgingRequest, type ReportedOutcome } from './result/judging-records.ts';
import type { CheckFailure } from './result/schema.ts';
import { addSuspects } from './suspects.ts';

void judge();

async function judge(): Promise<void> {
  const { files, ...request } = JudgingRequest.parse(await readRequest());
  let explain: Explain = () => undefined;
  const withPlaces = (outcome: Outcome): ReportedOutcome => reportOutcome(outcome, explain);
  const gate = new Gate((progress) => {
    if (progress.type === 'started') writeRecord({ type: 'started', id: progress.check.id });
    if (progress.type === 'ended') writeRecord({ type: 'ended', outcome: withPlaces(progress.outcome) });
  });
  const examination = await examine(
    { folder: '', files, outside: [] },
    { ...request, ...optionsOf(request), checks: request.lab.expected, saved: [], gate },
    (examination) => {
      explain = examination.explain;
      writeRecord({ type: 'examined', problems: examination.problems });
    },
  ).catch((error: unknown) => {
    if (!(error instanceof NotExamined)) throw error;
    writeRecord({ type: 'unexamined', why: error.message });
    return undefined;
  });
  if (examination !== undefined) {
    const { declared, outcomes, starts } = examination.judged;
    const reported = outcomes.map(withPlaces);
    writeRecord({ type: 'judged', declared, outcomes: reported, starts });
    if (request.searchFactor === undefined) await writeSuspects({ ...request, files }, examination, reported);
  }
  // The bundler's process may still run. It ends with the jail, but without a jail it would keep this process
  // alive.
  process.exit(0);
}

/** Only for a failure that `--check` shows too: the values at its lines would give secret runs away. */
async function writeSuspects(
  { files, ...request }: JudgingRequest,
  { code, judged: { declared } }: Awaited<ReturnType<typeof examine>>,
  reported: readonly ReportedOutcome[],
): Promise<void> {
  const [seed = 0] = request.seeds;
  const isPublic = (failure: CheckFailure | undefined): boolean => (failure?.seed ?? seed) === seed;
  const shown = reported
    .filter(({ failure }) => isPublic(failure))
    .map((one) => ({ ...one, wrongSteps: one.wrongSteps?.filter(isPublic) }));
  const checks = request.lab.expected.filter(({ hidden }) => !hidden);
  const lab = { ...request.lab, expected: checks, requirements: [], staff: true, hiddenPoints: 0 };
  // Staff look at a run that can limit the score first, however low the score is.
  const rules = { passAbove: 0, seed, safetyLimit: request.safetyLimit };
  const result = { ...score(lab, checks, { outcomes: shown, declared }, rules), seed };
  await addSuspects(result, lab, code, files, { ...request, ...optionsOf(request) });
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

/** The files exist only in memory, so they have no folder. */
function optionsOf({ patience }: Pick<JudgingRequest, 'patience'>): JudgingOptions {
  return { folder: '', official: patience > 1 ? 'retry' : 'first' };
}
