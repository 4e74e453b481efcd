import {
  formatMessage,
  formatStep,
  groupsOf,
  type JsonValue,
  runsHandler,
  type TraceStep,
} from 'harness/trace';
import type { JSX } from 'preact';
import { label } from '../../../../plain-text.ts';
import { labelOf } from '../../../picture/run.ts';
import { CodeView } from '../../code/code-view.tsx';
import { type CodeMark, excerptsOf } from '../../code/excerpts.ts';
import { DebuggerView, type Debugging } from '../../debugger/debugger-view.tsx';
import { effectLines, effectTexts } from '../effect-lines.ts';
import type { RunPage } from '../page-data.ts';

interface DetailsProps {
  /** The line to mark in the wrong step. */
  readonly bug?: CodeMark | undefined;
  /** Absent if the page has no recording. */
  readonly debugging?: Debugging | undefined;
  readonly page: RunPage;
  readonly step: TraceStep;
  readonly onSelect: (step: number) => void;
}

/** What happened in a step: its event, what it did, and then the code that ran. */
export function StepDetailsView(props: DetailsProps): JSX.Element {
  const { page, step, onSelect, bug, debugging } = props;
  const { files = {}, editorUrl } = page;
  const { event, time } = step;
  const isWrong = page.wrong?.step === step.step;
  const marks = isWrong && bug !== undefined ? [bug, ...effectMarks(step, page)] : marksOf(step, page);
  const isRecorded = debugging?.visit !== undefined;
  const message = 'message' in event ? event.message : 'request' in event ? event.request : undefined;
  const lines = effectLines(step, (one) => labelOf(one, page.labels), page.explanation?.picture?.background);
  return (
    <>
      <section class="event-details">
        <h2 class="step-title">
          <span>
            {titleOf(step, page)}{' '}
            {event.type !== 'deliver' || event.send === undefined ? null : (
              <button type="button" class="link" onClick={() => onSelect(event.send ?? step.step)}>
                {`sent in step ${event.send}`}
              </button>
            )}
          </span>
          <small>{`step ${step.step}${page.trace.untimed === true ? '' : ` · ${time} ms`}`}</small>
        </h2>
        {lines.length > 0 && (
          <ul class="effects">
            {lines.map((text, i) => (
              <li key={i}>{label(text, 400)}</li>
            ))}
          </ul>
        )}
        {message === undefined ||
        page.lesson ||
        page.examples ||
        labelOf(message, page.labels) === formatMessage(message) ? null : (
          <p class="message">
            <code>{`received: ${label(formatMessage(message), 1000)}`}</code>
          </p>
        )}
      </section>
      {debugging && !isRecorded && runsHandler(step) && (
        <p class="soft">The lines and values of this step were not recorded.</p>
      )}
      {isRecorded ? (
        <DebuggerView debugging={debugging} />
      ) : (
        <CodeView excerpts={excerptsOf(files, marks)} editorUrl={editorUrl} />
      )}
    </>
  );
}

function titleOf(step: TraceStep, { labels }: RunPage): string {
  const { node, event } = step;
  const format = (message: JsonValue): string => labelOf(message, labels);
  const text =
    event.type === 'deliver'
      ? `node ${node} gets ${format(event.message)} from ${event.from === node ? 'itself' : `node ${event.from}`}`
      : formatStep(step, format);
  return label(text.charAt(0).toUpperCase() + text.slice(1), 300);
}

/** The lines that requested effects; without effects, the handler. */
function marksOf(step: TraceStep, page: RunPage): CodeMark[] {
  const marks = effectMarks(step, page);
  const at = step.details?.entered;
  return marks.length > 0 || at?.path === undefined ? marks : [{ path: at.path, line: at.line }];
}

function effectMarks(step: TraceStep, page: RunPage): CodeMark[] {
  const placed = step.effects.map((effect, i) => ({ effect, at: placeOf(step, i) }));
  return groupsOf(placed, ({ at }) => `${at?.path}:${at?.line}`).flatMap((same) => {
    const [{ at }] = same;
    const effects = same.map(({ effect }) => effect);
    const notes = effectTexts(effects, (message) => labelOf(message, page.labels));
    return at ? notes.map((note) => ({ ...at, note: label(note, 300) })) : [];
  });
}

/** The line that requested an effect, if it is known. */
function placeOf({ details, effects, undone = 0 }: TraceStep, index: number): CodeMark | undefined {
  // Effects of the constructor come first and have no entry in `asked`, so this counts from the end.
  const at = details?.asked?.at(index - effects.length - undone);
  return at?.path === undefined ? undefined : { path: at.path, line: at.line };
}
