import { formatStep, formatTrace } from 'harness/trace';
import type { ComponentChildren, JSX } from 'preact';
import { useCallback, useMemo, useState } from 'preact/hooks';
import { label, layOut, messageTypes, type Picture } from '../../diagram/index.ts';
import { LogTable } from '../../logs/log-table.tsx';
import type { PageData } from '../page-data.ts';
import { causesOf } from '../related-steps.ts';
import { statesOf } from '../state-changes.ts';
import { DiagramPane } from './diagram-pane.tsx';
import { EventList } from './event-list.tsx';
import { type RunContext, StepDetailsView } from './step-details.tsx';
import { useStepKeys } from './step-keys.ts';
import { Suspects } from './suspects.tsx';
import { Timeline } from './timeline.tsx';
import { Toolbar, type View } from './toolbar.tsx';

interface RunViewProps extends RunContext {
  readonly picture: Picture;
  readonly suspects?: PageData['suspects'];
  /** The step to select first. The default is the first wrong step, or the last step. */
  readonly first?: number | undefined;
  readonly onSelect?: ((step: number) => void) | undefined;
  /** Shown below the details of the selected step. */
  readonly children?: ComponentChildren;
}

/** A run as a diagram or a list, with the code and the changes of the selected step beside it. */
export function RunView(props: RunViewProps): JSX.Element {
  const { picture, onSelect, suspects, first, children, ...context } = props;
  const { trace, wrong } = picture;
  const last = trace.steps.at(-1)?.step;
  const [hiddenTypes, setHiddenTypes] = useState<ReadonlySet<string>>(new Set());
  const [selected, setSelected] = useState(first ?? wrong?.step ?? last);
  const [width, setWidth] = useState(820);
  /** Set while only this step and its causes are shown. */
  const [anchor, setAnchor] = useState<number | undefined>(undefined);
  const select = useCallback(
    (step: number) => {
      setSelected(step);
      onSelect?.(step);
    },
    [onSelect],
  );

  const byStep = useMemo(() => new Map(trace.steps.map((step) => [step.step, step])), [trace]);
  const chosen = byStep.get(selected ?? -1);
  const types = useMemo(() => messageTypes(trace), [trace]);
  const [view, setView] = useState<View>('rank');
  // A single node without messages has nothing to draw.
  const hasDiagram = types.length > 0 || trace.steps.some(({ node }) => node !== trace.steps[0]?.node);
  const states = useMemo(() => statesOf(trace.steps), [trace]);
  const related = useMemo(() => {
    const causes = chosen === undefined ? undefined : causesOf(chosen, trace);
    // At the start of a run, nothing is dimmed.
    return causes?.size === 0 ? undefined : causes;
  }, [chosen, trace]);
  const filter = useMemo(() => {
    const step = byStep.get(anchor ?? -1);
    return {
      hiddenTypes,
      only: step === undefined ? undefined : new Set([...causesOf(step, trace), step.step]),
    };
  }, [hiddenTypes, anchor, byStep, trace]);
  const axis = view === 'time' ? 'time' : 'rank';
  const layout = useMemo(() => layOut(picture, axis, filter, width), [picture, axis, filter, width]);
  const steps = useMemo(() => trace.steps.filter(({ step }) => layout.byStep.has(step)), [trace, layout]);

  useStepKeys(chosen, layout, wrong?.step, select);

  const find = (text: string) => {
    const lines = formatTrace({ ...trace, steps });
    const at = chosen === undefined ? -1 : steps.indexOf(chosen);
    const order = [...steps.keys()].map((i) => (at + 1 + i) % steps.length);
    const found = order.find((i) => lines[i]?.toLowerCase().includes(text.toLowerCase()));
    if (found !== undefined) select(steps[found]?.step ?? 0);
  };
  return (
    <div class="run">
      <div class={trace.hasClients ? 'panes wide' : 'panes'}>
        <section class="pane" aria-label="Run">
          {hasDiagram ? (
            <Toolbar
              view={view}
              isUntimed={trace.untimed === true}
              onView={setView}
              types={types}
              hiddenTypes={hiddenTypes}
              onType={(type) => {
                const next = new Set(hiddenTypes);
                if (!next.delete(type)) next.add(type);
                setHiddenTypes(next);
              }}
              hasOnlyCauses={anchor !== undefined}
              onOnlyCauses={() => setAnchor(anchor === undefined ? selected : undefined)}
            />
          ) : null}
          {view === 'list' || !hasDiagram ? (
            <EventList
              trace={trace}
              steps={steps}
              wrong={wrong?.step}
              selected={selected}
              onSelect={select}
            />
          ) : (
            <DiagramPane
              layout={layout}
              selected={selected}
              related={related}
              onSelect={select}
              onWidth={setWidth}
            />
          )}
          <LogTable trace={trace} step={chosen} />
        </section>
        <aside class="side" aria-label="Selected step">
          <Suspects suspects={suspects} {...context} isOpen={selected === (wrong?.step ?? last)} />
          {chosen === undefined ? null : (
            <StepDetailsView
              key={chosen.step}
              picture={picture}
              step={chosen}
              states={states.get(chosen.step)}
              onSelect={select}
              {...context}
            />
          )}
          {children}
        </aside>
      </div>
      <Timeline
        steps={steps}
        selected={chosen}
        wrong={wrong?.step}
        related={related}
        onSelect={select}
        onFind={find}
      />
      <p class="unseen" role="status">
        {chosen === undefined ? '' : `Step ${chosen.step}: ${label(formatStep(chosen), 200)}`}
      </p>
    </div>
  );
}
