import { scaleLinear } from 'd3-scale';
import type { CostReport } from 'harness/runtime';
import { formatCount } from '../../../plain-text.ts';
import { DataTable } from '../page/data-table.tsx';
import { renderFile } from '../page/document.tsx';
import { SCRIPT } from '../page/script.ts';
import { STYLE } from '../page/style.ts';

const WIDTH = 420;
const ROW_HEIGHT = 26;
const BAR_HEIGHT = 16;
/** The room for a workload's name on the left of its bar, and for its value on the right. */
const MARGIN = { left: 170, right: 50 };

type Row = CostReport['workloads'][number];

/** A column of the table, which also has a plot. */
interface Quantity {
  readonly title: string;
  readonly meaning: string;
  readonly value: (row: Row) => number;
}

const TIMES: readonly Quantity[] = [
  { title: 'answers/s', meaning: 'for all clients together', value: (row) => row.throughput },
  { title: 'median (ms)', meaning: 'from a request to its answer', value: (row) => row.median },
];

/** The page of `--cluster --load` for a lab that counts what a request costs. */
export function renderCostPage(title: string, { unit, nodes, counts, workloads }: CostReport): string {
  const averages: Quantity[] = counts.map(({ name, meaning }) => ({
    title: name,
    meaning,
    value: (row) => row.counts[name] ?? 0,
  }));
  const quantities = [...averages, ...TIMES];
  return renderFile(
    title,
    <main>
      <h1>{title}</h1>
      <p>
        Measured with {formatCount(nodes, 'node')} on this machine. In each round, all clients send one {unit}{' '}
        at the same moment. The counts are averages for one {unit}.
      </p>
      <div class="plots">
        {quantities.map((quantity) => (
          <Bars quantity={quantity} rows={workloads} />
        ))}
      </div>
      <h2>All measurements</h2>
      <DataTable
        id="measurements"
        label="All measurements"
        rows={workloads}
        columns={[
          { title: 'workload', cell: (row) => row.name },
          ...quantities.map(({ title, value }) => ({
            title,
            numeric: true,
            cell: (row: Row) => value(row).toFixed(1),
          })),
        ]}
      />
    </main>,
    { style: STYLE, script: SCRIPT },
  );
}

/** A horizontal bar for each workload. */
function Bars({ quantity, rows }: { readonly quantity: Quantity; readonly rows: readonly Row[] }) {
  const { title, meaning, value } = quantity;
  const length = scaleLinear()
    .domain([0, Math.max(1, ...rows.map(value))])
    .range([0, WIDTH - MARGIN.left - MARGIN.right]);
  return (
    <figure>
      <figcaption>
        {title} <small class="soft">{meaning}</small>
      </figcaption>
      <svg
        viewBox={`0 0 ${WIDTH} ${ROW_HEIGHT * rows.length}`}
        role="img"
        aria-label={`${title}: see the table below`}
      >
        {rows.map((row, i) => (
          <g transform={`translate(${MARGIN.left} ${ROW_HEIGHT * (i + 0.5)})`}>
            <text x="-8" y="4" text-anchor="end">
              {row.name}
            </text>
            <rect class="bar" y={-BAR_HEIGHT / 2} width={length(value(row))} height={BAR_HEIGHT} />
            <text x={length(value(row)) + 5} y="4">
              {value(row).toFixed(1)}
            </text>
          </g>
        ))}
      </svg>
    </figure>
  );
}
