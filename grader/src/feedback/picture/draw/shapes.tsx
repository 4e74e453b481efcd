/** What a row has between its texts: lanes, arrows, and the marks of steps. */
import type { JSX } from 'preact';
import { type Arrow, coloredPieces, type Lane } from '../row.ts';
import type { Layout, PlacedRow } from './layout.ts';
import { laneEnds } from './stacked-texts.ts';
import { colorClass } from './style.ts';
import { ArrowHead, Box, FaultLine, LaneLine, LossCross, MARK, Mark, Ring, Shaft } from './symbol-shapes.tsx';
import { drawnArrows, hasFaultLine, isBox, laneHalves, laneSymbol, markOf, originOf } from './symbols.ts';

export interface RowProps {
  readonly layout: Layout;
  readonly placed: PlacedRow;
}

export function Lanes({ layout, placed }: RowProps): JSX.Element {
  const { nodes, values } = layout.picture;
  const { y, row } = placed;
  const [upper, lower] = laneHalves(layout, placed);
  const half = (lanes: readonly Lane[], side: 0 | 1): JSX.Element[] =>
    nodes.map((node, i) => {
      const end = laneEnds(layout, placed, node)[side];
      return (
        <LaneLine
          key={node}
          symbol={laneSymbol(lanes[i] ?? {})}
          x={layout.xOf(node)}
          y={Math.min(y, end)}
          height={Math.abs(end - y)}
          color={values.indexOf(lanes[i]?.value ?? '')}
        />
      );
    });
  return (
    <g>
      {half(upper, 0)}
      {half(lower, 1)}
      {hasFaultLine(row) && <FaultLine x={layout.lanesStart + 12} y={y} end={layout.lanesEnd - 12} />}
    </g>
  );
}

/** A message with one value has its color. */
export function Arrows({ layout, placed }: RowProps): JSX.Element {
  const { text } = placed.row;
  const [value, other] = coloredPieces(text, layout.picture.values).filter(({ color }) => color >= 0);
  const { arrivals, losses } = drawnArrows(placed.row);
  return (
    <g class={value && !other ? colorClass(value.color) : undefined}>
      {losses.map((arrow, i) => (
        <Loss key={i} {...{ layout, placed, arrow }} />
      ))}
      {arrivals.map((arrow, i) => (
        <Arrival key={i} {...{ layout, placed, arrow }} />
      ))}
    </g>
  );
}

type ArrowProps = RowProps & { readonly arrow: Arrow };

function Arrival({ layout, placed, arrow }: ArrowProps): JSX.Element {
  const { from, to } = arrow;
  const { xOf, badgeWidth, pitch } = layout;
  const { y } = placed;
  const origin = originOf(layout, placed, arrow);
  const side = Math.sign(xOf(to) - xOf(from));
  const start = xOf(from) + (hasBadge(layout, origin, from) ? (side * badgeWidth) / 2 : 0);
  const end = xOf(to) - side * (hasBadge(layout, placed, to) ? badgeWidth / 2 + 1 : MARK + 1);
  // A slant that would cross a badge keeps to the gap beside its sender, where there are none.
  const isBent = origin !== placed && crossesBadge(layout, [origin, start], [placed, end]);
  const [near, far] = [badgeWidth / 2 + 4, pitch - badgeWidth / 2 - 16].map((dx) => xOf(from) + side * dx);
  const angle = (Math.atan2(isBent ? 0 : y - origin.y, end - start) * 180) / Math.PI;
  return (
    <g class="arrow">
      <Shaft
        path={`M${start} ${origin.y}${isBent ? `L${near} ${origin.top + origin.height}L${far} ${y - 8}l${4 * side} 8` : ''}L${end} ${y}`}
      />
      <ArrowHead x={end} y={y} angle={angle} />
      <Ring x={xOf(from)} y={origin.y} />
    </g>
  );
}

type End = readonly [row: PlacedRow, x: number];

function crossesBadge(layout: Layout, [top, start]: End, [bottom, end]: End): boolean {
  const xAt = (y: number): number =>
    start + (end - start) * Math.min(1, Math.max(0, (y - top.y) / (bottom.y - top.y)));
  return layout.rows.slice(top.index, bottom.index + 1).some((placed) => {
    const xs = [xAt(placed.top), xAt(placed.top + placed.height)];
    return layout.picture.nodes.some(
      (node) =>
        hasBadge(layout, placed, node) &&
        Math.min(...xs) < layout.xOf(node) + layout.badgeWidth / 2 &&
        Math.max(...xs) > layout.xOf(node) - layout.badgeWidth / 2,
    );
  });
}

/** It ends before its lane. */
function Loss({ layout: { xOf }, placed: { y, row }, arrow: { from, to } }: ArrowProps): JSX.Element {
  const end = xOf(to) - 16 * (Math.sign(xOf(to) - xOf(from)) || -1);
  // On an arrow that passes by, the cross would seem to be about that one.
  const isPassed = row.arrows.some((one) => !one.isLost && (xOf(one.from) - end) * (xOf(one.to) - end) < 0);
  return (
    <g class="loss">
      {drawnArrows(row).hasLossLines && (
        <>
          <Shaft path={`M${xOf(from)} ${y}H${end}`} />
          <Ring x={xOf(from)} y={y} />
        </>
      )}
      <LossCross x={end} y={isPassed ? y + 8 : y} />
    </g>
  );
}

export function Marks({
  layout,
  placed,
  selected,
}: RowProps & { readonly selected: number | undefined }): JSX.Element {
  const { picture, badgeWidth } = layout;
  const { y, row, lanes } = placed;
  const marks = picture.nodes.map((node, i) => {
    const symbol = markOf(layout, placed, node);
    const isCurrent = row.steps.some((one) => one.node === node && one.step === selected);
    const place = { x: layout.xOf(node), y, isCurrent };
    if (!isBox(symbol)) return symbol && <Mark key={node} symbol={symbol} {...place} />;
    const { value = '', badge = [] } = lanes[i] ?? {};
    const color = picture.values.indexOf(value);
    return <Box key={node} {...{ symbol, color, ...place }} lines={badge} width={badgeWidth} />;
  });
  return <g>{marks}</g>;
}

function hasBadge({ picture }: Layout, { lanes }: PlacedRow, node: number): boolean {
  return lanes[picture.nodes.indexOf(node)]?.badge !== undefined;
}
