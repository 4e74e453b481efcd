/** Draws a picture as SVG. The page must include theme.css and `PICTURE_STYLE`. */
import type { ComponentChildren, JSX, SVGAttributes } from 'preact';
import { captionOf, coloredPieces, type Row } from '../row.ts';
import { BADGE_LINE, HEADING, type Layout, LINE, NOTE_GAP } from './layout.ts';
import { wrap } from './measure.ts';
import { Arrows, Lanes, Marks, type RowProps } from './shapes.tsx';
import { spansOf } from './stacked-texts.ts';
import { colorClass } from './style.ts';

interface Selection {
  readonly selected?: number | undefined;
  /** With it, the rows are buttons. */
  readonly onSelect?: ((step: number) => void) | undefined;
}

interface HeadingProps {
  readonly layout: Layout;
  /** Says what the colors mean, for a picture without a legend. */
  readonly hasCaption?: boolean | undefined;
}

interface PictureProps extends HeadingProps, Selection {
  /** Only this range is drawn, in px, and without the heading. */
  readonly sight?: { readonly from: number; readonly to: number };
}

export function PictureView({ layout, hasCaption, sight, selected, onSelect }: PictureProps): JSX.Element {
  const { from = 0, to = layout.height } = sight ?? {};
  const rows = layout.rows.filter(({ y }) => y >= from && y <= to);
  const passing = layout.rows.filter(
    ({ y, row }) => y > to && row.arrows.some(({ since }) => (layout.rowOf(since)?.y ?? y) <= to),
  );
  const top = sight ? 0 : HEADING;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no such elements
    <svg
      xmlns="http://www.w3.org/2000/svg"
      class={layout.isStacked ? 'picture stacked' : 'picture'}
      width={layout.width}
      height={layout.height + top}
      viewBox={`0 ${-top} ${layout.width} ${layout.height + top}`}
      preserveAspectRatio="xMinYMin"
      role="group"
      aria-label="The steps of the run"
    >
      {!sight && <Heading {...{ layout, hasCaption }} />}
      {rows.map((placed) => (
        <Texts key={placed.index} {...{ layout, placed, selected, onSelect }} />
      ))}
      <g class="shapes">
        {rows.map((placed) => (
          <Lanes key={placed.index} {...{ layout, placed }} />
        ))}
        {[...rows, ...passing].map((placed) => (
          <Arrows key={placed.index} {...{ layout, placed }} />
        ))}
        {rows.map((placed) => (
          <Marks key={placed.index} {...{ layout, placed, selected }} />
        ))}
      </g>
      {selected !== undefined && <Unreached layout={layout} selected={selected} />}
    </svg>
  );
}

/** Covers the rows that the run has not reached at the selected step. It is invisible unless a page gives it a fill. */
function Unreached({
  layout,
  selected,
}: {
  readonly layout: Layout;
  readonly selected: number;
}): JSX.Element {
  const last = layout.rows.findLastIndex(({ row }) => row.steps.some(({ step }) => step <= selected));
  // The row of a lost message has no steps, and belongs to its sender above.
  const first = layout.rows.slice(last + 1).find(({ row }) => row.kind === 'gap' || row.steps.length > 0);
  const top = first?.top ?? layout.height;
  return <path class="unreached-rows" fill="none" d={`M0 ${top}H${layout.width}V${layout.height}H0z`} />;
}

/** It stands above y = 0. */
export function Heading({ layout, hasCaption }: HeadingProps): JSX.Element {
  const { nodes, unit, roles } = layout.picture;
  const caption = hasCaption ? wrap(captionOf(layout.picture), layout.width - layout.lanesEnd) : [];
  return (
    <g transform="translate(0 -10)">
      {layout.timeEnd > 0 && (
        <text class="time" x={layout.timeEnd}>
          {unit}
        </text>
      )}
      {nodes.map((node) => (
        <text key={node} class="name" x={layout.xOf(node)} y={roles && -8}>{`node ${node}`}</text>
      ))}
      {nodes.map(
        (node) =>
          roles?.[node] && (
            <text key={node} class="caption role" x={layout.xOf(node)} y={6.5} text-anchor="middle">
              {roles[node]}
            </text>
          ),
      )}
      {caption.map((line, i) => (
        <text key={line} class="caption" x={layout.lanesEnd} y={(i - (caption.length - 1) / 2) * BADGE_LINE}>
          {line}
        </text>
      ))}
    </g>
  );
}

function Texts({ layout, placed, selected, onSelect }: RowProps & Selection): JSX.Element {
  const { row, top, height, textY, remarksY, text, remarks, index } = placed;
  const { isStacked, width, timeEnd } = layout;
  const spans = isStacked ? spansOf(layout, placed) : undefined;
  const baseline = (y: number, i: number, count: number): number => y + 5 + (i - (count - 1) / 2) * LINE;
  const colored = (line: string): ComponentChildren =>
    coloredPieces(line, layout.picture.values).map((piece, i) =>
      piece.color < 0 ? (
        piece.text
      ) : (
        <tspan key={i} class={colorClass(piece.color)}>
          {piece.text}
        </tspan>
      ),
    );
  const at = row.steps.findIndex(({ step }) => step === selected);
  // The last step completes a quorum. Further clicks select the others.
  const next = row.steps.at(at < 0 ? -1 : at - 1)?.step;
  const button: SVGAttributes<SVGGElement> =
    onSelect === undefined || next === undefined
      ? { role: 'group' }
      : {
          role: 'button',
          tabindex: 0,
          onClick: () => onSelect(next),
          onKeyDown: (event) => {
            if (event.key === 'Enter') onSelect(next);
          },
        };
  return (
    <g
      class={`event event-${row.kind}${row.isWrong ? ' wrong' : ''}${at < 0 ? '' : ' selected'}`}
      data-step={at < 0 ? next : selected}
      aria-current={at < 0 ? undefined : 'step'}
      {...button}
    >
      <desc>{spoken(row)}</desc>
      <rect x={1} y={top + 1} width={width - 2} height={height - 2} rx={6} />
      {timeEnd > 0 && row.at !== layout.rows[index - 1]?.row.at && (
        <text class="time" x={timeEnd} y={textY + 4}>
          {row.at}
        </text>
      )}
      {text.map((line, i) => (
        <text
          key={i}
          class="what"
          x={spans?.text[i]?.middle ?? layout.lanesStart}
          y={baseline(textY, i, text.length)}
        >
          {colored(line)}
        </text>
      ))}
      {remarks.map(({ does, note }, i) => (
        <text
          key={i}
          x={spans?.remarks[i]?.middle ?? layout.lanesEnd}
          y={baseline(remarksY, i, remarks.length)}
        >
          {colored(does)}
          {note && (
            <tspan class="remark" dx={does ? NOTE_GAP : 0}>
              {note}
            </tspan>
          )}
        </text>
      ))}
    </g>
  );
}

/** The shapes of a row, for a screen reader. */
function spoken({ arrows, steps }: Row): string {
  const places =
    arrows.length > 0
      ? arrows.map(({ from, to, isLost }) => `${isLost ? 'lost ' : ''}from ${from} to ${to}`)
      : steps.map(({ node }) => (node === undefined ? '' : `at node ${node}`));
  return places.join(', ');
}
