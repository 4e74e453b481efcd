import { stalledRequest } from 'harness/trace';
import type { JSX, RenderableProps } from 'preact';
import { useCallback, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { counted, plainText } from '../../../../plain-text.ts';
import { CodeView } from '../../code/code-view.tsx';
import { Prose } from '../../code/prose.tsx';
import { label, labelOf, type Picture } from '../../diagram/index.ts';
import { HistoryView } from '../../history/history-view.tsx';
import type { PageData } from '../page-data.ts';
import { RunView } from './run-view.tsx';
import { bugOf } from './step-details.tsx';
import { Suspects } from './suspects.tsx';
import { Choice } from './toolbar.tsx';

/** Only the last events are drawn, at most this many. */
const MAX_EVENTS = 10_000;
/** Browsers limit how often a page may change its address. */
const ADDRESS_MS = 300;

interface Link {
  readonly run: 'shrunk' | 'original';
  /** The step to select first. */
  readonly first: number | undefined;
}

function readAddress(): Link {
  const [, original, step] = /^#(original-)?(\d+)$/.exec(location.hash) ?? [];
  return {
    run: original === undefined ? 'shrunk' : 'original',
    first: step === undefined ? undefined : Number(step),
  };
}

/** The page for one run. Its address keeps the selected step, such as `#12` or `#original-12`. */
export function App({ data }: { readonly data: PageData }): JSX.Element {
  const [{ run, first }, setLink] = useState(readAddress);
  const { trace, original, wrong, harm, originalViolation, labels } = data;
  const shown = run === 'original' && original !== undefined ? original : trace;
  const picture = useMemo((): Picture | undefined => {
    if (shown === undefined) return undefined;
    const violation = run === 'original' ? originalViolation : wrong;
    return {
      trace: { ...shown, steps: shown.steps.slice(-MAX_EVENTS) },
      wrong: violation && { step: violation.step },
      harm: run === 'original' ? undefined : harm,
      labels,
    };
  }, [shown, run, wrong, harm, originalViolation, labels]);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const keepStep = useCallback(
    (step: number) => {
      clearTimeout(timer.current);
      const address = `#${run === 'original' ? 'original-' : ''}${step}`;
      timer.current = setTimeout(() => history.replaceState(null, '', address), ADDRESS_MS);
    },
    [run],
  );
  useEffect(() => {
    const follow = () => setLink(readAddress());
    window.addEventListener('hashchange', follow);
    return () => window.removeEventListener('hashchange', follow);
  }, []);
  const bug = useMemo(() => bugOf(data), [data]);
  const isFailure = data.message !== '' || wrong !== undefined;
  const replay =
    data.replay === '' ? null : (
      <section class="replay">
        <h2>Run it again</h2>
        <code>{plainText(data.replay)}</code>
      </section>
    );
  const code = (
    <>
      <Suspects suspects={data.suspects} files={data.files} folder={data.folder} isOpen />
      <CodeView files={data.files ?? {}} marks={bug === undefined ? [] : [bug]} folder={data.folder} />
      {replay}
    </>
  );
  return (
    <main class="page">
      <Header data={data}>
        {trace === undefined || original === undefined ? null : (
          <Choice
            name="Run"
            options={[
              ['shrunk', `Shrunk to ${counted(trace.steps.length, 'step')}`],
              ['original', `Original run: ${counted(original.length, 'step')}`],
            ]}
            chosen={run}
            onChoose={(next) => setLink({ run: next, first: undefined })}
          />
        )}
      </Header>
      {data.history === undefined ? null : (
        <HistoryView history={data.history}>{picture === undefined ? code : null}</HistoryView>
      )}
      {picture === undefined && data.history === undefined ? (
        <div class="calls">
          {data.counterexample.length > 0 ? <CallLog lines={data.counterexample} /> : null}
          <aside class="side" aria-label="Code">
            {code}
          </aside>
        </div>
      ) : null}
      {picture === undefined ? null : (
        <RunView
          key={`${run} ${first}`}
          picture={picture}
          first={first ?? (isFailure ? undefined : picture.trace.steps[0]?.step)}
          onSelect={keepStep}
          files={data.files}
          folder={data.folder}
          bug={bug}
          suspects={data.suspects}
        >
          {replay}
        </RunView>
      )}
    </main>
  );
}

function Header({ data, children }: RenderableProps<{ readonly data: PageData }>): JSX.Element {
  const { wrong, message, title, requirements = [], trace, harm, breaksGuarantee } = data;
  const headline = wrong === undefined || breaksGuarantee ? message : `Node ${wrong.node} ${wrong.text}`;
  // Otherwise, the hint is shown in the code.
  const hasNoMark =
    data.places.length === 0 || data.files === undefined || (trace !== undefined && wrong === undefined);
  return (
    <header>
      {children}
      <p class="crumbs">
        {`${label(data.lab, 100)} · `}
        <code>{label(data.check, 100)}</code>
        {headline === '' ? '' : ` · ${label(title, 200)}`}
      </p>
      <h1>{label(headline === '' ? title : headline, 400)}</h1>
      {breaksGuarantee && wrong !== undefined ? (
        <p class="why">
          <a href={`#${wrong.step}`}>First wrong step</a>
          {`: node ${wrong.node} ${label(wrong.text, 400)}. `}
          {harm === undefined ? null : (
            <a href={`#${harm.step}`}>{`The guarantee is broken after step ${harm.step}.`}</a>
          )}
        </p>
      ) : null}
      {requirements.map(({ id, text }) => (
        <p key={id} class="why">
          <span class="requirement">{id}</span>
          <Prose text={text} />
        </p>
      ))}
      <StalledRequest data={data} />
      {hasNoMark && data.hint !== '' ? (
        <p class="why">
          <Prose text={data.hint} />
        </p>
      ) : null}
    </header>
  );
}

/** The request that got no answer, and where it stopped. */
function StalledRequest({ data }: { readonly data: PageData }): JSX.Element | null {
  const { trace, waitingClients = [], labels } = data;
  const steps = trace === undefined ? [] : stalledRequest(trace, waitingClients);
  const [first] = steps;
  const last = steps.at(-1);
  if (first?.event.type !== 'request' || last === undefined) return null;
  const { client, request } = first.event;
  return (
    <p class="why">
      {`Client ${client} got no answer to `}
      <b>{label(labelOf(request, labels), 100)}</b>
      {'. The request stopped at '}
      <a href={`#${last.step}`}>{`node ${last.node}, step ${last.step}`}</a>.
    </p>
  );
}

/** The counterexample of a check that doesn't simulate nodes. */
function CallLog({ lines }: { readonly lines: readonly string[] }): JSX.Element {
  return (
    <section class="counterexample">
      <h2>What happened</h2>
      <ol>
        {lines.map((line, i) => (
          <li key={i}>
            <code>{plainText(line)}</code>
          </li>
        ))}
      </ol>
    </section>
  );
}
