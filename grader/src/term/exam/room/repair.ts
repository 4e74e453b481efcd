/** Judges the repair of a planted bug like a submission. */
import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../../../course/catalogue.ts';
import type { Question } from '../../../feedback/questions/question.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import type { Result } from '../../../judging/result/schema.ts';
import { counted, plainText } from '../../../plain-text.ts';
import { type JudgeReport, judgeInSandbox } from '../../grading/judge-in-sandbox.ts';
import { runInSandbox } from '../runs.ts';

export interface Verdict {
  readonly verdict: string;
  /** Undefined until it is known. */
  readonly isRight?: boolean | undefined;
}

interface Repair {
  readonly lab: Lab;
  readonly files: readonly SourceFile[];
  /** The run that showed the bug. */
  readonly run: NonNullable<Question['run']>;
  /** The result of the student's unchanged code. */
  readonly original: Pick<Result, 'checks' | 'deductions' | 'safetyLimit'>;
}

const NO_VERDICT: Verdict = { verdict: 'No verdict: the machine may be too busy. Run it again.' };

/** `onRunRight` is called as soon as the shown run is right, before the other checks run. */
export async function judgeRepair(
  sandbox: Sandbox,
  repair: Repair,
  onRunRight: (interim: Verdict) => void,
): Promise<Verdict> {
  const { lab, files, run, original } = repair;
  const { values = [], drawn = values, stopAtViolation = false, rule } = run.failing?.replay ?? {};
  // Correct code may need the messages that shrinking removed.
  const replay = { values: drawn, lost: [], stopAtViolation, rule };
  const { problem, runs } = await runInSandbox(sandbox, lab, files, [
    { id: run.scenario, change: {}, failing: { replay } },
  ]);
  const verdict = runs[0]?.verdict;
  if (problem?.isOfCode) return { verdict: `The code can't run: ${problem.text}`, isRight: false };
  if (verdict === 'fail') return { verdict: 'This run still fails.', isRight: false };
  if (verdict !== 'pass') return NO_VERDICT;
  const passed = lab.expected.filter(
    ({ id, hidden }) => !hidden && original.checks.some((one) => one.id === id && one.verdict === 'pass'),
  );
  onRunRight({ verdict: `Running ${counted(passed.length, 'check')}… This run now passes.` });
  const options = {
    checks: passed,
    seeds: [lab.manifest.seed],
    patience: 1,
    workers: 2,
    safetyLimit: original.safetyLimit,
  };
  return verdictOf(await judgeInSandbox(sandbox, lab, files, options), passed.length, repair);
}

/** Compares the outcomes of `count` checks with those of the unchanged code. */
export function verdictOf(
  { problems = [], outcomes }: Pick<JudgeReport, 'problems' | 'outcomes'>,
  count: number,
  { lab, original }: Pick<Repair, 'lab' | 'original'>,
): Verdict {
  const [problem] = problems;
  if (problem !== undefined)
    return {
      verdict: plainText(`The code can't run: ${problem.path}:${problem.line} ${problem.message}`),
      isRight: false,
    };
  const failedCount = outcomes.filter(({ verdict }) => verdict === 'fail').length;
  if (failedCount > 0)
    return {
      verdict: `This run now passes, but ${counted(failedCount, 'other check fails', 'other checks fail')}.`,
      isRight: false,
    };
  // The student's own slips have been paid for, by a deduction or by a failed check.
  const own = [
    ...(original.deductions ?? []).map(({ requirement }) => requirement),
    ...original.checks.flatMap(({ failure }) => [
      failure?.requirement,
      ...(failure?.requirements ?? []).map(({ id }) => id),
    ]),
  ];
  const broken = outcomes
    .flatMap(({ wrongSteps = [] }) => wrongSteps)
    .find(({ requirement }) => requirement !== undefined && !own.includes(requirement));
  if (broken !== undefined && lab.manifest.guarantees !== undefined)
    return {
      verdict: `This run now passes, but another breaks requirement ${broken.requirement}.`,
      isRight: false,
    };
  if (outcomes.filter(({ verdict }) => verdict === 'pass').length < count) return NO_VERDICT;
  return { verdict: `This run now passes, and so do all checks that your code passed.`, isRight: true };
}
