import { explain } from '../../feedback/explanation/explanation.ts';
import { ExplanationView } from '../../feedback/viewer/explanation/explanation-view.tsx';
import type { CheckFailure, CheckResult } from '../../judging/result/schema.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { type FailureGroup, lostBy } from '../grade-report/failures.ts';
import type { Graded, OpenRequest, OwnerWork } from '../gradebook/gradebook.ts';
import { AnswerForm } from './forms/answer-form.tsx';
import type { View } from './frame/site-view.tsx';
import { CheckTitle } from './result-view.tsx';

/** The lines shown before and after a marked one. */
const CONTEXT = 4;

interface CardProps {
  readonly view: View;
  readonly work: OwnerWork;
  readonly graded: Graded;
  readonly group: FailureGroup;
  /** The open regrade requests for the submission. */
  readonly requests: readonly OpenRequest[];
}

/** One cause of lost points: the explanation, the student's code beside it, and a form to change the points. */
export function FailureCard({ view, work, graded, group, requests }: CardProps) {
  const { checks, lost, isWarning, anchor, note } = group;
  const [check, ...others] = checks;
  const { failure } = check;
  const own = requests.filter(({ result }) => checks.some(({ id }) => id === result?.id));
  return (
    <section class="failure" id={anchor}>
      <div class="why">
        <h3>
          <CheckTitle check={check} />
          {isWarning ? <small class="warn">! warning</small> : <small class="bad">−{lost}</small>}
        </h3>
        {note === undefined ? null : <p class="soft">{note}</p>}
        {own.map(({ issue, by, reason, url }) => (
          <p class="notice">
            <a href={url}>{plainText(by)} asks for a regrade</a> (#{issue}): “{plainText(reason)}” To reject
            it, record 0 points.
          </p>
        ))}
        {failure === undefined ? (
          <p class="warn">Inconclusive: {plainText(check.reason ?? '')}</p>
        ) : (
          <Explained graded={graded} check={check} failure={failure} />
        )}
        {others.length === 0 ? null : (
          <details>
            <summary>
              {others.length} more {others.length === 1 ? 'check fails' : 'checks fail'} for this reason
            </summary>
            <ul>
              {others.map((other) => (
                <li id={other.id}>
                  <CheckTitle check={other} /> <span class="soft">−{lostBy([other], graded.result)}</span>
                </li>
              ))}
            </ul>
          </details>
        )}
      </div>
      {view.isServed ? (
        <AnswerForm
          view={view}
          work={work}
          check={check}
          requests={requests}
          suggested={own.length === 1 ? own[0] : undefined}
        />
      ) : null}
    </section>
  );
}

function Explained({
  graded: { result, grading },
  check,
  failure,
}: Pick<CardProps, 'graded'> & { readonly check: CheckResult; readonly failure: CheckFailure }) {
  const explanation = explain(failure, check, result);
  const files = Object.fromEntries(grading.code?.map(({ path, text }) => [path, text]) ?? []);
  const { counterexample } = failure;
  return (
    <>
      <ExplanationView explanation={explanation} files={files} context={CONTEXT} />
      {explanation.calls.length > 0 || counterexample.length === 0 ? null : (
        <details>
          <summary>The run: {formatCount(counterexample.length, 'line')}</summary>
          <pre>{plainText(counterexample.join('\n'))}</pre>
        </details>
      )}
    </>
  );
}
