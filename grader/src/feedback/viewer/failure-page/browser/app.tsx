import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { counted, plainText } from '../../../../plain-text.ts';
import { Prose } from '../../code/prose.tsx';
import { label, type Picture } from '../../diagram/index.ts';
import { ExplanationView, MAX_SENTENCE } from '../../explanation/explanation-view.tsx';
import { HistoryView } from '../../history/history-view.tsx';
import type { PageData } from '../page-data.ts';
import { RunView } from './run-view.tsx';
import { Choice } from './toolbar.tsx';

/** Of a run without a failure, only the last events are drawn, at most this many. */
const MAX_EVENTS = 10_000;
/** Browsers limit how often a page may change its address. */
const ADDRESS_MS = 300;

type Part = 'excerpt' | 'whole' | 'history';

interface Position {
  readonly part: Part;
  /** Absent until the reader selects a step. */
  readonly step: number | undefined;
}

function readAddress(): Position {
  const [, whole, step] = /^#(whole-)?(\d+)$/.exec(location.hash) ?? [];
  return {
    part: whole === undefined ? 'excerpt' : 'whole',
    step: step === undefined ? undefined : Number(step),
  };
}

/** The page for one run. Its address keeps the selected step, such as `#12` or `#whole-12`. */
export function App({ data }: { readonly data: PageData }): JSX.Element {
  const { explanation, trace, wrong, harm, labels, excerpt, files, folder } = data;
  const [position, setPosition] = useState(readAddress);
  const picture = useMemo((): Picture | undefined => {
    if (trace === undefined) return undefined;
    const steps = explanation ? trace.steps : trace.steps.slice(-MAX_EVENTS);
    return { trace: { ...trace, steps }, wrong: wrong && { step: wrong.step }, harm, labels, excerpt };
  }, [data]);
  const first = explanation
    ? explanation.steps.toSorted((a, b) => a.rank - b.rank).flatMap(({ steps }) => steps)[0]
    : undefined;
  const selected =
    position.step ?? first ?? wrong?.step ?? picture?.trace.steps.at(explanation ? -1 : 0)?.step;
  const isInExcerpt = (step: number | undefined): boolean =>
    excerpt?.steps.some((one) => one.step === step) === true;
  const part = position.part === 'excerpt' && !isInExcerpt(selected) ? 'whole' : position.part;
  const select = (step: number): void => setPosition({ part: part === 'history' ? 'excerpt' : part, step });
  const address =
    position.step === undefined
      ? undefined
      : `#${excerpt && part === 'whole' ? 'whole-' : ''}${position.step}`;
  useEffect(() => {
    if (address === undefined) return undefined;
    const timer = setTimeout(() => history.replaceState(null, '', address), ADDRESS_MS);
    return () => clearTimeout(timer);
  }, [address]);
  useEffect(() => {
    const follow = () => setPosition(readAddress());
    window.addEventListener('hashchange', follow);
    return () => window.removeEventListener('hashchange', follow);
  }, []);
  const explained = explanation && (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it
    <section class="explained" aria-label="Explanation" tabIndex={0}>
      <ExplanationView
        {...{ explanation, files, folder, selected }}
        omitsSentence
        context={picture ? 0 : undefined}
        onSelect={picture && select}
      />
      {data.replay && (
        <p class="replay">
          <b>Again</b> <code>{plainText(data.replay)}</code>
        </p>
      )}
    </section>
  );
  const historyView = data.history && <HistoryView history={data.history} />;
  const parts = partsOf(data);
  return (
    <main class="page">
      <header>
        {parts.length > 1 && (
          <Choice
            name="Run"
            options={parts}
            chosen={part}
            onChoose={(next) =>
              setPosition({
                part: next,
                step: next === 'excerpt' && !isInExcerpt(selected) ? undefined : position.step,
              })
            }
          />
        )}
        <Heading data={data} />
      </header>
      {picture === undefined ? (
        <div class={historyView ? 'panes explains' : 'alone'}>
          {explained}
          {historyView}
        </div>
      ) : (
        <RunView
          {...{ picture, selected, files, folder, explained }}
          isExcerpt={part !== 'whole'}
          hasSelected={position.step !== undefined}
          onSelect={select}
        >
          {part === 'history' ? historyView : undefined}
        </RunView>
      )}
    </main>
  );
}

function partsOf({ trace, excerpt, history }: PageData): readonly (readonly [Part, string])[] {
  if (trace === undefined) return [];
  const { length, steps } = trace;
  const whole =
    steps.length < length
      ? `${steps.length.toLocaleString('en-US')} of ${counted(length, 'step')}`
      : `Whole run: ${counted(length, 'step')}`;
  return [
    ...(excerpt ? [['excerpt', 'Key steps'] as const] : []),
    ['whole', whole],
    ...(history ? [['history', 'Client history'] as const] : []),
  ];
}

function Heading({
  data: { lab, check, title, explanation, description },
}: {
  readonly data: PageData;
}): JSX.Element {
  return (
    <>
      <p class="crumbs">
        {`${label(lab, 100)} · `}
        <code>{label(check, 100)}</code>
        {explanation && ` · ${label(title, 200)}`}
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
