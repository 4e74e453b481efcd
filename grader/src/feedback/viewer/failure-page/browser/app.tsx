// biome-ignore-all lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll each pane
import { formatStep } from 'harness/trace';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted, label, plainText } from '../../../../plain-text.ts';
import { Prose } from '../../code/prose.tsx';
import { DebuggerView, type Debugging } from '../../debugger/debugger-view.tsx';
import { framesOf, openingVisit } from '../../debugger/frames.ts';
import { ExplanationView, Fields, MAX_SENTENCE } from '../../explanation/explanation-view.tsx';
import { HistoryView } from '../../history/history-view.tsx';
import { LogTable } from '../../logs/log-table.tsx';
import { StateTable } from '../../states/state-table.tsx';
import type { PageData, RunPage } from '../page-data.ts';
import { CallDetails } from './call-details.tsx';
import { ExampleMenu } from './example-menu.tsx';
import { type Part, usePosition } from './position.ts';
import { KeySteps, WholeRun } from './run-view.tsx';
import { StepDetailsView } from './step-details.tsx';

/** Of a run without a failure, only the last events are drawn, at most this many. */
const MAX_EVENTS = 10_000;

/** The page for one run. */
export function App({ data }: { readonly data: PageData }): JSX.Element {
  const { explanation, trace, wrong, files, editorUrl, recording, states, prints = [] } = data;
  const picture = explanation?.picture;
  const keySteps = (picture?.rows ?? [])
    .toSorted((a, b) => a.rank - b.rank)
    .flatMap(({ steps }) => steps.map(({ step }) => step).reverse());
  const { position, move, jump, back } = usePosition(keySteps);
  const frames = useMemo(() => {
    const all = recording && framesOf(recording, files ?? {}, explanation?.chain);
    return all?.byVisit.size ? all : undefined;
  }, [data]);
  const page = useMemo((): RunPage | undefined => {
    if (trace === undefined) return undefined;
    return { ...data, trace: explanation ? trace : { ...trace, steps: trace.steps.slice(-MAX_EVENTS) } };
  }, [data]);
  const stepOf = (visit: number | undefined): number | undefined =>
    frames?.byVisit.get(visit ?? -1)?.call.step;
  const opening =
    stepOf(frames?.leads[0]) ??
    keySteps.find((step) => step === wrong?.step && !data.lesson) ??
    keySteps[0] ??
    wrong?.step ??
    page?.trace.steps.at(explanation ? -1 : 0)?.step ??
    [...(frames?.byStep.keys() ?? [])].at(-1);
  const selected = position.step ?? opening;
  const isInExcerpt = (step: number | undefined): boolean => keySteps.includes(step ?? -1);
  const part =
    position.part === 'excerpt' && !(picture && (position.step === undefined || isInExcerpt(selected)))
      ? 'whole'
      : position.part;
  const chosen = page?.trace.steps.find(({ step }) => step === selected);
  const runPart = part === 'history' ? 'excerpt' : part;
  const select = (step: number): void => move({ part: runPart, step });
  const place = selected === opening ? data.place : undefined;
  // The address may be that of an earlier page of the same check.
  const visit =
    stepOf(position.visit) === selected
      ? position.visit
      : frames && openingVisit(selected ?? -1, frames, place);
  const follow = (to: number, from: number | undefined): void =>
    jump({ part: runPart, step: stepOf(to), visit: to }, { part, step: selected, visit: from });
  const debugging: Debugging | undefined = frames && {
    ...{ frames, files, editorUrl, visit },
    focus: position.isJump ? position : undefined,
    onFollow: follow,
    onTurn: (to) => move({ part, step: selected, visit: to }),
    onBack: back,
  };
  // The table of a stall would pass for the state of the chosen step, so a link to the last step replaces it.
  const end = trace && states?.steps[trace.length] && trace.length;
  const endTable = end ? explanation?.tables?.find(({ timers }) => timers !== undefined) : undefined;
  const tables = explanation?.tables?.filter((table) => table !== endTable) ?? [];
  // An example has no code, so its picture gets all the room that it needs.
  const isDocked = explanation && !data.lesson && (frames || (page && states));
  const hasColumns = Boolean(isDocked && (page || data.history));
  const firstCall = frames?.byVisit.get(openingVisit(opening ?? -1, frames, data.place) ?? -1)?.call;
  const isMarkInDebugger = explanation?.marks.some(
    ({ path, line }) => path === firstCall?.path && line >= firstCall.line && line <= firstCall.endLine,
  );
  const explained = explanation && (
    <section class="explained" aria-label="Explanation">
      {end && endTable && (
        <p>
          <button type="button" class="link" onClick={() => select(end)}>
            Show the state at the end
          </button>
        </p>
      )}
      <ExplanationView
        files={isMarkInDebugger ? undefined : files}
        editorUrl={editorUrl}
        explanation={{
          ...explanation,
          sentence: '',
          tables: hasColumns ? [] : tables,
          picture: page ? undefined : picture,
          callers: frames?.leads.length ? undefined : explanation.callers,
        }}
        context={page || frames ? 1 : undefined}
        chainSelection={
          frames && {
            visits: frames.recording.chain,
            selected: visit,
            canOpen: (to) => frames.byVisit.has(to),
            onOpen: (to) => follow(to, visit),
          }
        }
      />
      {data.lesson && (
        <div class="lesson">
          <p class="bad">{data.lesson.harm}</p>
          {data.lesson.requirements.map(({ id, text }) => (
            <p key={id}>
              <b>{id}</b> <Prose text={text} />
            </p>
          ))}
        </div>
      )}
      {data.replay && (
        <p class="replay">
          <b>Again</b> <code>{plainText(data.replay)}</code>
        </p>
      )}
    </section>
  );
  // Between two calls, a check may set a field, and async functions continue.
  const isLastCall = !page && Object.keys(states?.steps ?? {}).at(-1) === String(selected);
  const moment = page ? `After step ${selected}` : isLastCall ? 'At the end' : 'Before the next call';
  const historyView = data.history && <HistoryView history={data.history} />;
  const parts = partsOf(data);
  const show = (next: Part): void =>
    move({ part: next, step: next === 'excerpt' && !isInExcerpt(selected) ? undefined : position.step });
  const hasRestart = trace?.steps.some(({ event }) => event.type === 'start' && event.again);
  const notes = (
    <div class="notes" tabIndex={0}>
      {explained}
      {prints.length > 0 && <Prints lines={prints} isOpen={!hasColumns} />}
    </div>
  );
  const nodes = (
    <div class="nodes" tabIndex={0}>
      {hasColumns && tables.map((one) => <Fields key={one.head[0]} table={one} />)}
      {states && selected !== undefined && <StateTable {...{ states, moment, hasRestart }} step={selected} />}
      {page && <LogTable trace={page.trace} step={chosen} />}
    </div>
  );
  const code =
    page === undefined ? (
      debugging && <CallDetails debugging={debugging} step={selected ?? 0} onSelect={select} />
    ) : (
      <aside key={selected} class="side" aria-label="Selected step" tabIndex={0}>
        {chosen === undefined ? (
          debugging && <DebuggerView debugging={debugging} />
        ) : (
          <StepDetailsView {...{ page, debugging }} step={chosen} onSelect={select} />
        )}
      </aside>
    );
  return (
    <main class={isDocked ? 'page docked' : 'page'}>
      <header>
        {parts.length > 1 && (
          <fieldset class="choice">
            <legend class="unseen">Run</legend>
            {parts.map(([one, text]) => (
              <button key={one} type="button" aria-pressed={one === part} onClick={() => show(one)}>
                {text}
              </button>
            ))}
          </fieldset>
        )}
        <Heading data={data} />
        <ExampleMenu data={data} />
      </header>
      {(page === undefined || part === 'history') && historyView}
      {page && picture && part === 'excerpt' && <KeySteps {...{ page, picture, chosen }} onSelect={select} />}
      {page && part === 'whole' && <WholeRun {...{ page, chosen }} onSelect={select} />}
      <div class="below">
        <div class={hasColumns ? 'notes-and-code' : 'tables-and-notes'}>
          {notes}
          {hasColumns ? code : nodes}
        </div>
        {hasColumns ? nodes : code}
      </div>
      <p class="unseen" role="status">
        {chosen && `Step ${chosen.step}: ${label(formatStep(chosen), 200)}`}
      </p>
    </main>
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
      <summary>{`Your code printed ${counted(lines.length, 'line')}`}</summary>
      <pre>{text}</pre>
    </details>
  );
}

function partsOf({ trace, explanation, history }: PageData): readonly (readonly [Part, string])[] {
  if (trace === undefined) return [];
  const { length, steps } = trace;
  const whole =
    steps.length < length
      ? `${steps.length.toLocaleString('en-US')} of ${counted(length, 'step')}`
      : `Whole run: ${counted(length, 'step')}`;
  return [
    ...(explanation?.picture ? [['excerpt', 'Key steps'] as const] : []),
    ['whole', whole],
    ...(history ? [['history', 'Client history'] as const] : []),
  ];
}

function Heading({
  data: { lab, check, title, explanation, description, lesson },
}: {
  readonly data: PageData;
}): JSX.Element {
  return (
    <>
      <p class="crumbs">
        {`${label(lab, 100)} · `}
        <code>{label(check, 100)}</code>
        {explanation && !lesson && ` · Expected: ${label(title, 200)}`}
      </p>
      <h1>{label(explanation?.sentence ?? title, MAX_SENTENCE)}</h1>
      {description && (
        <p class="why">
          <Prose text={description} />
        </p>
      )}
    </>
  );
}
