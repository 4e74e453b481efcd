/** What a user waits for, and what it costs the machine. */
import { readdirSync, readFileSync } from 'node:fs';

export interface Cost {
  readonly wallSeconds: number;
  /** Of all processes that this one has started, and of theirs. NaN except on Linux. */
  readonly cpuSeconds: number;
  /** Of the largest of these processes. NaN except on Linux. */
  readonly peakMegabytes: number;
}

const SAMPLE_MS = 100;
const TICKS_PER_SECOND = 100;

/** The cost of `work`, which uses other processes. They may be running already, as a server or a browser is. */
export async function measure(work: () => Promise<unknown>): Promise<Cost> {
  const usage = process.platform === 'linux' ? new Usage() : undefined;
  const timer = setInterval(() => usage?.sample(), SAMPLE_MS);
  const begun = performance.now();
  await work().finally(() => clearInterval(timer));
  const wallSeconds = (performance.now() - begun) / 1000;
  return { wallSeconds, cpuSeconds: Number.NaN, peakMegabytes: Number.NaN, ...usage?.sinceStart() };
}

export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

class Usage {
  /** The ticks of each process when it was last seen. */
  readonly #ticks = new Map<string, number>();
  #peakKilobytes = 0;
  readonly #start = this.sample();

  /** Two sums of ticks. `waited` lacks processes that ended without a parent waiting, as in a jail. `seen` lacks their last moments. */
  sample(): { readonly waited: number; readonly seen: number } {
    const all = readdirSync('/proc').flatMap((name) => (/^\d/.test(name) && statOf(name)) || []);
    const below = (id: string): Stat[] =>
      all.filter(({ parent }) => parent === id).flatMap((child) => [child, ...below(child.id)]);
    const self = String(process.pid);
    let waited = statOf(self)?.childTicks ?? 0;
    for (const { id, parent, name, ticks, childTicks } of below(self)) {
      // It has built the benchmark, and stays.
      if (parent === self && name === 'esbuild') continue;
      waited += ticks + childTicks;
      this.#ticks.set(id, ticks);
      const peak = /VmHWM:\s*(\d+)/.exec(readProcess(id, 'status') ?? '')?.[1];
      this.#peakKilobytes = Math.max(this.#peakKilobytes, Number(peak ?? 0));
    }
    return { waited, seen: [...this.#ticks.values()].reduce((sum, ticks) => sum + ticks, 0) };
  }

  sinceStart(): Omit<Cost, 'wallSeconds'> {
    const { waited, seen } = this.sample();
    return {
      cpuSeconds: Math.max(waited - this.#start.waited, seen - this.#start.seen) / TICKS_PER_SECOND,
      // A very short process ends before the first sample.
      peakMegabytes: this.#peakKilobytes / 1024 || Number.NaN,
    };
  }
}

interface Stat {
  readonly id: string;
  readonly name: string | undefined;
  readonly parent: string | undefined;
  readonly ticks: number;
  /** Of the children that it has waited for. */
  readonly childTicks: number;
}

/** See proc_pid_stat(5). */
function statOf(id: string): Stat | undefined {
  const [, name, rest] = /\((.*)\) (.*)/s.exec(readProcess(id, 'stat') ?? '') ?? [];
  const fields = rest?.split(' ');
  if (fields === undefined) return undefined;
  const sumAt = (index: number): number => Number(fields[index]) + Number(fields[index + 1]);
  return { id, name, parent: fields[1], ticks: sumAt(11), childTicks: sumAt(13) };
}

/** Undefined if the process has ended meanwhile. */
function readProcess(id: string, file: string): string | undefined {
  try {
    return readFileSync(`/proc/${id}/${file}`, 'utf8');
  } catch {
    return undefined;
  }
}
