import {
  FATES,
  formatEffect,
  formatMessage,
  formatStep,
  groupsOf,
  runsHandler,
  type TraceStep,
} from 'harness/trace';
import type { JSX } from 'preact';
import { label } from '../../../../plain-text.ts';
import { labelOf } from '../../../picture/run.ts';
import { CodeView } from '../../code/code-view.tsx';
import { type CodeMark, excerptsOf } from '../../code/excerpts.ts';
import { DebuggerView, type Debugging } from '../../debugger/debugger-view.tsx';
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

/** What happened in a step: the code that ran, with its effects. */
export function StepDetailsView(props: DetailsProps): JSX.Element {
  const { page, step, onSelect, bug, debugging } = props;
  const { files = {}, editorUrl } = page;
  const { event, time } = step;
  const isWrong = page.wrong?.step === step.step;
  const marks = isWrong && bug !== undefined ? [bug, ...effectMarks(step, page)] : marksOf(step, page);
  const isRecorded = debugging?.visit !== undefined;
  const hasCode = !isRecorded && marks.some(({ path }) => Object.hasOwn(files, path));
  const message = 'message' in event ? event.message : 'request' in event ? event.request : undefined;
  const unplaced = hasCode ? step.effects.filter((_, i) => !placeOf(step, i)) : step.effects;
  const effects = effectsOf(unplaced, page);
  return (
    <>
      <section class="event-details">
        <h2 class="step-title">
          <span>{titleOf(step, page)}</span>
          <small>{`step ${step.step}${page.trace.untimed === true ? '' : ` · ${time} ms`}`}</small>
        </h2>
        {message === undefined ||
        page.lesson ||
        labelOf(message, page.labels) === formatMessage(message) ? null : (
          <p class="message">
            <code>{label(formatMessage(message), 1000)}</code>
          </p>
        )}
        {event.type !== 'deliver' || event.send === undefined ? null : (
          <button type="button" class="link" onClick={() => onSelect(event.send ?? step.step)}>
            {`sent in step ${event.send}`}
          </button>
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
      {effects.length === 0 ? null : (
        <section>
          <h2>Effects</h2>
          <ol class="effects">
            {effects.map((text, i) => (
              <li key={i}>{label(text, 400)}</li>
            ))}
          </ol>
        </section>
      )}
      {step.undone === undefined ? null : (
        <p class="bad">{`The node crashed before ${step.undone} more of its effects.`}</p>
      )}
    </>
  );
}

function titleOf(step: TraceStep, { labels }: RunPage): string {
  const text = formatStep(step, (message) => labelOf(message, labels));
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
    return at ? effectsOf(effects, page).map((note) => ({ ...at, note: label(note, 300) })) : [];
  });
}

/** The line that requested an effect, if it is known. */
function placeOf({ details, effects, undone = 0 }: TraceStep, index: number): CodeMark | undefined {
  // Effects of the constructor come first and have no entry in `asked`, so this counts from the end.
  const at = details?.asked?.at(index - effects.length - undone);
  return at?.path === undefined ? undefined : { path: at.path, line: at.line };
}

function effectsOf(effects: TraceStep['effects'], { labels, explanation }: RunPage): string[] {
  const sends = effects.filter((one) => one.type === 'send');
  const sent = groupsOf(sends, ({ message }) => labelOf(message, labels));
  return effects.flatMap((effect) => {
    if (effect.type === 'setTimer' && explanation?.picture?.background?.includes(effect.name)) return [];
    if (effect.type === 'emit')
      return `emits ${labelOf(effect.indication, labels)}${effect.isLost ? FATES.lost : ''}`;
    if (effect.type !== 'send') return formatEffect(effect);
    // All copies are listed at the first one, so that a reader sees what was synced before.
    const receivers = sent.find(([first]) => first === effect)?.map(({ to, fate }) => `${to}${FATES[fate]}`);
    return receivers === undefined
      ? []
      : `sends ${labelOf(effect.message, labels)} to ${receivers.join(', ')}`;
  });
}
