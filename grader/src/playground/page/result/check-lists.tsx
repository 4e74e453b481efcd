/** The lists below the failure: the other failures, the stages, and all checks. */
import type { JSX } from 'preact';
import { markBeside } from '../../../feedback/check-marks.ts';
import type { ReportItem } from '../../../feedback/terminal/findings.ts';
import {
  formatShare,
  formatStagePoints,
  isInScope,
  stageRows,
} from '../../../feedback/terminal/stage-rows.ts';
import { Prose } from '../../../feedback/viewer/code/prose.tsx';
import { isUnwritten } from '../../../judging/points/limit.ts';
import { failuresInOrder } from '../../../judging/points/next-failure.ts';
import type { Result } from '../../../judging/result/schema.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { Sign } from '../parts/sign.tsx';
import type { ResultActions } from './actions.ts';
import { FindingTitle } from './finding-title.tsx';
import { hasPassingRun, PassingRunButton } from './passing-run.tsx';

interface OthersProps {
  readonly findings: readonly ReportItem[];
  readonly result: Result;
  readonly passedBefore: readonly string[];
  /** Whether a failure is explained above. */
  readonly hasOpen: boolean;
  readonly actions: ResultActions;
}

export function OtherFailures({
  findings,
  result,
  passedBefore,
  hasOpen,
  actions,
}: OthersProps): JSX.Element | null {
  if (findings.length === 0) return null;
  return (
    <section>
      <h3>{hasOpen ? 'Other failures' : 'Failures for later'}</h3>
      <ul class="rows">
        {findings.map((finding) => (
          <li key={finding.name}>
            <Sign mark={finding.isWarning ? 'warning' : (finding.checks[0]?.verdict ?? 'fail')} />
            <button type="button" class="link grows" onClick={() => actions.openFailure(finding.name)}>
              {finding.isWrongStep ? (
                <FindingTitle {...{ finding, result }} />
              ) : (
                plainText(finding.check.title)
              )}
              {finding.checks.length > 1 &&
                ` (and ${formatCount(finding.checks.length - 1, 'more check')} with the same bug)`}
            </button>
            {passedBefore.includes(finding.name) && <span class="soft">passed before</span>}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Checks that ended without a verdict, and without a failure to explain. */
export function Inconclusive({ result }: { readonly result: Result }): JSX.Element {
  const checks = result.checks.filter(({ verdict, failure }) => verdict === 'inconclusive' && !failure);
  return (
    <>
      {checks.map(({ id, title, reason }) => (
        <section key={id} class="failure mild">
          <div class="claim">
            <h3>
              <Prose text={`Inconclusive check: ${title}`} />
            </h3>
            <p class="sentence">{`Inconclusive: ${plainText(reason ?? 'not run')}.`}</p>
          </div>
        </section>
      ))}
    </>
  );
}

export function StageList({ result }: { readonly result: Result }): JSX.Element {
  return (
    <section>
      <h3>Points</h3>
      <ul class="rows">
        {stageRows(result).map((stage) => (
          <li key={stage.title}>
            <Sign mark={stage.mark} />
            <span class="grows">
              {stage.title} <span class="soft">{stage.note}</span>
            </span>
            <span class="points">{formatStagePoints(stage, result)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function CheckList({
  result,
  hasPoints,
  actions,
}: {
  readonly result: Result;
  readonly hasPoints: boolean;
  readonly actions: ResultActions;
}): JSX.Element {
  const checks = result.checks.filter(isInScope);
  const passedCount = checks.filter(({ verdict }) => verdict === 'pass').length;
  const failed = failuresInOrder(result).map(({ name }) => name);
  return (
    <details class="all-checks">
      <summary>{`${passedCount} of ${formatCount(checks.length, 'check')} passed`}</summary>
      <ul class="rows">
        {checks.map((check) => (
          <li key={check.id}>
            <Sign
              mark={
                check.failure?.kind === 'not-implemented'
                  ? 'not-run'
                  : markBeside(check.verdict, [check], result)
              }
            />
            <span class="grows">
              <Prose text={check.title} /> <code class="soft">{check.id}</code>{' '}
              {failed.includes(check.id) && (
                <button type="button" class="link" onClick={() => actions.openFailure(check.id)}>
                  explain
                </button>
              )}
              {hasPassingRun(check) && (
                <PassingRunButton check={check.id} isLink actions={actions}>
                  watch
                </PassingRunButton>
              )}
              {isUnwritten(check) && (
                <span class="soft">
                  {check.failure?.kind === 'blocked' ? 'blocked by an error' : 'to do'}
                </span>
              )}
            </span>
            {hasPoints && <span class="points">{formatShare(check.earned, check.points)}</span>}
          </li>
        ))}
      </ul>
      {hasPoints &&
        checks.some(({ verdict, earned, chargedFor }) => verdict === 'fail' && earned > 0 && chargedFor) && (
          <p class="soft">
            Checks that fail on the same requirement share its cost, so they can keep points.
          </p>
        )}
    </details>
  );
}
