import { formatFailure, formatViolation, placeOf } from '../../judging/result/failure-text.ts';
import type { CheckFailure, CheckResult } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import type { OpenRequest } from '../gradebook/attention/finding.ts';
import type { Graded } from '../gradebook/results/results.ts';
import { AnswerForm } from './answer-form.tsx';
import type { FailureGroup } from './failures.ts';
import { CheckTitle, HandoutText } from './result-view.tsx';
import type { View } from './site-view.tsx';

/** The lines shown before and after the one that failed. */
const CONTEXT = 9;

interface CardProps {
  readonly view: View;
  readonly graded: Graded;
  readonly group: FailureGroup;
  /** An earlier card with the same code. */
  readonly shown: string | undefined;
  /** The open regrade requests for the submission. */
  readonly requests: readonly OpenRequest[];
}

/** One cause of lost points: the explanation, the student's code beside it, and a form to change the points. */
export function FailureCard({ view, graded, group, shown, requests }: CardProps) {
  const { checks, lost, anchor, note } = group;
  const [check, ...others] = checks;
  const { failure } = check;
  const own = requests.filter(({ result }) => checks.some(({ id }) => id === result?.id));
  return (
    <section class="failure" id={anchor}>
      <div>
        <div class="why">
          <h3>
            <CheckTitle check={check} />
            <small class="bad">−{lost}</small>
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
            <Explanation check={check} failure={failure} />
          )}
          {others.length === 0 ? null : (
            <details>
              <summary>
                {others.length} more {others.length === 1 ? 'check fails' : 'checks fail'} for this reason
              </summary>
              <ul>
                {others.map((other) => (
                  <li id={other.id}>
                    <CheckTitle check={other} /> <span class="soft">−{other.points - other.earned}</span>
                  </li>
                ))}
              </ul>
            </details>
          )}
        </div>
        <FailingCode graded={graded} group={group} shown={shown} />
      </div>
      {view.isServed ? (
        <AnswerForm
          work={graded}
          check={check}
          requests={requests}
          suggested={own.length === 1 ? own[0] : undefined}
        />
      ) : null}
    </section>
  );
}

function Explanation({ check, failure }: { readonly check: CheckResult; readonly failure: CheckFailure }) {
  const violation = formatViolation(failure);
  const { requirements = [], counterexample } = failure;
  return (
    <>
      {/* The name of a property says less than the step that broke it. */}
      {violation !== undefined && failure.message === failure.property ? null : (
        <p>{formatFailure(failure)}</p>
      )}
      {violation === undefined ? null : <p>{violation}</p>}
      {requirements.length === 0 ? (
        <p class="soft">{check.hint}</p>
      ) : (
        <ul class="soft">
          {requirements.map(({ id, text }) => (
            <li>
              {id} <HandoutText text={text} />
            </li>
          ))}
        </ul>
      )}
      {counterexample.length === 0 ? null : (
        <details>
          <summary>The run: {counterexample.length} lines</summary>
          <pre>{plainText(counterexample.join('\n'))}</pre>
        </details>
      )}
    </>
  );
}

/** The student's code around the place where a check failed. */
function FailingCode({ graded, group, shown }: Pick<CardProps, 'graded' | 'group' | 'shown'>) {
  const { failure } = group.checks[0];
  const place = failure && placeOf(failure);
  if (place === undefined) return null;
  const lines = graded.grading.code?.find(({ path }) => path === place.path)?.text.split(/\r?\n/) ?? [];
  const from = Math.max(0, place.line - 1 - CONTEXT);
  return (
    <div class="code">
      <p>
        <code>{plainText(`${place.path}:${place.line}`)}</code>{' '}
        <span class="soft">{plainText(place.fn)}</span>
      </p>
      {shown !== undefined ? (
        <p>
          <a href={`#${shown}`}>Shown above</a>
        </p>
      ) : lines.length === 0 ? (
        <p class="soft">The result has no code. Grade the submission again to see it here.</p>
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll long lines
        <pre tabIndex={0}>
          {lines.slice(from, place.line + CONTEXT).map((line, index) => {
            const number = from + index + 1;
            const Line = number === place.line ? 'mark' : 'span';
            return (
              <Line>
                <i>{number}</i>
                {plainText(line)}
                {'\n'}
              </Line>
            );
          })}
        </pre>
      )}
    </div>
  );
}
