import type { JSX } from 'preact';
import { plainText } from '../../../plain-text.ts';
import { type Arrow, type Label, loopPath } from './arrows.ts';
import { type BandShape, type EventShape, HEADER, type Layout } from './layout.ts';
import type { Life } from './lives.ts';

interface DiagramProps {
  readonly layout: Layout;
  /** The visible range in px; everything if omitted. */
  readonly sight?: { readonly from: number; readonly to: number } | undefined;
  readonly selected?: number | undefined;
  /** Steps that are related to the selected one. Others are dimmed. */
  readonly related?: ReadonlySet<number> | undefined;
  /** Write each step's number beside it. */
  readonly isNumbered?: boolean;
  readonly onSelect?: ((step: number) => void) | undefined;
  /** Omit the node names, for pages that keep them visible in a header of their own. */
  readonly bare?: boolean;
  /** The accessible name. */
  readonly name: string;
}

/** The number of message colors. Further types reuse them. */
export const COLORS = 7;
const RADIUS = 7;

/** A space-time diagram (Lamport 1978): one column per node, time running down, messages as arrows. */
export function Diagram(props: DiagramProps): JSX.Element {
  const { layout, sight, bare, selected, related, onSelect } = props;
  const { width, height } = layout;
  const visible = <T,>(all: readonly T[], spans: Layout['eventsIn']): readonly T[] =>
    sight === undefined ? all : spans.between(sight.from, sight.to).flatMap((i) => all[i] ?? []);
  const inSight = ({ y1, y2 }: { readonly y1: number; readonly y2: number }) =>
    sight === undefined || (y2 >= sight.from && y1 <= sight.to);
  const isDim = (step: number | undefined) =>
    related !== undefined && step !== undefined && step !== selected && !related.has(step);
  const events = visible(layout.events, layout.eventsIn);
  const chosen = selected === undefined ? undefined : layout.byStep.get(selected);
  return (
    <svg
      xmlns="http://www.w3.org/2000/svg"
      class="diagram"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={plainText(props.name)}
    >
      <defs>
        <pattern
          id="stripes"
          width="7"
          height="7"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <line x1="0" x2="0" y1="0" y2="7" />
        </pattern>
      </defs>
      {layout.bands.filter(inSight).map((band) => (
        <BandPart key={`b${band.label}${band.y1}`} band={band} width={width} />
      ))}
      {events.map(({ step, y, isWrong }) =>
        isWrong ? (
          <rect key={`w${step}`} class="wrong-row" x={4} y={y - 19} width={width} height={38} rx={8} />
        ) : null,
      )}
      {chosen === undefined || !inSight({ y1: chosen.y, y2: chosen.y }) ? null : (
        <rect
          class={chosen.isWrong ? 'selected-row on-wrong' : 'selected-row'}
          x={5}
          y={chosen.y - 18}
          width={width - 10}
          height={36}
          rx={8}
        />
      )}
      {layout.ticks
        .filter(({ y }) => inSight({ y1: y, y2: y }))
        .map(({ y, text, skipped }) => (
          <g key={`t${y}`} class="tick">
            {skipped === undefined ? null : (
              <text x={54} y={y - 16} text-anchor="end">
                {`⋮ ${skipped} ms`}
              </text>
            )}
            <text x={54} y={y + 4} text-anchor="end">
              {text}
            </text>
          </g>
        ))}
      {layout.lanes.map(({ x }) => (
        <line key={`c${x}`} class="lane" x1={x} x2={x} y1={HEADER} y2={height} />
      ))}
      {layout.lives.filter(inSight).map((life) => (
        <LifePart key={`l${life.node}.${life.y1}`} life={life} />
      ))}
      {visible(layout.arrows, layout.arrowsIn).map((arrow) => (
        <ArrowPart
          key={`a${arrow.sent}.${arrow.arrived}.${arrow.to}.${arrow.text}`}
          arrow={arrow}
          isDim={isDim(arrow.arrived ?? arrow.sent) || isDim(arrow.sent)}
        />
      ))}
      {events.map((event) => (
        <EventPart
          key={event.step}
          event={event}
          width={width}
          isSelected={event.step === selected}
          isDim={event.node !== undefined && isDim(event.step)}
          onSelect={onSelect}
        />
      ))}
      {props.isNumbered &&
        events.map(({ step, x, y }) => (
          <text key={`n${step}`} class="number" x={x - 9} y={y + 18} text-anchor="end">
            {step}
          </text>
        ))}
      {bare === true ? null : (
        <g class="header">
          {layout.lanes.map(({ name, x }) => (
            <text key={name} class="client" x={x} y={22} text-anchor="middle">
              {name}
            </text>
          ))}
          {layout.columns.map(({ node, name, x }) => (
            <text key={node} x={x} y={22} text-anchor="middle">
              {name}
            </text>
          ))}
        </g>
      )}
    </svg>
  );
}

/** A network fault. The sides of a partition differ in color and pattern, with a wall between them. */
function BandPart({ band, width }: { readonly band: BandShape; readonly width: number }): JSX.Element {
  const { y1, y2, label, parts } = band;
  const height = Math.max(2, y2 - y1);
  return (
    <g class="band">
      <title>{label}</title>
      {parts.map(({ x, width: wide, group }, i) => (
        <g key={x}>
          <rect class={`side${group % 3}`} x={x} y={y1} width={wide} height={height} />
          {group % 2 === 1 ? <rect class="striped" x={x} y={y1} width={wide} height={height} /> : null}
          {i > 0 && parts[i - 1]?.group !== group ? (
            <line class="wall" x1={x} x2={x} y1={y1} y2={y2} />
          ) : null}
        </g>
      ))}
      <line x1={64} x2={width} y1={y1} y2={y1} />
      <line x1={64} x2={width} y1={y2} y2={y2} />
    </g>
  );
}

function LifePart({ life: { x, y1, y2, state } }: { readonly life: Life }): JSX.Element {
  return (
    <g class={`life ${state}`}>
      {state === 'up' ? null : <rect x={x - 6} y={y1} width={12} height={Math.max(0, y2 - y1)} rx={3} />}
      <line x1={x} x2={x} y1={y1} y2={y2} />
    </g>
  );
}

function ArrowPart({ arrow, isDim }: { readonly arrow: Arrow; readonly isDim: boolean }): JSX.Element {
  const { x1, y1, x2, y2, fate, label } = arrow;
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [ux, uy] = [(x2 - x1) / length, (y2 - y1) / length];
  const gap = arrow.arrived === undefined ? 0 : RADIUS + 3;
  const [ex, ey] = arrow.isLoop ? [x2 + 9, y2 - 4] : [x2 - ux * gap, y2 - uy * gap];
  const color = arrow.color === 'client' ? 'client' : `c${arrow.color % COLORS}`;
  const start = arrow.sent === undefined ? 0 : RADIUS;
  const hasArrived = fate === 'delivered' || fate === 'open';
  return (
    <g
      class={`arrow ${color} ${fate}${fate === 'open' && label === undefined ? ' faint' : ''}${isDim ? ' dim' : ''}`}
    >
      <path
        d={
          arrow.isLoop
            ? loopPath(arrow)
            : `M${round(x1 + ux * start)} ${round(y1 + uy * start)}L${round(ex)} ${round(ey)}`
        }
      />
      {hasArrived ? (
        <path class="head" d={arrow.isLoop ? head(ex, ey, -0.92, 0.38) : head(ex, ey, ux, uy)} />
      ) : (
        <path class="end" d={endOf(fate, round(ex), round(ey))} />
      )}
      {label === undefined ? null : <LabelPart label={label} />}
    </g>
  );
}

/** Lost messages end with a cross, and messages on a cut link with a wall. */
function endOf(fate: Arrow['fate'], x: number, y: number): string {
  return fate === 'cut'
    ? `M${x - 3} ${y - 7}v14M${x + 3} ${y - 7}v14`
    : `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`;
}

/** The font size is the same for all labels. Browsers with wider fonts squeeze the text into its place. */
function LabelPart({ label: { text, x1, y1, x2, y2 } }: { readonly label: Label }): JSX.Element {
  const angle = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
  const middle = `translate(${round((x1 + x2) / 2)} ${round((y1 + y2) / 2)})`;
  return (
    <text
      transform={Math.abs(angle) < 0.1 ? middle : `${middle} rotate(${round(angle)})`}
      y={4}
      text-anchor="middle"
    >
      {text}
    </text>
  );
}

function head(x: number, y: number, ux: number, uy: number): string {
  const [size, half] = [9, 4.5];
  const points = [
    [x + ux * 2, y + uy * 2],
    [x - ux * size - uy * half, y - uy * size + ux * half],
    [x - ux * size + uy * half, y - uy * size - ux * half],
  ].map(([px = 0, py = 0]) => `${round(px)} ${round(py)}`);
  return `M${points.join('L')}Z`;
}

function round(length: number): number {
  return Math.round(length * 10) / 10;
}

interface EventProps {
  readonly event: EventShape;
  readonly width: number;
  readonly isSelected: boolean;
  readonly isDim: boolean;
  readonly onSelect: ((step: number) => void) | undefined;
}

function EventPart({ event, width, isSelected, isDim, onSelect }: EventProps): JSX.Element {
  const { step, x, y, mark, label, isWrong } = event;
  const names = `event ${mark}${isSelected ? ' selected' : ''}${isWrong ? ' wrong' : ''}${isDim && !isWrong ? ' dim' : ''}`;
  const hit = onSelect === undefined ? {} : { onClick: () => onSelect(step) };
  const isNetwork = mark === 'network';
  const left = Math.min(x - 18, label?.x1 ?? x);
  const right = Math.max(x + 18, label?.x2 ?? x);
  return (
    <g class={names} data-step={step} {...hit}>
      <rect class="hit" x={left} y={y - 18} width={right - left} height={36} />
      {isNetwork ? (
        <line x1={x} x2={width} y1={y} y2={y} />
      ) : (
        <path class="mark" d={markPath(mark, x, y, isWrong ? RADIUS + 3 : RADIUS)} />
      )}
      {label === undefined ? null : <LabelPart label={label} />}
    </g>
  );
}

/** Events differ in shape, not only in color. */
function markPath(mark: EventShape['mark'], x: number, y: number, r: number): string {
  switch (mark) {
    case 'start':
    case 'resume':
      return `M${x - r} ${y - r}H${x + r}L${x} ${y + r}Z`;
    case 'timer':
      return `M${x} ${y - r - 1}L${x + r + 1} ${y}L${x} ${y + r + 1}L${x - r - 1} ${y}Z`;
    case 'request':
    case 'scenario':
      return `M${x - r} ${y - r}h${2 * r}v${2 * r}h${-2 * r}Z`;
    case 'crash':
    case 'lose':
      return `M${x - r} ${y - r}L${x + r} ${y + r}M${x + r} ${y - r}L${x - r} ${y + r}`;
    case 'pause':
      return `M${x - 4} ${y - r}v${2 * r}M${x + 4} ${y - r}v${2 * r}`;
    default:
      return `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
  }
}
