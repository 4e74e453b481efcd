// biome-ignore-all lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll each pane
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount, plainText } from '../../../../plain-text.ts';
import type { Explanation } from '../../../explanation/explanation.ts';
import { Prose } from '../../code/prose.tsx';
import { DebuggerView } from '../../debugger/debugger-view.tsx';
import { openingVisit } from '../../debugger/frames.ts';
import { ExplanationView, Fields } from '../../explanation/explanation-view.tsx';
import { LogTable } from '../../logs/log-table.tsx';
import { StateTable } from '../../states/state-table.tsx';
import type { PageData, RunPage } from '../page-data.ts';
import { CallDetails, CallTimeline, lineOfCall } from './call-details.tsx';
import type { Selection } from './selection.ts';
import { StepDetailsView } from './step-details.tsx';

interface Props {
  readonly data: PageData;
  /** Absent if the page has no trace. */
  readonly page: RunPage | undefined;
  readonly selection: Selection;
}

/** The three panes beside the picture: the explanation, the selected step with its code, and the state of the nodes. */
export function Panes(props: Props): JSX.Element {
  const { explanation, prints = [] } = props.data;
  const { step, debugging, select } = props.selection;
  return (
    <>
      <div class="panes">
        <div class="notes" tabIndex={0}>
          <Story data={props.data} />
          {explanation && <Explained {...props} explanation={explanation} />}
          {prints.length > 0 && <Prints lines={prints} isOpen={!props.page || !explanation} />}
        </div>
        <StepPane {...props} />
        <NodesPane {...props} />
      </div>
      {!props.page && debugging && <CallTimeline debugging={debugging} step={step} onSelect={select} />}
    </>
  );
}

/** What a run without a failure shows. An example begins with its rule, which a small screen would hide otherwise. */
function Story({ data: { description, lesson } }: Pick<Props, 'data'>): JSX.Element | null {
  if (description === undefined && lesson === undefined) return null;
  return (
    <div class="lesson">
      {lesson?.requirements.map(({ id, text }) => (
        <p key={id}>
          <b>{id}</b> <Prose text={text} />
        </p>
      ))}
      {description && (
        <p>
          <Prose text={description} />
        </p>
      )}
      {lesson && <p class="bad">{lesson.harm}</p>}
      {lesson?.notation && (
        <p class="soft">
          <Prose text={lesson.notation} />
        </p>
      )}
    </div>
  );
}

/** The explanation, without the parts that the heading, the picture and the other panes show. */
function Explained({
  data,
  page,
  selection,
  explanation,
}: Props & { readonly explanation: Explanation }): JSX.Element {
  const { tables, endStep } = tablesOf(data);
  const frames = selection.debugging?.frames;
  return (
    <section class="explained" aria-label="Explanation">
      {endStep !== undefined && (
        <p>
          <button type="button" class="link" onClick={() => selection.select(endStep)}>
            Show the state at the end
          </button>
        </p>
      )}
      <ExplanationView
        files={opensOnMarkedLine(data, selection) ? undefined : data.files}
        editorUrl={data.editorUrl}
        explanation={{
          ...explanation,
          sentence: '',
          tables: page ? [] : tables,
          picture: page ? undefined : explanation.picture,
          callers: frames?.leads.length ? undefined : explanation.callers,
        }}
        context={page || frames ? 1 : undefined}
        selectedCall={frames && lineOfCall(explanation.calls, frames, selection.step)}
        chainSelection={
          frames && {
            visits: frames.recording.chain,
            selected: selection.debugging?.visit,
            canOpen: (to) => frames.byVisit.has(to),
            onOpen: selection.openVisit,
          }
        }
      />
      {data.replay && (
        <p class="replay">
          <b>Again</b> <code>{plainText(data.replay)}</code>
        </p>
      )}
    </section>
  );
}

/**
 * The tables of the explanation. The table of a stall would pass for the state of the selected step, so a link to
 * `endStep` replaces it if the page has the state after that step.
 */
function tablesOf({ explanation, trace, states }: PageData): {
  readonly tables: NonNullable<Explanation['tables']>;
  readonly endStep?: number;
} {
  const tables = explanation?.tables ?? [];
  const stall = tables.find(({ timers }) => timers !== undefined);
  if (stall === undefined || !trace?.length || !states?.steps[trace.length]) return { tables };
  return { tables: tables.filter((table) => table !== stall), endStep: trace.length };
}

/** Whether the function that the debugger shows first has a line that the explanation marks. */
function opensOnMarkedLine({ explanation, place }: PageData, { debugging, openingStep }: Selection): boolean {
  if (explanation === undefined || debugging === undefined) return false;
  const { frames } = debugging;
  const call = frames.byVisit.get(openingVisit(openingStep ?? -1, frames, place) ?? -1)?.call;
  return explanation.marks.some(
    ({ path, line }) => path === call?.path && line >= call.line && line <= call.endLine,
  );
}

function Prints({
  lines,
  isOpen,
}: {
  readonly lines: readonly string[];
  readonly isOpen: boolean;
}): JSX.Element {
  const text = useMemo(() => plainText(lines.join('\n')), [lines]);
  return (
    <details class="prints" open={isOpen}>
      <summary>{`Your code printed ${formatCount(lines.length, 'line')}`}</summary>
      <pre>{text}</pre>
    </details>
  );
}

function NodesPane({ data, page, selection: { step, chosen } }: Props): JSX.Element {
  const { trace, states } = data;
  const hasRestart = trace?.steps.some(({ event }) => event.type === 'start' && event.again);
  return (
    <div class="nodes" tabIndex={0}>
      {page && tablesOf(data).tables.map((one) => <Fields key={one.head[0]} table={one} />)}
      {states && step !== undefined && (
        <StateTable states={states} step={step} moment={formatMoment(data, step)} hasRestart={hasRestart} />
      )}
      {page && <LogTable trace={page.trace} step={chosen} />}
    </div>
  );
}

/** Says when the state of a step was recorded. */
function formatMoment({ trace, states }: PageData, step: number): string {
  if (trace !== undefined) return `After step ${step}`;
  // Between two calls, a check may set a field, and async functions continue.
  const isLastCall = Object.keys(states?.steps ?? {}).at(-1) === String(step);
  return isLastCall ? 'At the end' : 'Before the next call';
}

function StepPane({ page, selection: { step, chosen, debugging, select } }: Props): JSX.Element | null {
  if (page === undefined) return debugging ? <CallDetails debugging={debugging} step={step} /> : null;
  return (
    <aside key={step} class="side" aria-label="Selected step" tabIndex={0}>
      {chosen === undefined ? (
        debugging && <DebuggerView debugging={debugging} />
      ) : (
        <StepDetailsView page={page} debugging={debugging} step={chosen} onSelect={select} />
      )}
    </aside>
  );
}
