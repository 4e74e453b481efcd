import { formatStep } from 'harness/trace';
import { Fragment, type JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount, label } from '../../../../plain-text.ts';
import { MAX_SENTENCE } from '../../explanation/explanation-view.tsx';
import { HistoryView } from '../../history/history-view.tsx';
import type { PageData, RunPage } from '../page-data.ts';
import { ExampleMenu } from './example-menu.tsx';
import { Panes } from './panes.tsx';
import type { Part } from './position.ts';
import { KeySteps, WholeRun } from './run-view.tsx';
import { type Selection, useSelection } from './selection.ts';

/** The page of a run without a failure draws at most this many of its last events. */
const MAX_EVENTS = 10_000;

/** The page for one run. */
export function App({ data }: { readonly data: PageData }): JSX.Element {
  const { explanation, history, lesson } = data;
  const page = useMemo(() => runPageOf(data), [data]);
  const selection = useSelection(data, page);
  const { part, chosen, select } = selection;
  const picture = explanation?.picture;
  const kind = lesson || data.examples ? 'example' : 'with-code';
  return (
    <main class={`page ${kind}${data.site ? ' magnified' : ''}`}>
      <header>
        <Crumbs data={data} />
        <ExampleMenu data={data} />
        <PartChoice data={data} selection={selection} />
        <h1>{label(explanation?.sentence ?? data.title, MAX_SENTENCE)}</h1>
        {selection.problem && (
          <p class="bad" role="alert">
            {selection.problem}
          </p>
        )}
      </header>
      {history && (page === undefined || part === 'history') && <HistoryView history={history} />}
      {page && picture && part === 'excerpt' && (
        <KeySteps page={page} picture={picture} chosen={chosen} onSelect={select} />
      )}
      {page && part === 'whole' && (
        <WholeRun
          page={page}
          chosen={chosen}
          onSelect={select}
          filters={selection.filters}
          onFilter={selection.filter}
        />
      )}
      <Panes data={data} page={page} selection={selection} />
      <p class="unseen" role="status">
        {chosen && `Step ${chosen.step}: ${label(formatStep(chosen), 200)}`}
      </p>
    </main>
  );
}

/** The data with the steps that are drawn, or undefined if it has no trace. */
function runPageOf(data: PageData): RunPage | undefined {
  const { trace, explanation } = data;
  if (trace === undefined) return undefined;
  return { ...data, trace: explanation ? trace : { ...trace, steps: trace.steps.slice(-MAX_EVENTS) } };
}

function PartChoice({
  data,
  selection,
}: {
  readonly data: PageData;
  readonly selection: Selection;
}): JSX.Element | null {
  const parts = partsOf(data);
  if (parts.length <= 1) return null;
  return (
    <fieldset class="choice">
      <legend class="unseen">Run</legend>
      {parts.map(([part, text]) => (
        <button
          key={part}
          type="button"
          aria-pressed={part === selection.part}
          onClick={() => selection.show(part)}
        >
          {text}
        </button>
      ))}
    </fieldset>
  );
}

function partsOf({ trace, explanation, history }: PageData): readonly (readonly [Part, string])[] {
  if (trace === undefined) return [];
  const { length, steps } = trace;
  const whole =
    steps.length < length
      ? `${steps.length.toLocaleString('en-US')} of ${formatCount(length, 'step')}`
      : `Whole run: ${formatCount(length, 'step')}`;
  return [
    ...(explanation?.picture ? [['excerpt', 'Key steps'] as const] : []),
    ['whole', whole],
    ...(history ? [['history', 'Client history'] as const] : []),
  ];
}

function Crumbs({ data: { lab, check, lesson, site } }: { readonly data: PageData }): JSX.Element {
  return (
    <p class="crumbs">
      {site ? <a href={site.handoutUrl}>{label(lab, 100)}</a> : label(lab, 100)}
      {' · '}
      {site && lesson ? (
        lesson.requirements.map(({ id }, i) => (
          <Fragment key={id}>
            {i > 0 && ', '}
            <a href={`${site.handoutUrl}#${id}`}>{`Requirement ${id}`}</a>
          </Fragment>
        ))
      ) : (
        <code>{label(check, 100)}</code>
      )}
    </p>
  );
}
