import { FATES, formatEffect, formatMessage, formatStep, groupBy, type TraceStep } from 'harness/trace';
import type { JSX } from 'preact';
import { label } from '../../../../plain-text.ts';
import { labelOf } from '../../../picture/run.ts';
import { CodeView } from '../../code/code-view.tsx';
import { type CodeMark, excerptsOf } from '../../code/excerpts.ts';
import { DebuggerView, type Debugging } from '../../debugger/debugger-view.tsx';
import type { PageData, RunPage } from '../page-data.ts';

/** The line where the code threw, or requested the wrong effect. */
export function bugOf({ place }: PageData): CodeMark | undefined {
  return place && { ...place, isWrong: true };
}

interface DetailsProps {
  /** The line to mark in the wrong step. */
  readonly bug?: CodeMark | undefined;
  /** Absent if the page has no recording. */
  readonly debugging?: Debugging | undefined;
  readonly page: RunPage;
  readonly step: TraceStep;
  readonly onSelect: (step: number) => void;
}

const RUNS_CODE: ReadonlySet<TraceStep['event']['type']> = new Set([
  'start',
  'deliver',
  'timer',
  'request',
  'scenario',
]);

/** What happened in a step: the code that ran, with its effects. */
export function StepDetailsView(props: DetailsProps): JSX.Element {
  const { page, step, onSelect, bug, debugging } = props;
  const { files = {}, folder } = page;
  const { event, time } = step;
  const isWrong = page.wrong?.step === step.step;
  const marks = isWrong && bug !== undefined ? [bug, ...effectMarks(step, page)] : marksOf(step, page);
  const isRecorded = debugging?.visit !== undefined;
  const hasCode = !isRecorded && marks.some(({ path }) => Object.hasOwn(files, path));
  const message = 'message' in event ? event.message : 'request' in event ? event.request : undefined;
  const unplaced = hasCode ? (effectsByPlace(step).get(undefined) ?? []) : step.effects;
  const effects = effectsOf({ ...step, effects: unplaced }, page);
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
      {debugging && !isRecorded && RUNS_CODE.has(event.type) && (
        <p class="soft">The lines and values of this step were not recorded.</p>
      )}
      {isRecorded ? (
        <DebuggerView debugging={debugging} />
      ) : (
        <CodeView excerpts={excerptsOf(files, marks)} folder={folder} />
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

type Effects = TraceStep['effects'];

/** The lines that requested effects; without effects, the handler. */
function marksOf(step: TraceStep, page: RunPage): CodeMark[] {
  const marks = effectMarks(step, page);
  const at = step.details?.entered;
  return marks.length > 0 || at?.path === undefined ? marks : [{ path: at.path, line: at.line }];
}

function effectMarks(step: TraceStep, page: RunPage): CodeMark[] {
  return [...effectsByPlace(step)].flatMap(([key, effects]) => {
    if (key === undefined) return [];
    const [path = '', line] = key.split('\n');
    const notes = effectsOf({ ...step, effects }, page);
    return notes.map((note) => ({ path, line: Number(line), note: label(note, 300) }));
  });
}

/** The effects by the place that requested them, as path and line. The key is `undefined` if it is unknown. */
function effectsByPlace({
  details,
  effects,
  undone = 0,
}: TraceStep): ReadonlyMap<string | undefined, Effects> {
  const asked = details?.asked ?? [];
  // Effects of the constructor come first and have no entry in `asked`.
  const offset = effects.length + undone - asked.length;
  const places = new Map<string | undefined, Effects>();
  for (const [i, effect] of effects.entries()) {
    const at = asked[i - offset];
    const key = at?.path === undefined ? undefined : `${at.path}\n${at.line}`;
    places.set(key, [...(places.get(key) ?? []), effect]);
  }
  return places;
}

function effectsOf(step: TraceStep, { labels }: RunPage): string[] {
  const sent = groupBy(
    step.effects.filter((one) => one.type === 'send'),
    ({ message }) => labelOf(message, labels),
  );
  return step.effects.flatMap((effect) => {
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
