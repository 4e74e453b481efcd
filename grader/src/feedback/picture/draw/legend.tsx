/** Names the symbols that a picture uses. The page must include legend.css and the styles of `PictureView`. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { type Picture, slotName } from '../row.ts';
import type { Layout } from './layout.ts';
import { ArrowHead, Box, FaultLine, LaneLine, LossCross, Mark, Ring, Shaft } from './symbol-shapes.tsx';
import {
  type BoxSymbol,
  type LaneSymbol,
  type MarkSymbol,
  type PictureSymbol,
  symbolsOf,
} from './symbols.ts';

interface Entry {
  readonly text: string;
  /** Its middle is at (0, 0). */
  readonly shape: JSX.Element;
  readonly width: number;
}

const HEIGHT = 24;
/** Icons are a little smaller than in the picture, so that they fit a line of text. */
const SCALE = 0.75;

export function Legend({ layout }: { readonly layout: Layout }): JSX.Element | null {
  const used: ReadonlySet<string> = useMemo(() => symbolsOf(layout), [layout]);
  const entries = Object.entries(entriesOf(layout.picture)).filter(([symbol]) => used.has(symbol));
  if (entries.length === 0) return null;
  return (
    <ul class="legend" aria-label="Legend">
      {entries.map(([symbol, { text, shape, width }]) => (
        <li key={symbol}>
          <svg
            class="picture"
            width={width * SCALE}
            height={HEIGHT * SCALE}
            viewBox={`${-width / 2} ${-HEIGHT / 2} ${width} ${HEIGHT}`}
            aria-hidden="true"
          >
            {shape}
          </svg>
          {text}
        </li>
      ))}
    </ul>
  );
}

/** In the order of the legend. */
function entriesOf({ words, slot }: Picture): Record<PictureSymbol, Entry> {
  const place = slot === undefined ? '' : ` (${slotName(slot, words)})`;
  return {
    ring: { text: 'sends', shape: <Ring x={0} y={0} />, width: 12 },
    arrow: arrow('message', 0),
    dot: mark('receives', 'dot'),
    dotInRing: mark('receives its own message', 'dotInRing'),
    slant: arrow('delayed message', 7),
    loss: {
      text: 'lost message',
      shape: (
        <g class="loss">
          <Shaft path="M-14 0H9" />
          <LossCross x={9} y={0} />
        </g>
      ),
      width: 28,
    },
    diamond: mark('timer fires', 'diamond'),
    square: mark('start, request or other event', 'square'),
    crash: mark('crash', 'crash'),
    dottedLane: lane('node is down', 'dottedLane'),
    fault: { text: 'network changes', shape: <FaultLine x={-12} y={0} end={12} />, width: 24 },
    box: words ? box(`${words.open} v`, 'box', 'v') : box('new output', 'box', '…'),
    filledBox: words ? box(`${words.final} v`, 'filledBox', 'v') : box('final output', 'filledBox', '…'),
    thickLane: lane((words ? 'latest value is v' : 'output is unchanged') + place, 'thickLane'),
    wrongRow: {
      text: 'step that goes wrong',
      shape: <rect class="wrong-row" x={-13} y={-10} width={26} height={20} rx={6} />,
      width: 28,
    },
  };
}

function arrow(text: string, drop: number): Entry {
  const shape = (
    <g class="arrow">
      <Shaft path={`M-12 ${-drop}L12 ${drop}`} />
      <ArrowHead x={12} y={drop} angle={(Math.atan2(drop, 12) * 180) / Math.PI} />
    </g>
  );
  return { text, shape, width: 28 };
}

function mark(text: string, symbol: MarkSymbol): Entry {
  return { text, shape: <Mark symbol={symbol} x={0} y={0} />, width: 20 };
}

function lane(text: string, symbol: LaneSymbol): Entry {
  return { text, shape: <LaneLine symbol={symbol} x={0} y={-9} height={18} color={0} />, width: 8 };
}

function box(text: string, symbol: BoxSymbol, content: string): Entry {
  return {
    text,
    shape: <Box symbol={symbol} x={0} y={0} lines={[content]} width={26} color={0} />,
    width: 28,
  };
}
