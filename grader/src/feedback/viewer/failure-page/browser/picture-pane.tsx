import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { HEADING, type Layout, layOut } from '../../../picture/draw/layout.ts';
import LEGEND_STYLE from '../../../picture/draw/legend.css?inline';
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
/** A narrower pane, in px, has its rows and lanes closer together. */
const MIN_ROOMY = 1100;

interface PaneProps {
  readonly picture: Picture;
  readonly selected: number | undefined;
  readonly onSelect: (step: number) => void;
  /** What can happen after the last row. */
  readonly below?: (layout: Layout) => ComponentChildren;
}

/** A picture that fits the width, and can scroll below the names of its nodes, and its legend. The selected step stays visible. */
export function PicturePane({ picture, selected, onSelect, below }: PaneProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const [top, setTop] = useState(0);
  const [width, setWidth] = useState(window.innerWidth);
  const [isPrinting, setPrinting] = useState(false);
  const spacing = below ? 'growing' : width < MIN_ROOMY ? 'dense' : 'roomy';
  const layout = useMemo(() => layOut(picture, width, spacing), [picture, width, spacing]);
  const onScroll = (): void => {
    const at = box.current?.scrollTop ?? 0;
    setTop((now) => (Math.abs(now - at) >= STRIDE || at === 0 ? at : now));
  };
  useLayoutEffect(() => {
    const measure = (): void => setWidth((now) => box.current?.clientWidth ?? now);
    const listening = new AbortController();
    const { signal } = listening;
    measure();
    window.addEventListener('resize', measure, { signal });
    window.addEventListener('beforeprint', () => setPrinting(true), { signal });
    window.addEventListener('afterprint', () => setPrinting(false), { signal });
    return () => listening.abort();
  }, [picture]);
  useLayoutEffect(() => {
    const pane = box.current;
    const row = layout.rowOf(selected);
    if (pane === null || row === undefined) return;
    const margin = Math.min(90, pane.clientHeight / 3);
    const highest = HEADING + row.y + margin - pane.clientHeight;
    pane.scrollTop = Math.min(Math.max(pane.scrollTop, highest), row.y - row.height);
    setTop(pane.scrollTop);
  }, [selected, layout]);
  const visible = Math.max(window.innerHeight, box.current?.clientHeight ?? 0);
  const sight =
    isPrinting && layout.rows.length <= MAX_PRINTED
      ? { from: 0, to: layout.height }
      : { from: top - MARGIN, to: top + visible + MARGIN };
  return (
    <>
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
      <style>{LEGEND_STYLE}</style>
      <Legend layout={layout} />
    </>
  );
}
