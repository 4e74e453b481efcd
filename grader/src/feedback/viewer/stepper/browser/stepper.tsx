// biome-ignore-all lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll each pane
import { type Choice, formatEffect, type TraceStep } from 'harness/trace';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { label, plainText } from '../../../../plain-text.ts';
import { wholePicture } from '../../../picture/picture.ts';
import { labelOf } from '../../../picture/run.ts';
import { CodeView } from '../../code/code-view.tsx';
import { excerptsOf } from '../../code/excerpts.ts';
import { PicturePane } from '../../failure-page/browser/picture-pane.tsx';
import { StepDetailsView } from '../../failure-page/browser/step-details.tsx';
import { Timeline } from '../../failure-page/browser/timeline.tsx';
import { runOf } from '../../failure-page/page-data.ts';
import { LogTable } from '../../logs/log-table.tsx';
import { StateTable } from '../../states/state-table.tsx';
import type { PageRun } from '../messages.ts';
import { formatSearch } from '../search-text.ts';
import { useFocusInView, useKeptFocus } from './kept-focus.ts';
import { NextEvents } from './next-events.tsx';
import { type Asked, useConnection } from './socket.ts';

/** Steps through a run: a person chooses what happens next. */
export function Stepper(): JSX.Element {
  const { run, news, isBusy, isLost, ask } = useConnection();
  const [isSearching, setSearching] = useState(false);
  const [isCodeShown, setCodeShown] = useState(false);
  useKeptFocus();
  const at = run?.view.at;
  useEffect(() => {
    if (!isSearching || at === undefined) return;
    const canContinue = news.search !== undefined && news.search.ended === undefined;
    if (canContinue) ask({ type: 'search', at });
    else setSearching(false);
  }, [news]);
  if (run === undefined) return <main>{isLost ? <p class="status">{LOST}</p> : null}</main>;
  const act = (asked: Asked) => {
    setSearching(asked.type === 'search');
    ask(asked);
  };
  const { search, saved, error, stopped } = news;
  return (
    <main class="page stepper" aria-busy={isBusy}>
      <Header
        run={run}
        isSearching={isSearching}
        onStop={() => setSearching(false)}
        act={act}
        moreButtons={
          run.isSolution && (
            <button type="button" onClick={() => setCodeShown(!isCodeShown)}>
              {isCodeShown ? 'Hide the code' : 'Show the code'}
            </button>
          )
        }
      >
        <p class={`status${error === undefined && !isLost ? '' : ' bad'}`} role="status">
          {isLost
            ? LOST
            : error !== undefined
              ? label(error, 500)
              : search !== undefined
                ? formatSearch(search, !isSearching)
                : stopped !== undefined
                  ? `The run ends early: ${label(stopped, 300)}.`
                  : ''}
          {saved === undefined ? null : (
            <>
              {'Saved. See it in '}
              <code>{plainText(saved.picture)}</code>
              {', or continue with '}
              <code>{plainText(saved.command)}</code>
            </>
          )}
        </p>
      </Header>
      <Run run={run} act={act} hasCode={isCodeShown || !run.isSolution} />
    </main>
  );
}

const LOST = 'The command that serves this page has ended.';

interface PartProps {
  readonly run: PageRun;
  readonly act: (asked: Asked) => void;
}

interface HeaderProps extends PartProps {
  readonly isSearching: boolean;
  readonly onStop: () => void;
  /** After those that change the run. */
  readonly moreButtons: ComponentChildren;
  readonly children: ComponentChildren;
}

function Header({
  run: { page, view, explorations },
  isSearching,
  onStop,
  act,
  moreButtons,
  children,
}: HeaderProps): JSX.Element {
  const { at, next, positions, isViolated, hasThrown } = view;
  const isTimed = view.after !== undefined;
  const goTo = (target: number | undefined, text: string, className?: string) => (
    <button
      type="button"
      class={className}
      disabled={target === undefined}
      onClick={() => act({ type: 'view', at: target ?? at })}
    >
      {text}
    </button>
  );
  const { wrong, message } = page;
  const violation = wrong === undefined ? message : `node ${wrong.node} ${wrong.text}`;
  return (
    <header>
      <p class="crumbs">
        {label(page.lab, 100)}
        {explorations.length < 2 ? null : (
          <select
            aria-label="Scenario"
            value={page.check}
            onChange={(event) => act({ type: 'open', check: event.currentTarget.value })}
          >
            {explorations.map(({ id, title }) => (
              <option key={id} value={id}>
                {label(title, 100)}
              </option>
            ))}
          </select>
        )}
      </p>
      <nav aria-label="Run">
        {isTimed ? goTo(positions.length > 1 ? positions[0]?.at : undefined, 'Start') : null}
        {goTo(positions.at(-2)?.at, '← Undo', 'back')}
        {isTimed ? null : goTo(next, 'Redo →')}
        {isTimed ? null : (
          <button type="button" onClick={() => act({ type: 'save' })}>
            Save
          </button>
        )}
        {isTimed ? null : isSearching ? (
          <button type="button" class="primary" onClick={onStop}>
            Stop searching
          </button>
        ) : (
          <button
            type="button"
            class="primary"
            disabled={isViolated}
            onClick={() => act({ type: 'search', at })}
          >
            Find a violation from here
          </button>
        )}
        {moreButtons}
      </nav>
      {isViolated ? (
        <h1 class="bad">{label(violation.charAt(0).toUpperCase() + violation.slice(1), 400)}</h1>
      ) : (
        <h1>What happens next?</h1>
      )}
      <span class="soft">
        {hasThrown
          ? 'The run ends here. Undo this step to try another one.'
          : 'Click a message to deliver it (✕ loses it, + duplicates it), or an event of a node.'}
      </span>
      {children}
    </header>
  );
}

/** The run so far with everything that can happen next, and the code and state of the selected step. */
function Run({ run, act, hasCode }: PartProps & { readonly hasCode: boolean }): JSX.Element {
  const { view } = run;
  // Each excerpt is cut from `files`.
  const page = hasCode ? run.page : { ...run.page, files: undefined };
  const { trace, wrong, labels, states } = page;
  const { steps } = trace;
  const last = steps.at(-1)?.step;
  const [selected, setSelected] = useState(last);
  useLayoutEffect(() => {
    const isNew = wrong !== undefined && wrong.step > (view.positions.at(-2)?.step ?? 0);
    setSelected(isNew ? wrong.step : last);
  }, [view, wrong, last]);
  const bug = page.place && { ...page.place, isWrong: true };
  const picture = useMemo(() => wholePicture(runOf(run.page)), [run.page]);
  const chosen = steps.find(({ step }) => step === selected);
  const { next } = view;
  // Selecting a step replaces controls too, and renders only this component.
  useKeptFocus();
  useFocusInView(view);
  return (
    <>
      <PicturePane
        picture={picture}
        steps={steps}
        selected={selected}
        onSelect={setSelected}
        below={(layout) =>
          view.hasThrown ? null : (
            <NextEvents
              position={view.position}
              layout={layout}
              labels={labels}
              onChoose={(choice) => act({ type: 'choose', at: view.at, choice })}
            />
          )
        }
      />
      <Timeline
        steps={steps}
        selected={chosen}
        wrong={wrong?.step}
        onSelect={setSelected}
        onContinue={next === undefined ? undefined : () => act({ type: 'view', at: next })}
      />
      <div class="panes">
        <aside class="side" aria-label="Selected step" tabIndex={0}>
          {view.isViolated && wrong === undefined && bug !== undefined ? (
            <CodeView
              excerpts={excerptsOf(page.files ?? {}, [{ ...bug, note: page.message }])}
              editorUrl={page.editorUrl}
            />
          ) : null}
          {chosen === undefined ? null : (
            <>
              <StepDetailsView
                key={`${view.at}.${chosen.step}`}
                page={page}
                step={chosen}
                onSelect={setSelected}
                bug={bug}
              />
              <Alternatives step={chosen} run={run} act={act} />
            </>
          )}
        </aside>
        <div class="nodes" tabIndex={0}>
          {states && chosen && (
            <StateTable states={states} step={chosen.step} moment={`After step ${chosen.step}`} />
          )}
          <LogTable trace={trace} step={chosen} />
        </div>
      </div>
    </>
  );
}

/** Continues from an earlier step, or repeats a step with a crash in its middle. */
function Alternatives({ step, run, act }: PartProps & { readonly step: TraceStep }): JSX.Element {
  const { at, positions, position: now } = run.view;
  const { labels } = run.page;
  const index = positions.findIndex((position) => position.step >= step.step);
  const position = positions[index];
  const before = positions[index - 1];
  const choice = position?.choice;
  const canCrash =
    now.canCrash && step.effects.length > 0 && choice !== undefined && !NEVER_CUT.has(choice.type);
  return (
    <section class="alternatives">
      {position === undefined || position.at === at ? null : (
        <button type="button" onClick={() => act({ type: 'view', at: position.at })}>
          Go back to this step
        </button>
      )}
      {!canCrash || before === undefined ? null : (
        <label>
          {`Crash node ${step.node} during this step `}
          <select
            value=""
            onChange={(event) => {
              const crashAfter = Number(event.currentTarget.value);
              act({ type: 'choose', at: before.at, choice: { ...choice, crashAfter } as Choice });
            }}
          >
            <option value="">…</option>
            <option value="0">before its first effect</option>
            {step.effects.slice(0, -1).map((effect, i) => (
              <option key={i} value={i + 1}>
                {`after: ${label(
                  effect.type === 'send'
                    ? `sends ${labelOf(effect.message, labels)} to ${effect.to}`
                    : formatEffect(effect),
                  80,
                )}`}
              </option>
            ))}
          </select>
        </label>
      )}
    </section>
  );
}

/** Events without a handler. */
const NEVER_CUT: ReadonlySet<Choice['type']> = new Set(['crash', 'drop', 'duplicate']);
