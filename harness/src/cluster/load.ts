import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import type { Message, NodeId } from '../node/node.ts';
import { fromJson } from '../sim/traces/trace.ts';
import { deleteFolder } from '../system/locked-files.ts';
import { type ClusterDefinition, type LoadDefinition, loadDefinition } from './definition.ts';
import { NodeProcesses } from './node-processes.ts';
import type { ClusterJob, NodeStep } from './records.ts';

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

/** Measures all combinations, one after the other, and writes them to `job.output`. Returns the exit code. */
export async function measureLoad(job: ClusterJob, author: object): Promise<number> {
  const { load }: ClusterDefinition<unknown> = loadDefinition(job.definition, author);
  if (load === undefined) {
    console.error('This lab has no load to measure.');
    return 2;
  }
  const measurements: Measurement[] = [];
  console.log('replicas  clients  leader killed  answers/s  median    90 %    99 %  longest pause');
  for (const fault of [false, true]) {
    for (const replicas of REPLICAS) {
      for (const clients of CLIENTS) {
        const one = await measure(job, load, { replicas, clients, fault });
        if (one === undefined) {
          console.error(`No answers with ${replicas} replicas and ${clients} clients.`);
          return 1;
        }
        measurements.push(one);
        console.log(formatMeasurement(one));
      }
    }
  }
  mkdirSync(dirname(job.output), { recursive: true });
  writeFileSync(job.output, `${JSON.stringify(measurements, null, 2)}\n`);
  return 0;
}

type LoadCase = Pick<Measurement, 'replicas' | 'clients' | 'fault'>;

/** Measures one setting, or returns `undefined` if there are no answers. */
async function measure(
  job: ClusterJob,
  load: LoadDefinition<unknown>,
  setting: LoadCase,
): Promise<Measurement | undefined> {
  const folder = mkdtempSync(join(job.folder, 'load-'));
  let clients: Clients | undefined;
  const processes = new NodeProcesses({ ...job, folder }, setting.replicas, 'load', {
    onStep: (node, step) => clients?.take(node, step),
    onError: (node, { call, message }) => console.error(`node ${node} is down: ${call} threw ${message}`),
  });
  clients = new Clients(processes, load, setting.clients);
  try {
    await processes.start(processes.ids);
    clients.start();
    await Promise.race([clients.allAnswered, sleep(MAX_START_MS, undefined, { ref: false })]);
    const begin = performance.now();
    if (setting.fault) {
      await sleep(DURATION_WITH_FAULT_MS / 2);
      await processes.kill(clients.leader);
      await sleep(DURATION_WITH_FAULT_MS / 2);
    } else await sleep(DURATION_MS);
    return summarize(setting, clients.stop(), begin, performance.now());
  } finally {
    clients.stop();
    await processes.killAll();
    deleteFolder(folder);
  }
}

/** An answered request, with times in ms. */
interface Answer {
  readonly sent: number;
  readonly received: number;
}

/** Clients that send one request at a time, follow redirects, and retry. */
class Clients {
  /** Resolves when each client has got an answer. */
  readonly allAnswered: Promise<void>;
  leader: NodeId;
  readonly #processes: NodeProcesses;
  readonly #load: LoadDefinition<unknown>;
  /** The pending request of each client. */
  readonly #pending = new Map<number, { number: number; sent: number; retry: NodeJS.Timeout | undefined }>();
  readonly #answers: Answer[] = [];
  readonly #waiting: Set<number>;
  #resolve: () => void = () => {};
  #isStopped = false;

  constructor(processes: NodeProcesses, load: LoadDefinition<unknown>, count: number) {
    this.#processes = processes;
    this.#load = load;
    this.leader = processes.ids.at(-1) ?? 0;
    this.#waiting = new Set(Array.from({ length: count }, (_, client) => client + 1));
    this.allAnswered = new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  start(): void {
    for (const client of this.#waiting) this.#next(client, 1);
  }

  stop(): readonly Answer[] {
    this.#isStopped = true;
    for (const { retry } of this.#pending.values()) clearTimeout(retry);
    return this.#answers;
  }

  take(node: NodeId, { effects }: NodeStep): void {
    if (this.#isStopped) return;
    for (const effect of effects) {
      if (effect.type !== 'emit') continue;
      const indication = fromJson(effect.indication) as Message;
      const leader = this.#load.leader(indication);
      if (leader !== undefined && this.#processes.isUp(leader)) this.leader = leader;
      const answered = this.#load.answered(indication);
      const pending = this.#pending.get(answered?.client ?? -1);
      if (answered === undefined || pending?.number !== answered.number) continue;
      clearTimeout(pending.retry);
      this.leader = node;
      this.#answers.push({ sent: pending.sent, received: performance.now() });
      this.#waiting.delete(answered.client);
      if (this.#waiting.size === 0) this.#resolve();
      this.#next(answered.client, answered.number + 1);
    }
  }

  #next(client: number, number: number): void {
    const pending = { number, sent: performance.now(), retry: undefined };
    this.#pending.set(client, pending);
    this.#send(client, this.leader);
  }

  /** Sends the pending request, and again to the next node if there is no answer. */
  #send(client: number, node: NodeId): void {
    const pending = this.#pending.get(client);
    if (pending === undefined || this.#isStopped) return;
    const request = this.#load.request(client, pending.number);
    this.#processes.send(node, { type: 'request', client, request });
    pending.retry = setTimeout(() => {
      const isNewLeader = this.leader !== node && this.#processes.isUp(this.leader);
      this.#send(client, isNewLeader ? this.leader : (node + 1) % this.#processes.ids.length);
    }, RETRY_MS);
  }
}

function summarize(
  setting: LoadCase,
  answers: readonly Answer[],
  begin: number,
  end: number,
): Measurement | undefined {
  const measured = answers.filter(({ received }) => received >= begin && received <= end);
  const latencies = measured.map(({ sent, received }) => received - sent).sort((a, b) => a - b);
  if (latencies.length === 0) return undefined;
  const percentile = (percent: number) =>
    round(latencies[Math.min(latencies.length - 1, Math.floor((latencies.length * percent) / 100))] ?? 0);
  const times = [begin, ...measured.map(({ received }) => received), end];
  const pauses = times.slice(1).map((time, i) => time - (times[i] ?? 0));
  return {
    ...setting,
    throughput: Math.round((1000 * measured.length) / (end - begin)),
    median: percentile(50),
    p90: percentile(90),
    p99: percentile(99),
    longestPause: round(Math.max(...pauses)),
  };
}

function round(ms: number): number {
  return Math.round(10 * ms) / 10;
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
