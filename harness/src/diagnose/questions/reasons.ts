/** Decides what the key of a question can give as the reason for a harm. */
import type { Failure } from '../../run/failure.ts';
import type { FirstViolation } from '../../sim/monitors/monitor-set.ts';
import type { TraceStep } from '../../sim/traces/trace.ts';
import type { Observed } from '../observe.ts';
import type { Harm, PlantRequest } from '../records.ts';
import { requirementOf } from './cause.ts';
import { examplesLike, explainingRequirement, symptomOf } from './example.ts';
import { isRemoval, type Mistake } from './mistakes.ts';
import type { Twins } from './twins.ts';

/** More than in the survey, where a run may be cut before it gets to what its check is about. */
const MAX_COST_OF_RUN = 2500;

export class Reasons {
  readonly #request: PlantRequest;
  readonly #runs: readonly Observed[];
  readonly #twins: Twins;

  /** `runs` are those of the unchanged code. */
  constructor(request: PlantRequest, runs: readonly Observed[], twins: Twins) {
    this.#request = request;
    this.#runs = runs;
    this.#twins = twins;
  }

  /** Whether an example goes wrong by this rule. */
  hasExampleOf(rule: string | undefined): boolean {
    return this.#request.examples.some(({ symptom }) => symptom !== undefined && symptom.rule === rule);
  }

  /** A quick look at a run without a trace. A missing line can stall runs in several ways, and an example fits only some. */
  mayExplain(mistake: Mistake, { run, quotes, guarantee }: Failure): boolean {
    const rule = run?.firstViolation?.rule ?? '';
    const violation = { rule, blamed: quotes ?? undefined, guarantee: guarantee?.id };
    const { examples } = this.#request;
    if (!isRemoval(mistake) || examples.length === 0) return true;
    return [false, true].some(
      (isAfterRestart) => examplesLike({ ...violation, isAfterRestart }, examples).length > 0,
    );
  }

  /** Undefined if this harm makes no question. */
  async explain(
    mistake: Mistake,
    cause: FirstViolation | undefined,
    steps: readonly TraceStep[],
    { guarantee }: Failure,
  ): Promise<Pick<Harm, 'cause'> | undefined> {
    const { examples, topics } = this.#request;
    const blamed = cause && requirementOf(cause);
    if (cause === undefined || blamed === undefined)
      return examples.length > 0
        ? undefined
        : { cause: cause && { node: cause.node, text: cause.violation.text, hasExample: false } };
    const { rule, text } = cause.violation;
    // A mistake that shows when a check calls a role directly needs no restart.
    const direct = await this.#failed(
      this.#runs.filter(({ isSimulated }) => !isSimulated),
      mistake,
    );
    const isAfterRestart = direct.length === 0 && symptomOf({ ...cause, rule }, steps).isAfterRestart;
    const violation = { rule, isAfterRestart, blamed, guarantee: guarantee?.id };
    const checks = examplesLike(violation, examples).flatMap((one) => one.checks);
    const failed = await this.#failed(
      this.#runs.filter(({ check }) => checks.includes(check)),
      mistake,
    );
    const explained = explainingRequirement(violation, examples, failed);
    const requirement = explained ?? blamed;
    const isOwnSlip = this.#runs.some(({ failure }) =>
      [blamed, requirement].some((id) => id === failure?.run?.firstViolation?.requirement),
    );
    if (!(requirement in topics) || isOwnSlip) return undefined;
    // A repair is judged by running it, but an answer to "why" only by the sentences of the key. And after a restart, a rule may blame
    // code that only has a wrong state.
    if (explained === undefined && examples.length > 0 && (isRemoval(mistake) || isAfterRestart))
      return undefined;
    return { cause: { requirement, node: cause.node, text, hasExample: explained !== undefined } };
  }

  /** The checks of those runs that fail only with the mistake. */
  async #failed(runs: readonly Observed[], mistake: Mistake): Promise<readonly string[]> {
    const failed: string[] = [];
    for (const run of runs) {
      if (run.verdict === 'fail' || !run.hits[mistake.site.id]) continue;
      if ((await this.#twins.try({ body: run.body, maxCost: MAX_COST_OF_RUN }, mistake)).verdict === 'fail')
        failed.push(run.check);
    }
    return failed;
  }
}
