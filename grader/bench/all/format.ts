import { table } from '../../src/terminal-text.ts';
import { type Cost, median } from '../measure.ts';
import { ACCEPTED_SECONDS, type Measured, type Row } from './row.ts';

/** For each size, the runs of a checkout. There are none if it lacks the feature. */
type Runs = readonly (readonly Measured[])[];

export interface Line {
  readonly row: Omit<Row, 'measure'>;
  readonly sizes: readonly number[];
  readonly own: Runs;
  readonly other: Runs | undefined;
}

const COSTS: readonly (keyof Cost)[] = ['wallSeconds', 'cpuSeconds', 'peakMegabytes'];
const HEADER = [
  '',
  'sizes',
  ...['too slow', 'wait', 'cpu', 'MB', '10× wait', 'cpu', 'MB', 'growth'].map(aligned),
];
const { click, command, batch } = ACCEPTED_SECONDS;
const LEGEND = `Times are in seconds. Too slow: the longer wait, divided by ${click} for a click, ${command} for a command, or ${batch} for a batch.
cpu: of all processes. MB: the peak of the largest one. Growth: the second cpu, divided by the first.`;

/** The worst row is first. */
export function formatTable(lines: readonly Line[]): string {
  const sorted = lines.toSorted((a, b) => slowness(b.row, b.own) - slowness(a.row, a.own));
  return `${formatLines(sorted)}\n\n${LEGEND}`;
}

export function formatLines(lines: readonly Line[]): string {
  return table([HEADER, ...lines.flatMap(cellsOf)]);
}

function cellsOf({ row, sizes, own, other }: Line): string[][] {
  const cells = (runs: Runs): string[] => [
    ...figuresOf(row, runs).map(formatFigure),
    runs.flatMap(([first]) => first?.note ?? []).join('; '),
  ];
  const first = [row.name, row.grows ? `${sizes.join(', ')} ${row.grows}` : '', ...cells(own)];
  if (other === undefined) return [first];
  const others = figuresOf(row, other);
  const ratios = figuresOf(row, own).map((figure, i) => figure && figure / (others[i] ?? Number.NaN));
  return [first, ['  the other checkout', '', ...cells(other)], ['  ratio', '', ...ratios.map(formatFigure)]];
}

/** Undefined for the columns of a second size, if the row has none. */
function figuresOf(row: Line['row'], runs: Runs): (number | undefined)[] {
  const [usual, large] = [0, 1].map((i) =>
    COSTS.map((key) => runs[i] && median(runs[i].map((one) => one[key]))),
  );
  const growth = large?.[1] && large[1] / (usual?.[1] ?? Number.NaN);
  return [slowness(row, runs), ...(usual ?? []), ...(large ?? []), growth];
}

function slowness({ kind }: Line['row'], runs: Runs): number {
  return Math.max(...runs.map((ones) => median(ones.map((one) => one.wallSeconds)))) / ACCEPTED_SECONDS[kind];
}

function formatFigure(figure: number | undefined): string {
  if (figure === undefined) return '';
  return aligned(Number.isFinite(figure) ? figure.toFixed(figure < 10 ? 2 : 0) : '–');
}

function aligned(text: string): string {
  return text.padStart(8);
}
