/** A result, read from the top: the verdict and the points, the one thing to do next, and then all the rest. */
import type { JSX } from 'preact';
import { likelyCauses } from '../../../feedback/explanation/likely-causes.ts';
import { findingsOf, unwrittenOf } from '../../../feedback/terminal/findings.ts';
import {
  detailsOf,
  formatDeadline,
  formatPoints,
  formatShortScore,
} from '../../../feedback/terminal/score-text.ts';
import { isInScope, verdictOf } from '../../../feedback/terminal/stage-rows.ts';
import { LineLink } from '../../../feedback/viewer/code/line-link.tsx';
import { WarningView } from '../../../feedback/viewer/explanation/warning-view.tsx';
import { wasJudged } from '../../../judging/result/final.ts';
import type { CheckFailure, Result } from '../../../judging/result/schema.ts';
import { formatCount, label, plainText } from '../../../plain-text.ts';
import { fileNotice } from '../../../submissions/file-notice.ts';
import type { Exercise } from '../../exercise.ts';
import type { Finished } from '../parts/checks.ts';
import { nameOf, type Selection } from '../parts/selection.ts';
import { Sign } from '../parts/sign.tsx';
import { CourseNotice } from '../parts/welcome.tsx';
import type { ResultActions } from './actions.ts';
import { CheckList, Inconclusive, OtherFailures, StageList } from './check-lists.tsx';
import { FailureView } from './failure-view.tsx';
import { checkToWatch, PassingRunButton } from './passing-run.tsx';
import { Prints } from './prints.tsx';
import { Problems } from './problems.tsx';
import { stageOfCheck } from './stages.ts';
import { summaryOf } from './summary.ts';

interface ResultProps {
  readonly exercise: Exercise;
  readonly selection: Selection;
  readonly finished: Finished;
  readonly actions: ResultActions;
}

const MAX_TO_DO = 6;
const MAX_WARNINGS = 20;

export function ResultView(props: ResultProps): JSX.Element {
  const { exercise, finished, actions } = props;
  const { result, open, passedBefore } = finished;
  const { mark, title, isDone } = summaryOf(exercise, result);
  const hasPoints = !exercise.hasOwnTests;
  const findings = wasJudged(result) ? findingsOf(result, open?.name) : [];
  const score = hasPoints && scoreOf(finished);
  const finding = findings.find(({ name }) => name === open?.name);
  return (
    <div class="result">
      <div class="verdict">
        <h2>
          {mark !== 'not-run' && <Sign mark={mark} />} {title}
        </h2>
        {wasJudged(result) && (
          <span>
            {[hasPoints && !score && formatPoints(result), `${(finished.ms / 1000).toFixed(1)} s`]
              .filter(Boolean)
              .join(' · ')}
          </span>
        )}
      </div>
      {score && <p class="score">{score}</p>}
      <Remarks finished={finished} />
      {isDone && <NextStep {...props} />}
      <Problems problems={result.problems} />
      {finding && open && (
        <FailureView
          key={open.name}
          {...{ finding, open, result, actions }}
          stage={stageOfCheck(exercise, result, finding.check.id)}
        />
      )}
      <Inconclusive result={result} />
      {!finding && <ToDo {...props} />}
      <Prints result={result} except={open?.page?.prints?.length ? finding?.check.id : undefined} />
      <OtherFailures
        findings={findings.filter((one) => one !== finding)}
        {...{ result, passedBefore, actions }}
        hasOpen={finding !== undefined}
      />
      {finding && <ToDo {...props} />}
      <Warnings
        result={result}
        failure={finding?.failure}
        isFirstShown={open?.page?.explanation?.warning !== undefined}
      />
      {wasJudged(result) && hasPoints && result.only === undefined && <StageList result={result} />}
      {wasJudged(result) && <CheckList {...{ result, hasPoints, actions }} />}
      <CourseNotice exercise={exercise} />
    </div>
  );
}

/** The sentence about the score, if the points alone would leave out a limit or the pass mark; otherwise ''. */
function scoreOf({ result, open }: Finished): string {
  const { limit, parts, extra, only, isSelfStudy } = result;
  const hasPassMark = only === undefined && !isSelfStudy;
  const saysMore = hasPassMark || limit || extra?.failures.length || parts.some(({ forfeited }) => forfeited);
  if (!saysMore || !wasJudged(result)) return '';
  return `${formatShortScore(result, open?.name)} ${only === undefined ? formatDeadline(result) : ''}`.trim();
}

function Remarks({ finished: { result, notes } }: Pick<ResultProps, 'finished'>): JSX.Element {
  const { isSelfStudy, flags } = result;
  const remarks = [
    // The cost of one requirement would pass for all that was lost. The list of checks explains shared costs.
    ...detailsOf({ ...result, deductions: [] }),
    ...flags.map((flag) => fileNotice(flag, isSelfStudy === true)),
    ...notes.map(plainText),
  ];
  return (
    <>
      {[...new Set(remarks)].filter(Boolean).map((text) => (
        <p key={text} class="remark">
          {text}
        </p>
      ))}
    </>
  );
}

function NextStep({ exercise, selection, finished: { result }, actions }: ResultProps): JSX.Element {
  const checked = result.only === undefined ? undefined : actions.handout.selectionOf(result.only);
  const next = checked && actions.handout.after(checked);
  const watched = checkToWatch(result);
  const stage = next && exercise.stages.find(({ only }) => only === next.only);
  const nextName = next?.only && `${nameOf(exercise, next.only)}${stage ? `: ${stage.title}` : ''}`;
  return (
    <div class="next-step">
      {checked === undefined ? (
        <p>
          Nothing is left to fix.{' '}
          <a href={exercise.site.indexUrl}>{exercise.hasOwnTests ? 'Choose a lab' : 'Choose another lab'}</a>
        </p>
      ) : next === undefined ? (
        <>
          <p>This was the last one. See whether everything works together:</p>
          <button type="button" class="primary" onClick={() => actions.check(undefined)}>
            Check all
          </button>
        </>
      ) : (
        <>
          <p>
            {selection.only === next.only ? 'Now you are at ' : 'Next is '}
            <b>{nextName}</b>.
          </p>
          <button type="button" class="primary" onClick={() => actions.goTo(next)}>
            {`Go to ${nameOf(exercise, next.only ?? '')}`}
          </button>
        </>
      )}
      {watched && (
        <PassingRunButton check={watched} actions={actions}>
          Watch your code run
        </PassingRunButton>
      )}
    </div>
  );
}

function ToDo({ exercise, finished: { result } }: ResultProps): JSX.Element | null {
  const unwritten = unwrittenOf(result);
  if (unwritten.length === 0) return null;
  const more = unwritten.length - MAX_TO_DO;
  const isUntouched = verdictOf(result.checks.filter(isInScope)) === 'not-run';
  return (
    <section>
      <h3>To do</h3>
      <p>
        Replace <code>throw new NotImplemented</code> with your code here, and check again:
      </p>
      <ul class="rows">
        {unwritten.slice(0, MAX_TO_DO).map(({ message, place }) => (
          <li key={message}>
            <code>{label(place?.fn ?? message, 200)}</code>
            {place && <LineLink {...place}>{`${plainText(place.path)}:${place.line}`}</LineLink>}
          </li>
        ))}
        {more > 0 && <li>{`and ${formatCount(more, 'other')}`}</li>}
      </ul>
      {exercise.urls.examples && result.stages && isUntouched && (
        <p>
          <a href={exercise.urls.examples} target="_blank" rel="noopener">
            Watch a correct run
          </a>
        </p>
      )}
    </section>
  );
}

interface WarningsProps {
  readonly result: Result;
  readonly failure: CheckFailure | undefined;
  /** The failure already has its likeliest cause below it. */
  readonly isFirstShown: boolean;
}

function Warnings({ result, failure, isFirstShown }: WarningsProps): JSX.Element | null {
  const warnings = likelyCauses(result.warnings ?? [], failure).slice(Number(isFirstShown));
  if (warnings.length === 0) return null;
  return (
    <details open={failure === undefined && result.problems.length === 0}>
      <summary>{`${formatCount(warnings.length, isFirstShown ? 'more warning' : 'warning')}, at no cost in points`}</summary>
      <div class="explanation">
        {warnings.slice(0, MAX_WARNINGS).map((warning, i) => (
          <WarningView key={i} warning={warning} />
        ))}
      </div>
      {warnings.length > MAX_WARNINGS && <p class="soft">The editor underlines the others.</p>}
    </details>
  );
}
