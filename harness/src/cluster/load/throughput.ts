import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import { formatCount } from '../../node/format-count.ts';
import type { NodeId } from '../../node/node.ts';
import type { LoadDefinition } from '../definition.ts';
import type { NodeProcesses } from '../node-processes.ts';
import type { ClusterJob, NodeStep } from '../records.ts';
import { formatThrown } from '../thrown.ts';
import { type Answer, Clients, indicationsOf, latencyOf, roundToTenth } from './clients.ts';
import { FreshCluster, MeasurementError } from './fresh-cluster.ts';

/** The measurements for one number of replicas and clients. */
export const Measurement = z.object({
  replicas: z.int(),
  clients: z.int(),
  /** Whether the leader was killed halfway. */
  fault: z.boolean(),
  /** Answers per second. */
  throughput: z.number(),
  /** Times from a request to its answer, in ms. */
  median: z.number(),
  p90: z.number(),
  p99: z.number(),
  /** The longest time without any answer, in ms. */
  longestPause: z.number(),
});
export type Measurement = z.infer<typeof Measurement>;

const REPLICAS = [3, 5];
const CLIENTS = [1, 4, 16];
const DURATION_MS = 3000;
/** A fault needs time for the election of a new leader. */
const DURATION_WITH_FAULT_MS = 6000;
const RETRY_MS = 500;
/** How long to wait until each client has got an answer. */
const MAX_START_MS = 30_000;

/** Measures all combinations, one after the other, and prints a row for each. Throws `MeasurementError`. */
export async function measureThroughput(
  job: ClusterJob,
  load: LoadDefinition<unknown>,
): Promise<Measurement[]> {
  const measurements: Measurement[] = [];
  console.log('replicas  clients  leader killed  answers/s  median    90 %    99 %  longest pause');
  for (const fault of [false, true]) {
    for (const replicas of REPLICAS) {
      for (const clients of CLIENTS) {
        const one = await measure(job, load, { replicas, clients, fault });
        if (one === undefined)
          throw new MeasurementError(
            `No answers with ${formatCount(replicas, 'replica')} and ${formatCount(clients, 'client')}.`,
          );
        measurements.push(one);
        console.log(formatMeasurement(one));
      }
    }
  }
  return measurements;
}

type LoadCase = Pick<Measurement, 'replicas' | 'clients' | 'fault'>;

/** Measures one setting, or returns `undefined` if there are no answers. */
async function measure(
  job: ClusterJob,
  load: LoadDefinition<unknown>,
  setting: LoadCase,
): Promise<Measurement | undefined> {
  const cluster = new FreshCluster(job, setting.replicas, 'load', {
    onStep: (node, step) => clients.receive(node, step),
    onError: (node, thrown) => console.error(formatThrown(job, node, thrown)),
  });
  const { processes } = cluster;
  const clients: BusyClients = new BusyClients(processes, load);
  try {
    await cluster.start();
    await Promise.race([clients.start(setting.clients), sleep(MAX_START_MS, undefined, { ref: false })]);
    const begin = performance.now();
    if (setting.fault) {
      await sleep(DURATION_WITH_FAULT_MS / 2);
      await processes.kill(clients.leader);
      await sleep(DURATION_WITH_FAULT_MS / 2);
    } else await sleep(DURATION_MS);
    return summarize(setting, clients.stop(), begin, performance.now());
  } finally {
    clients.stop();
    await cluster.stop();
  }
}

/** Clients that follow redirects, and send their next request as soon as they have an answer. */
class BusyClients {
  leader: NodeId;
  readonly #processes: NodeProcesses;
  readonly #load: LoadDefinition<unknown>;
  readonly #clients: Clients;
  readonly #answers: Answer[] = [];

  constructor(processes: NodeProcesses, load: LoadDefinition<unknown>) {
    this.#processes = processes;
    this.#load = load;
    this.leader = processes.ids.at(-1) ?? 0;
    this.#clients = new Clients(processes, load.answered, {
      firstNode: () => this.leader,
      nextNode: (node) => {
        const isNewLeader = this.leader !== node && processes.isUp(this.leader);
        return isNewLeader ? this.leader : (node + 1) % processes.ids.length;
      },
      retryMs: () => RETRY_MS,
      maxRetries: Number.POSITIVE_INFINITY,
    });
  }

  /** Resolves when each client has got an answer. */
  async start(count: number): Promise<void> {
    const clients = Array.from({ length: count }, (_, i) => i + 1);
    await Promise.all(clients.map((client) => new Promise<void>((resolve) => this.#run(client, resolve))));
  }

  stop(): readonly Answer[] {
    this.#clients.stop();
    return this.#answers;
  }

  receive(node: NodeId, step: NodeStep): void {
    for (const indication of indicationsOf(step)) {
      const leader = this.#load.leader(indication);
      if (leader !== undefined && this.#processes.isUp(leader)) this.leader = leader;
      this.#clients.receive(node, indication);
    }
  }

  async #run(client: number, onAnswer: () => void): Promise<void> {
    for (let number = 1; ; number++) {
      const answer = await this.#clients.ask(client, number, this.#load.request(client, number));
      if (answer === undefined) return;
      this.leader = answer.node;
      this.#answers.push(answer);
      onAnswer();
    }
  }
}

function summarize(
  setting: LoadCase,
  answers: readonly Answer[],
  begin: number,
  end: number,
): Measurement | undefined {
  const measured = answers.filter(({ received }) => received >= begin && received <= end);
  if (measured.length === 0) return undefined;
  const times = [begin, ...measured.map(({ received }) => received), end];
  const pauses = times.slice(1).map((time, i) => time - (times[i] ?? 0));
  return {
    ...setting,
    throughput: Math.round((1000 * measured.length) / (end - begin)),
    median: latencyOf(measured, 50),
    p90: latencyOf(measured, 90),
    p99: latencyOf(measured, 99),
    longestPause: roundToTenth(Math.max(...pauses)),
  };
}

function formatMeasurement({ replicas, clients, fault, throughput, ...times }: Measurement): string {
  const { median, p90, p99, longestPause } = times;
  const cells: [string | number, number][] = [
    [replicas, 8],
    [clients, 7],
    [fault ? 'yes' : 'no', 13],
    [throughput, 9],
    [median.toFixed(1), 6],
    [p90.toFixed(1), 6],
    [p99.toFixed(1), 6],
    [`${Math.round(longestPause)} ms`, 13],
  ];
  return cells.map(([cell, width]) => String(cell).padStart(width)).join('  ');
}
