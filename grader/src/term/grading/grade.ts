import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { PATIENCE } from '../../judging/judge/job.ts';
import { merge, publicFirst } from '../../judging/judge/public-first.ts';
import type { ReportedOutcome } from '../../judging/result/judging-records.ts';
import type { Result } from '../../judging/result/schema.ts';
import type { Overlay } from '../../submissions/overlay.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { failed, type JudgeReport, judgeInSandbox } from './judge-in-sandbox.ts';
import { officialResult, type Provenance, type Terms } from './official-result.ts';

/** Checks run again this often without those that used up the resources. */
const MAX_ATTEMPTS = 3;
/** Parallel judge processes for a submission that is graded alone. */
const WORKERS = 2;

/** Runs a task while this command runs no other checks. */
export type Alone = <T>(run: () => Promise<T>) => Promise<T>;

/** Grades one lab of one submission. Checks that time out run again with `alone`. */
export async function gradeLab(
  sandbox: Sandbox,
  lab: Lab,
  overlay: Overlay | UnreadableSubmission,
  provenance: Provenance,
  terms: Terms,
  alone: Alone,
  options: {
    readonly workers?: number;
    readonly onOutcome?: (outcome: ReportedOutcome) => void;
    /** Called with the provisional result before checks run again: that may be much later. */
    readonly onOpen?: (result: Result) => void;
  } = {},
): Promise<Result> {
  if (overlay instanceof UnreadableSubmission)
    return officialResult(lab, overlay, undefined, provenance, terms);
  const judge = (checks: readonly ExpectedCheck[], how: { patience: number; workers: number }) => {
    const { seeds, safetyLimit, suggestEdits } = terms;
    if (lab.manifest.processes === undefined)
      return judgeInSandbox(
        sandbox,
        lab,
        overlay.files,
        { checks, seeds, safetyLimit, suggestEdits, ...how },
        options.onOutcome,
      );
    // Processes of a submission can talk to each other, so the first phase gets a sandbox that knows no secrets.
    return publicFirst(checks, seeds, ({ isPublic, ids, seeds, seedsOf }) =>
      judgeInSandbox(
        sandbox,
        { ...lab, checks: lab.checks.filter(({ hidden }) => !(isPublic && hidden)) },
        overlay.files,
        { checks: checks.filter(({ id }) => ids.includes(id)), seeds, seedsOf, ...how },
        options.onOutcome,
      ),
    );
  };
  let report = await judge(lab.expected, { patience: 1, workers: options.workers ?? WORKERS });
  let open = openChecks(lab, report);
  if (open.length > 0) options.onOpen?.(officialResult(lab, overlay, report, provenance, terms));
  let isExhausted = true;
  for (let attempt = 0; open.length > 0 && isExhausted && attempt < MAX_ATTEMPTS; attempt++) {
    const again = await alone(() => judge(open, { patience: PATIENCE, workers: 1 }));
    isExhausted = again.isExhausted === true;
    // The retry may know the public check files only.
    report = { ...merge(report, again), declared: report.declared, cut: again.cut };
    open = openChecks(lab, report);
  }
  // Grading it again would have the same result.
  if (isExhausted && open.length > 0) {
    const reason = `not run, because other checks used up the resources: ${report.cut}`;
    report = merge(report, { ...report, outcomes: open.map(({ id }) => failed(id, reason)), starts: 0 });
  }
  return officialResult(lab, overlay, report, provenance, terms);
}

/** The checks that could get another verdict if they ran again. A check that no file declares won't get one. */
function openChecks(lab: Lab, { outcomes, declared, cut }: JudgeReport): readonly ExpectedCheck[] {
  const known = new Set(declared);
  return lab.expected.filter(({ id }) => {
    const { verdict, cause } = outcomes.find((one) => one.id === id) ?? {};
    // A search that reached its limit would reach it again.
    if (cause === 'search') return false;
    return verdict === 'inconclusive' || (verdict === undefined && (cut !== undefined || known.has(id)));
  });
}
