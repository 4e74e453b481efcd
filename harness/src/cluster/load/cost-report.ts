import * as z from 'zod';

/** The measurements of one workload. */
export const WorkloadCosts = z.object({
  name: z.string(),
  /** The average for one request, by the name of each count. */
  counts: z.record(z.string(), z.number()),
  /** Answers per second. */
  throughput: z.number(),
  /** The time from a request to its answer, in ms. */
  median: z.number(),
});
export type WorkloadCosts = z.infer<typeof WorkloadCosts>;

/** What a request costs in each of a lab's workloads. */
export const CostReport = z.object({
  /** The lab's word for a request, such as `transfer`. */
  unit: z.string(),
  nodes: z.int(),
  /** What was counted, in the order of the table's columns. */
  counts: z.array(z.object({ name: z.string(), meaning: z.string() })),
  workloads: z.array(WorkloadCosts),
});
export type CostReport = z.infer<typeof CostReport>;

const MIN_COLUMN_WIDTH = 5;
/** The width of `1234.5 ms`. */
const MEDIAN_WIDTH = 9;

/** The text of a report. A row is printed as soon as it is measured, so the widths depend only on names. */
export class CostTable {
  readonly #counts: CostReport['counts'];
  readonly #titles: readonly string[];
  readonly #nameWidth: number;

  constructor(counts: CostReport['counts'], workloadNames: readonly string[]) {
    this.#counts = counts;
    this.#titles = [...counts.map(({ name }) => name), 'answers/s', 'median'.padStart(MEDIAN_WIDTH)];
    this.#nameWidth = Math.max(...['workload', ...workloadNames].map((name) => name.length));
  }

  formatHeading(): string {
    return this.#formatLine('workload', this.#titles);
  }

  formatRow({ name, counts, throughput, median }: WorkloadCosts): string {
    const averages = this.#counts.map((count) => (counts[count.name] ?? 0).toFixed(1));
    return this.#formatLine(name, [...averages, throughput.toFixed(1), `${median.toFixed(1)} ms`]);
  }

  formatLegend(): string {
    const width = Math.max(...this.#counts.map(({ name }) => name.length));
    return this.#counts.map(({ name, meaning }) => `${name.padEnd(width)}  ${meaning}`).join('\n');
  }

  #formatLine(name: string, cells: readonly string[]): string {
    const widths = this.#titles.map((title) => Math.max(MIN_COLUMN_WIDTH, title.length));
    return [name.padEnd(this.#nameWidth), ...cells.map((cell, i) => cell.padStart(widths[i] ?? 0))].join(
      '  ',
    );
  }
}
