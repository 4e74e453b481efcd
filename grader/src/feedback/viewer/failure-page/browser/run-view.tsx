import { formatStepWithEffects, type Trace, type TraceStep, typeOf } from 'harness/trace';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { label } from '../../../../plain-text.ts';
import { wholePicture } from '../../../picture/picture.ts';
import type { Picture } from '../../../picture/row.ts';
import { type RunPage, runOf } from '../page-data.ts';
import { causesOf } from '../related-steps.ts';
import { PicturePane } from './picture-pane.tsx';
import type { Filters } from './position.ts';
import { Timeline } from './timeline.tsx';

interface RunProps {
  readonly page: RunPage;
  readonly chosen: TraceStep | undefined;
  readonly onSelect: (step: number) => void;
}

export function KeySteps({
  page,
  picture,
  chosen,
  onSelect,
}: RunProps & { readonly picture: Picture }): JSX.Element {
  const steps = useMemo(() => {
    const drawn = new Set(picture.rows.flatMap((row) => row.steps.map(({ step }) => step)));
    return page.trace.steps.filter(({ step }) => drawn.has(step));
  }, [picture, page.trace]);
  return (
    <>
      <PicturePane {...{ picture, steps, onSelect }} selected={chosen?.step} />
      <Timeline {...{ steps, onSelect }} selected={chosen} wrong={page.wrong?.step} />
    </>
  );
}

interface WholeRunProps extends RunProps {
  readonly filters: Filters;
  readonly onFilter: (filters: Filters) => void;
}

/** All steps, with filters and a search field. */
export function WholeRun({ page, chosen, onSelect, filters, onFilter }: WholeRunProps): JSX.Element {
  const { trace, wrong } = page;
  const { hidden } = filters;
  const anchor = trace.steps.find(({ step }) => step === filters.anchor);
  const run = useMemo(() => runOf(page), [page]);
  const types = useMemo(() => messageTypes(trace), [trace]);
  const steps = useMemo(() => {
    const causes = anchor && causesOf(anchor, trace);
    return trace.steps
      .filter((one) => causes === undefined || one === anchor || causes.has(one.step))
      .filter(({ event }) => !('message' in event && hidden.includes(typeOf(event.message))));
  }, [trace, hidden, anchor]);
  const picture = useMemo(() => wholePicture({ ...run, background: hidden }, steps), [run, hidden, steps]);
  const toggle = (type: string): void =>
    onFilter({
      hidden: hidden.includes(type) ? hidden.filter((one) => one !== type) : [...hidden, type],
      anchor: anchor?.step,
    });
  const find = (text: string): boolean => {
    const matches = steps.filter((one) =>
      `${formatStepWithEffects(one, run.format)}\n${formatStepWithEffects(one)}`
        .toLowerCase()
        .includes(text.toLowerCase()),
    );
    const found = matches.find(({ step }) => step > (chosen?.step ?? 0)) ?? matches[0];
    if (found !== undefined) onSelect(found.step);
    return found !== undefined;
  };
  return (
    <>
      <PicturePane {...{ picture, steps, onSelect }} selected={chosen?.step}>
        <div class="toolbar">
          <fieldset class="types">
            <legend class="unseen">Messages</legend>
            {types.map((type) => (
              <label key={type}>
                <input type="checkbox" checked={!hidden.includes(type)} onChange={() => toggle(type)} />
                {label(type, 30)}
              </label>
            ))}
          </fieldset>
          <label>
            <input
              type="checkbox"
              checked={anchor !== undefined}
              onChange={() => onFilter({ hidden, anchor: anchor ? undefined : chosen?.step })}
            />{' '}
            only causes
          </label>
        </div>
      </PicturePane>
      <Timeline {...{ steps, onSelect }} selected={chosen} wrong={wrong?.step} onFind={find} />
    </>
  );
}

/** In order of first appearance. */
function messageTypes({ steps }: Trace): readonly string[] {
  const parts = steps.flatMap(({ event, effects }) => [event, ...effects]);
  return [...new Set(parts.flatMap((part) => ('message' in part ? typeOf(part.message) : [])))];
}
