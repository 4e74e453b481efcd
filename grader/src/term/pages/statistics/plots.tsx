import { scaleBand, scaleLinear } from 'd3-scale';
import { Table } from '../../../feedback/viewer/page/data-table.tsx';
import type { Bin } from './statistics.ts';

const WIDTH = 420;

/** Rounds coordinates, so that the output is the same on every machine. */
const at = (value: number): string => String(Math.round(value * 10) / 10);

/** A histogram with a table of its data. `limit` draws a line before a bin, such as the minimum to pass. */
export function Histogram({
  caption,
  unit,
  what,
  bins,
  limit,
}: {
  readonly caption: string;
  /** What the bins measure. */
  readonly unit: string;
  /** The unit of the counts, such as "students". */
  readonly what: string;
  readonly bins: readonly Bin[];
  readonly limit?: { readonly before: number; readonly label: string };
}) {
  const height = 190;
  const x = scaleBand<number>()
    .domain(bins.map((_, index) => index))
    .range([30, WIDTH - 6])
    .paddingInner(0.15);
  const most = Math.max(1, ...bins.map(({ count }) => count));
  const y = scaleLinear()
    .domain([0, most])
    .nice(4)
    .range([height - 38, 14]);
  const ticks = y.ticks(4).filter(Number.isInteger);
  const left = (index: number) => x(index) ?? 0;
  const edge = limit === undefined ? undefined : left(limit.before) - (x.step() - x.bandwidth()) / 2;
  return (
    <figure>
      <figcaption>{caption}</figcaption>
      <svg viewBox={`0 0 ${WIDTH} ${height}`} role="img" aria-label={`${caption}: see the table below`}>
        {ticks.map((tick) => (
          <>
            <line class="axis" x1="30" x2={WIDTH - 6} y1={at(y(tick))} y2={at(y(tick))} />
            <text x="25" y={at(y(tick) + 4)} text-anchor="end">
              {tick}
            </text>
          </>
        ))}
        {bins.map(({ label, count }, index) => (
          <>
            <rect
              class="bar"
              x={at(left(index))}
              width={at(x.bandwidth())}
              y={at(y(count))}
              height={at(y(0) - y(count))}
            />
            {count === 0 ? null : (
              <text
                class="value"
                x={at(left(index) + x.bandwidth() / 2)}
                y={at(y(count) - 3)}
                text-anchor="middle"
              >
                {count}
              </text>
            )}
            <text x={at(left(index) + x.bandwidth() / 2)} y={height - 23} text-anchor="middle">
              {label}
            </text>
          </>
        ))}
        {edge === undefined ? null : (
          <line class="limit" x1={at(edge)} x2={at(edge)} y1="10" y2={height - 36}>
            <title>{limit?.label}</title>
          </line>
        )}
        <text x={WIDTH / 2 + 12} y={height - 6} text-anchor="middle">
          {unit}
          {limit === undefined ? '' : `; dashed: ${limit.label}`}
        </text>
      </svg>
      <details>
        <summary>Data</summary>
        <Table
          rows={bins}
          columns={[
            { title: unit, isHeading: true, cell: ({ label }) => label },
            { title: what, numeric: true, cell: ({ count }) => count },
          ]}
        />
      </details>
    </figure>
  );
}
