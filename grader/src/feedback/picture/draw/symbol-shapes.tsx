/** The shape of each symbol, for both the picture and its legend. */
import type { JSX } from 'preact';
import type { Row } from '../row.ts';
import { BADGE_LINE } from './layout.ts';
import { colorClass } from './style.ts';
import type { BoxSymbol, LaneSymbol, MarkSymbol } from './symbols.ts';

/** The radius of a step's mark. */
export const MARK = 6;

interface Point {
  readonly x: number;
  readonly y: number;
}

export function Ring({ x, y }: Point): JSX.Element {
  return <circle class="ring" cx={x} cy={y} r={4.5} />;
}

export function Shaft({ path }: { readonly path: string }): JSX.Element {
  return <path class="shaft" d={path} />;
}

export function ArrowHead({ x, y, angle }: Point & { readonly angle: number }): JSX.Element {
  return <path d="M1 0l-10 -4.5v9z" transform={`translate(${x} ${y}) rotate(${Math.round(angle)})`} />;
}

export function LossCross({ x, y }: Point): JSX.Element {
  return <path d={cross(x, y, 4)} />;
}

export function FaultLine({ x, y, end }: Point & { readonly end: number }): JSX.Element {
  return <path class="fault" d={`M${x} ${y}H${end}`} />;
}

interface LaneProps extends Point {
  readonly symbol: LaneSymbol | undefined;
  readonly height: number;
  readonly color: number;
}

export function LaneLine({ symbol, x, y, height, color }: LaneProps): JSX.Element {
  const state = symbol && { dottedLane: 'down', thickLane: `holds ${colorClass(color)}` }[symbol];
  return <path class={`lane ${state ?? ''}`} d={`M${x} ${y}v${height}`} />;
}

interface MarkProps extends Point {
  readonly symbol: MarkSymbol;
  readonly isCurrent?: boolean;
}

const MARK_KINDS: Record<MarkSymbol, Row['kind']> = {
  dot: 'message',
  dotInRing: 'message',
  diamond: 'timer',
  square: 'local',
  crash: 'crash',
};

export function Mark({ symbol, x, y, isCurrent }: MarkProps): JSX.Element {
  const hasRing = symbol === 'dotInRing';
  return (
    <g>
      <path
        class={`mark mark-${MARK_KINDS[symbol]}${hasRing ? ' ring' : ''}${isCurrent ? ' current' : ''}`}
        d={markPath(symbol, x, y)}
      />
      {hasRing && <circle cx={x} cy={y} r={3} />}
    </g>
  );
}

interface BoxProps extends Point {
  readonly symbol: BoxSymbol;
  readonly lines: readonly string[];
  readonly width: number;
  readonly color: number;
  readonly isCurrent?: boolean;
}

export function Box({ symbol, x, y, lines, width, color, isCurrent }: BoxProps): JSX.Element {
  const height = Math.max(22, lines.length * BADGE_LINE + 6);
  return (
    <g
      class={`badge ${colorClass(color)}${symbol === 'filledBox' ? ' final' : ''}${isCurrent ? ' current' : ''}`}
    >
      <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={6} />
      {lines.map((line, k) => (
        <text key={k} x={x} y={y + 4 + (k - (lines.length - 1) / 2) * BADGE_LINE}>
          {line}
        </text>
      ))}
    </g>
  );
}

function markPath(symbol: MarkSymbol, x: number, y: number): string {
  if (symbol === 'crash') return cross(x, y, 7);
  if (symbol === 'diamond') return `M${x} ${y - 8}l8 8l-8 8l-8 -8z`;
  if (symbol === 'square') return `M${x - MARK} ${y - MARK}h12v12h-12z`;
  return `M${x - MARK} ${y}a6 6 0 0 0 12 0a6 6 0 0 0 -12 0`;
}

function cross(x: number, y: number, radius: number): string {
  const size = 2 * radius;
  return `M${x - radius} ${y - radius}l${size} ${size}m0 ${-size}l${-size} ${size}`;
}
