import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import type { ReportedOutcome } from '../../judging/result/judging-records.ts';
import type { Result } from '../../judging/result/schema.ts';
import type { Overlay } from '../../submissions/overlay.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { failed, type JudgeReport, type Judging, judgeInSandbox } from './judge-in-sandbox.ts';
import { officialResult, type Provenance, type Terms } from './official-result.ts';

/** Timeouts are multiplied by this for checks that run again after a timeout. */
const PATIENCE = 4;
/** Checks run again this often without those that used up the resources. */
const MAX_ATTEMPTS = 3;
/** Parallel judge processes for a submission that is graded alone. */
const LANES = 2;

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
    readonly lanes?: number;
    readonly onOutcome?: (outcome: ReportedOutcome) => void;
    /** Called with the provisional result before checks run again: that may be much later. */
    readonly onOpen?: (result: Result) => void;
  } = {},
): Promise<Result> {
  if (overlay instanceof UnreadableSubmission)
    return officialResult(lab, overlay, undefined, provenance, terms);
  const judge = (checks: readonly ExpectedCheck[], how: Pick<Judging, 'patience' | 'lanes'>) => {
    const judgeFiles = (files: Lab['checks'], judging: Pick<Judging, 'checks' | 'seeds' | 'seedsOf'>) =>
      judgeInSandbox(
        sandbox,
        { ...lab, checks: files },
        overlay.files,
        { ...judging, ...how },
        options.onOutcome,
      );
    const { seeds } = terms;
    return lab.manifest.processes === undefined
      ? judgeFiles(lab.checks, { checks, seeds })
      : judgeApart(lab, checks, seeds, judgeFiles);
  };
  let report = await judge(lab.expected, { patience: 1, lanes: options.lanes ?? LANES });
  let open = openChecks(lab, report);
  if (open.length > 0) options.onOpen?.(officialResult(lab, overlay, report, provenance, terms));
  let isExhausted = true;
  for (let attempt = 0; open.length > 0 && isExhausted && attempt < MAX_ATTEMPTS; attempt++) {
    const again = await alone(() => judge(open, { patience: PATIENCE, lanes: 1 }));
    isExhausted = again.isExhausted === true;
    report = merge(report, again);
    open = openChecks(lab, report);
  }
  // Grading it again would have the same result.
  if (isExhausted && open.length > 0) report = merge(report, allFailed(report, open));
  return officialResult(lab, overlay, report, provenance, terms);
}

function allFailed(report: JudgeReport, checks: readonly ExpectedCheck[]): JudgeReport {
  const reason = `not run, because other checks used up the resources: ${report.cut}`;
  return { ...report, outcomes: new Map(checks.map(({ id }) => [id, failed(id, reason)])) };
}

/**
 * Judges checks with processes in two sandboxes, one after the other, because processes of a submission can
 * talk to each other. The first sandbox knows no secrets: it runs the public checks with the public seed, and
 * only its failures and output are shown to students. The second one runs the hidden checks, and the public
 * random checks with the secret seeds.
 */
async function judgeApart(
  lab: Lab,
  checks: readonly ExpectedCheck[],
  seeds: readonly number[],
  judge: (
    files: Lab['checks'],
    judging: Pick<Judging, 'checks' | 'seeds' | 'seedsOf'>,
  ) => Promise<JudgeReport>,
): Promise<JudgeReport> {
  const [publicSeed = lab.manifest.seed, ...secretSeeds] = seeds;
  const hidden = checks.filter((check) => check.hidden);
  const open = checks.filter((check) => !check.hidden);
  if (open.length === 0) return judge(lab.checks, { checks: hidden, seeds });

  const publicFiles = lab.checks.filter((file) => !file.hidden);
  const first = await judge(publicFiles, { checks: open, seeds: [publicSeed] });
  if (first.cut !== undefined && first.outcomes.size === 0) return first;

  const again = open.filter(
    ({ id, kind }) =>
      secretSeeds.length > 0 && kind === 'property' && first.outcomes.get(id)?.verdict === 'pass',
  );
  if (hidden.length + again.length === 0) return first;
  const second = await judge(lab.checks, {
    checks: [...again, ...hidden],
    seeds,
    seedsOf: Object.fromEntries(again.map(({ id }) => [id, secretSeeds])),
  });
  const outcomes = new Map([...first.outcomes, ...second.outcomes]);
  for (const { id } of again) {
    const [before, after] = [first.outcomes.get(id), second.outcomes.get(id)];
    if (before === undefined || after === undefined) outcomes.delete(id);
    else outcomes.set(id, addRuns(before, after));
  }
  const cut = first.cut ?? second.cut;
  const inSecond = new Set(second.declared);
  const declared = [...(first.declared ?? []).filter((id) => !inSecond.has(id)), ...(second.declared ?? [])];
  return {
    problems: first.problems,
    outcomes,
    declared: cut === undefined ? declared : undefined,
    starts: first.starts + second.starts,
    ...(cut === undefined ? {} : { cut }),
    isExhausted: first.isExhausted === true || second.isExhausted === true,
  };
}

/** The second outcome of a check, with the totals of both. */
function addRuns(first: ReportedOutcome, second: ReportedOutcome): ReportedOutcome {
  const total = (name: 'steps' | 'worlds') =>
    first[name] === undefined && second[name] === undefined
      ? {}
      : { [name]: (first[name] ?? 0) + (second[name] ?? 0) };
  return {
    ...second,
    runs: first.runs + second.runs,
    ms: first.ms + second.ms,
    ...total('steps'),
    ...total('worlds'),
  };
}

/** The checks that could get another verdict if they ran again. A check that no file declares won't get one. */
function openChecks(lab: Lab, { outcomes, declared, cut }: JudgeReport): readonly ExpectedCheck[] {
  const known = new Set(declared);
  return lab.expected.filter(({ id }) => {
    const { verdict, cause } = outcomes.get(id) ?? {};
    // A search that reached its limit would reach it again.
    if (cause === 'search') return false;
    return verdict === 'inconclusive' || (verdict === undefined && (cut !== undefined || known.has(id)));
  });
}

/** Outcomes of the second report replace those of the first. */
function merge(first: JudgeReport, second: JudgeReport): JudgeReport {
  const outcomes = new Map([...first.outcomes, ...second.outcomes]);
  return {
    problems: first.problems.length > 0 ? first.problems : second.problems,
    outcomes,
    // The second report may know the public check files only.
    declared: first.declared,
    starts: first.starts + second.starts,
    ...(second.cut === undefined ? {} : { cut: second.cut }),
  };
}
