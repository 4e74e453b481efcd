/** What a row has between its texts: lanes, arrows, and the marks of steps. */
import type { JSX } from 'preact';
import { type Arrow, coloredPieces } from '../row.ts';
import { BADGE_LINE, type Layout, type PlacedRow } from './layout.ts';
import { colorClass } from './style.ts';

export interface RowProps {
  readonly layout: Layout;
  readonly placed: PlacedRow;
}

/** The radius of a step's mark. */
const MARK = 6;

/** The upper half of a lane is as the row above left it. */
export function Lanes({ layout, placed }: RowProps): JSX.Element {
  const { nodes, values } = layout.picture;
  const { y, height, index, lanes, row } = placed;
  const half = (all: PlacedRow['lanes'], top: number): JSX.Element[] =>
    nodes.map((node, i) => {
      const { value, isDown } = all[i] ?? {};
      const state = value === undefined ? '' : `holds ${colorClass(values.indexOf(value))}`;
      return (
        <path
          key={node}
          class={`lane ${isDown ? 'down' : state}`}
          d={`M${layout.xOf(node)} ${top}v${height / 2}`}
        />
      );
    });
  return (
    <g>
      {half(
        layout.rows[index - 1]?.lanes ?? (row.lanesBefore ?? lanes).map(({ isDown = false }) => ({ isDown })),
        y - height / 2,
      )}
      {half(lanes, y)}
      {row.kind === 'network' && (
        <path class="fault" d={`M${layout.textEnd + 12} ${y}H${layout.doesStart - 12}`} />
      )}
    </g>
  );
}

/** A message with one value has its color. */
export function Arrows({ layout, placed }: RowProps): JSX.Element {
  const { text, arrows } = placed.row;
  const [value, other] = coloredPieces(text, layout.picture.values).filter(({ color }) => color >= 0);
  const between = arrows.filter(({ from, to }) => from !== to);
  return (
    <g class={value && !other ? colorClass(value.color) : undefined}>
      {(between.length > 0 ? between : arrows).map(
        (arrow, i) => arrow.isLost && <Loss key={i} {...{ layout, placed, arrow }} />,
      )}
      {between.map((arrow, i) => !arrow.isLost && <Arrival key={i} {...{ layout, placed, arrow }} />)}
    </g>
  );
}

type ArrowProps = RowProps & { readonly arrow: Arrow };

function Arrival({ layout, placed, arrow: { from, to, since } }: ArrowProps): JSX.Element {
  const { xOf, badgeWidth, pitch } = layout;
  const { y } = placed;
  const origin = layout.rowOf(since) ?? placed;
  const side = Math.sign(xOf(to) - xOf(from));
  const start = xOf(from) + (hasBadge(layout, origin, from) ? (side * badgeWidth) / 2 : 0);
  const end = xOf(to) - side * (hasBadge(layout, placed, to) ? badgeWidth / 2 + 1 : MARK + 1);
  // A slant that would cross a badge keeps to the gap beside its sender, where there are none.
  const isBent = origin !== placed && crossesBadge(layout, [origin, start], [placed, end]);
  const [near, far] = [badgeWidth / 2 + 4, pitch - badgeWidth / 2 - 16].map((dx) => xOf(from) + side * dx);
  const angle = (Math.atan2(isBent ? 0 : y - origin.y, end - start) * 180) / Math.PI;
  return (
    <g class="arrow">
      <path
        class="shaft"
        d={`M${start} ${origin.y}${isBent ? `L${near} ${origin.y + origin.height / 2}L${far} ${y - 8}l${4 * side} 8` : ''}L${end} ${y}`}
      />
      <path d="M1 0l-10 -4.5v9z" transform={`translate(${end} ${y}) rotate(${Math.round(angle)})`} />
      <circle class="ring" cx={xOf(from)} cy={origin.y} r={4.5} />
    </g>
  );
}

type End = readonly [row: PlacedRow, x: number];

function crossesBadge(layout: Layout, [top, start]: End, [bottom, end]: End): boolean {
  const xAt = (y: number): number =>
    start + (end - start) * Math.min(1, Math.max(0, (y - top.y) / (bottom.y - top.y)));
  return layout.rows.slice(top.index, bottom.index + 1).some((placed) => {
    const xs = [xAt(placed.y - placed.height / 2), xAt(placed.y + placed.height / 2)];
    return layout.picture.nodes.some(
      (node) =>
        hasBadge(layout, placed, node) &&
        Math.min(...xs) < layout.xOf(node) + layout.badgeWidth / 2 &&
        Math.max(...xs) > layout.xOf(node) - layout.badgeWidth / 2,
    );
  });
}

/** It ends before its lane. The lost copy of a late message has no line, because it didn't start in this row. */
function Loss({ layout: { xOf }, placed: { y, row }, arrow: { from, to } }: ArrowProps): JSX.Element {
  const end = xOf(to) - 16 * (Math.sign(xOf(to) - xOf(from)) || -1);
  // On an arrow that passes by, the cross would seem to be about that one.
  const isPassed = row.arrows.some((one) => !one.isLost && (xOf(one.from) - end) * (xOf(one.to) - end) < 0);
  return (
    <g class="loss">
      {row.arrows.every(({ since }) => since === undefined) && (
        <>
          <path class="shaft" d={`M${xOf(from)} ${y}H${end}`} />
          <circle class="ring" cx={xOf(from)} cy={y} r={4.5} />
        </>
      )}
      <path d={cross(end, isPassed ? y + 8 : y, 4)} />
    </g>
  );
}

/** As in the terminal, a dot takes a step and a ring sends. So a message to oneself is a dot in a ring. */
export function Marks({
  layout,
  placed,
  selected,
}: RowProps & { readonly selected: number | undefined }): JSX.Element {
  const { picture, badgeWidth } = layout;
  const { y, row, lanes } = placed;
  const marks = picture.nodes.map((node, i) => {
    const x = layout.xOf(node);
    const { value = '', badge, isFinal } = lanes[i] ?? {};
    const steps = row.steps.filter((one) => one.node === node);
    const state = steps.some(({ step }) => step === selected) ? ' current' : '';
    if (badge === undefined) {
      const acts = steps.length > 0 && !row.arrows.some(({ to, isLost }) => isLost && to === node);
      const isOwn = row.arrows.some(({ from, to }) => from === node && to === node);
      return (
        acts && (
          <g key={node}>
            <path class={`mark mark-${row.kind}${isOwn ? ' ring' : ''}${state}`} d={markPath(placed, x)} />
            {isOwn && <circle cx={x} cy={y} r={3} />}
          </g>
        )
      );
    }
    const height = Math.max(22, badge.length * BADGE_LINE + 6);
    return (
      <g
        key={node}
        class={`badge ${colorClass(picture.values.indexOf(value))}${isFinal ? ' final' : ''}${state}`}
      >
        <rect x={x - badgeWidth / 2} y={y - height / 2} width={badgeWidth} height={height} rx={6} />
        {badge.map((line, k) => (
          <text key={k} x={x} y={y + 4 + (k - (badge.length - 1) / 2) * BADGE_LINE}>
            {line}
          </text>
        ))}
      </g>
    );
  });
  return <g>{marks}</g>;
}

function markPath({ row: { kind }, y }: PlacedRow, x: number): string {
  if (kind === 'crash') return cross(x, y, 7);
  if (kind === 'timer') return `M${x} ${y - 8}l8 8l-8 8l-8 -8z`;
  if (kind === 'message') return `M${x - MARK} ${y}a6 6 0 0 0 12 0a6 6 0 0 0 -12 0`;
  return `M${x - MARK} ${y - MARK}h12v12h-12z`;
}

function cross(x: number, y: number, radius: number): string {
  const size = 2 * radius;
  return `M${x - radius} ${y - radius}l${size} ${size}m0 ${-size}l${-size} ${size}`;
}

function hasBadge({ picture }: Layout, { lanes }: PlacedRow, node: number): boolean {
  return lanes[picture.nodes.indexOf(node)]?.badge !== undefined;
}
