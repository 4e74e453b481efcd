import { scaleBand, scaleLinear } from 'd3-scale';
import type { Measurement } from 'harness/runtime';
import { DataTable } from '../page/data-table.tsx';
import { renderFile } from '../page/document.tsx';
import { SCRIPT } from '../page/script.ts';
import { STYLE } from '../page/style.ts';

const WIDTH = 420;
const HEIGHT = 220;
const MARGIN = { top: 14, right: 10, bottom: 40, left: 46 };

/** The page with the measurements of `--cluster --load`. */
export function renderLoadPage(title: string, measurements: readonly Measurement[]): string {
  const calm = measurements.filter(({ fault }) => !fault);
  const faulty = measurements.filter(({ fault }) => fault);
  return renderFile(
    title,
    <main>
      <h1>{title}</h1>
      <p>
        Each client sends one request at a time, on this machine. With a fault, the leader is killed halfway.
      </p>
      <div class="plots">
        <Bars caption="Throughput" unit="answers per second" data={calm} value={(one) => one.throughput} />
        <Bars caption="Median latency" unit="ms" data={calm} value={(one) => one.median} />
        <Bars caption="Latency, 99th percentile" unit="ms" data={calm} value={(one) => one.p99} />
        <Bars
          caption="Longest pause when the leader is killed"
          unit="ms"
          data={faulty}
          value={(one) => one.longestPause}
        />
      </div>
      <h2>All measurements</h2>
      <DataTable
        id="measurements"
        label="All measurements"
        rows={measurements}
        columns={[
          { title: 'Replicas', numeric: true, cell: (one) => one.replicas },
          { title: 'Clients', numeric: true, cell: (one) => one.clients },
          { title: 'Leader killed', cell: (one) => (one.fault ? 'yes' : 'no') },
          { title: 'Answers/s', numeric: true, cell: (one) => one.throughput },
          { title: 'Median (ms)', numeric: true, cell: (one) => one.median },
          { title: '90 % (ms)', numeric: true, cell: (one) => one.p90 },
          { title: '99 % (ms)', numeric: true, cell: (one) => one.p99 },
          { title: 'Longest pause (ms)', numeric: true, cell: (one) => Math.round(one.longestPause) },
        ]}
      />
    </main>,
    { style: STYLE, script: SCRIPT },
  );
}

/** A group of bars for each number of clients, with one bar for each number of replicas. */
function Bars({
  caption,
  unit,
  data,
  value,
}: {
  readonly caption: string;
  readonly unit: string;
  readonly data: readonly Measurement[];
  readonly value: (one: Measurement) => number;
}) {
  const replicas = [...new Set(data.map((one) => one.replicas))];
  const groups = scaleBand<number>()
    .domain(new Set(data.map((one) => one.clients)))
    .range([MARGIN.left, WIDTH - MARGIN.right])
    .padding(0.2);
  const bars = scaleBand<number>().domain(replicas).range([0, groups.bandwidth()]).padding(0.1);
  const y = scaleLinear()
    .domain([0, Math.max(1, ...data.map(value))])
    .nice(4)
    .range([HEIGHT - MARGIN.bottom, MARGIN.top]);
  return (
    <figure>
      <figcaption>
        {caption} <small class="soft">({unit})</small>
      </figcaption>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={`${caption}: see the table below`}>
        {y.ticks(4).map((tick) => (
          <>
            <line class="axis" x1={MARGIN.left} x2={WIDTH - MARGIN.right} y1={y(tick)} y2={y(tick)} />
            <text x={MARGIN.left - 5} y={y(tick) + 4} text-anchor="end">
              {tick.toLocaleString('en-US')}
            </text>
          </>
        ))}
        {data.map((one) => {
          const x = (groups(one.clients) ?? 0) + (bars(one.replicas) ?? 0);
          return (
            <rect
              class={one.replicas === replicas[0] ? 'bar' : 'rest'}
              x={x}
              width={bars.bandwidth()}
              y={y(value(one))}
              height={y(0) - y(value(one))}
            >
              <title>{`${one.replicas} replicas, ${one.clients} clients: ${value(one)} ${unit}`}</title>
            </rect>
          );
        })}
        {groups.domain().map((clients) => (
          <text
            x={(groups(clients) ?? 0) + groups.bandwidth() / 2}
            y={HEIGHT - MARGIN.bottom + 15}
            text-anchor="middle"
          >
            {clients} {clients === 1 ? 'client' : 'clients'}
          </text>
        ))}
        {replicas.map((count, i) => (
          <>
            <rect
              class={i === 0 ? 'bar' : 'rest'}
              x={MARGIN.left + 90 * i}
              y={HEIGHT - 14}
              width="10"
              height="10"
            />
            <text x={MARGIN.left + 90 * i + 15} y={HEIGHT - 5}>
              {count} replicas
            </text>
          </>
        ))}
      </svg>
    </figure>
  );
}
