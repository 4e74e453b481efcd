import type { TraceStep } from 'harness/trace';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { HEADING, type Layout, layOut, type PlacedRow } from '../../../picture/draw/layout.ts';
import { Legend } from '../../../picture/draw/legend.tsx';
import { Heading, PictureView } from '../../../picture/draw/picture-view.tsx';
import type { Picture } from '../../../picture/row.ts';

/**
 * The picture is drawn this far beyond the visible area, in px, and redrawn only after scrolling by `STRIDE`. This keeps scrolling
 * smooth.
 */
const MARGIN = 600;
const STRIDE = 300;
/** Pictures with up to this many rows are printed in full. */
const MAX_PRINTED = 2000;
/** This much of the picture, in px, stays visible around the selected step if there is room. */
const CONTEXT = 30;
/** A narrower pane, in px, has its rows and lanes closer together. */
const MIN_ROOMY = 1100;

interface PaneProps {
  readonly picture: Picture;
  /** Those of the picture. */
  readonly steps: readonly TraceStep[];
  readonly selected: number | undefined;
  readonly onSelect: (step: number) => void;
  /** What can happen after the last row. */
  readonly below?: (layout: Layout) => ComponentChildren;
  /** Shown above the picture. */
  readonly children?: ComponentChildren;
}

/** A picture that fits the width and scrolls below the names of its nodes. The selected step and its messages stay visible. */
export function PicturePane({ picture, steps, selected, onSelect, below, children }: PaneProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const [top, setTop] = useState(0);
  const [width, setWidth] = useState(window.innerWidth);
  const [height, setHeight] = useState(window.innerHeight);
  const [isPrinting, setPrinting] = useState(false);
  const spacing = below ? 'growing' : width < MIN_ROOMY ? 'dense' : 'roomy';
  const layout = useMemo(() => {
    const columns = layOut(picture, width, spacing);
    return columns.width <= width ? columns : layOut(picture, width, 'stacked');
  }, [picture, width, spacing]);
  const onScroll = (): void => {
    const at = box.current?.scrollTop ?? 0;
    setTop((now) => (Math.abs(now - at) >= STRIDE || at === 0 ? at : now));
  };
  useLayoutEffect(() => {
    const pane = box.current as HTMLDivElement;
    const measure = (): void => {
      // `clientWidth` may be rounded up.
      setWidth(pane.clientWidth - 1);
      setHeight(pane.clientHeight);
    };
    const resizes = new ResizeObserver(measure);
    const listening = new AbortController();
    const { signal } = listening;
    measure();
    resizes.observe(pane);
    window.addEventListener('beforeprint', () => setPrinting(true), { signal });
    window.addEventListener('afterprint', () => setPrinting(false), { signal });
    return () => {
      resizes.disconnect();
      listening.abort();
    };
  }, []);
  useLayoutEffect(() => {
    const pane = box.current;
    const row = layout.rowOf(selected);
    if (pane === null || row === undefined) return;
    const highest = HEADING + endOfSent(layout, row, steps, selected) + CONTEXT - pane.clientHeight;
    // If not all fits, the selected row matters most.
    pane.scrollTop = Math.min(Math.max(Math.min(pane.scrollTop, row.top - CONTEXT), highest), row.top);
    setTop(pane.scrollTop);
  }, [selected, layout, height]);
  const sight =
    isPrinting && layout.rows.length <= MAX_PRINTED
      ? { from: 0, to: layout.height }
      : { from: top - MARGIN, to: top + height + MARGIN };
  return (
    <section class="run" aria-label="Run">
      {children}
      <div class="scroller" ref={box} onScroll={onScroll}>
        <svg
          class="picture names"
          width={layout.width}
          height={HEADING}
          viewBox={`0 ${-HEADING} ${layout.width} ${HEADING}`}
          aria-hidden="true"
        >
          <Heading layout={layout} />
        </svg>
        <PictureView {...{ layout, sight, selected, onSelect }} />
        {below?.(layout)}
      </div>
      <Legend layout={layout} />
    </section>
  );
}

/** Where the selected row ends, or the last row with a message that its step sent. */
function endOfSent(
  { rows, rowOf }: Layout,
  row: PlacedRow,
  steps: readonly TraceStep[],
  selected: number | undefined,
): number {
  const arrival = steps.findLast(({ event }) => event.type === 'deliver' && event.send === selected);
  let last = rowOf(arrival?.step) ?? row;
  // A message that was lost everywhere has a row without steps.
  for (const next of rows.slice(last.index + 1)) {
    if (next.row.steps.length > 0) break;
    last = next;
  }
  return last.top + last.height;
}
