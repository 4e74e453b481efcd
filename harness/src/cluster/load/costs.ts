/**
 * Counts what a request costs. A workload runs in rounds: all clients send a request at the same moment, and the next round begins when
 * all have their answer. Without rounds, one client would have the nodes to itself while the others wait to retry, and the number of
 * conflicts would depend on the speed of the machine.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { formatMessage } from '../../sim/traces/format-trace.ts';
import type { CostDefinition, Workload } from '../definition.ts';
import type { ClusterJob } from '../records.ts';
import { formatThrown } from '../thrown.ts';
import { type Answer, Clients, indicationsOf, latencyOf, type Route, roundToTenth } from './clients.ts';
import { type CostReport, CostTable, type WorkloadCosts } from './cost-report.ts';
import { FreshCluster, MeasurementError } from './fresh-cluster.ts';
import { Tally } from './tally.ts';

const ROUND_COUNT = 20;
const MAX_RETRIES = 30;

/** What is counted in every lab. */
const COUNTS: CostReport['counts'] = [
  { name: 'retries', meaning: 'times that a client got no answer, and asked the next node' },
  { name: 'syncs', meaning: 'calls of storage.sync() on all nodes' },
  { name: 'messages', meaning: 'sent by all nodes, including repeats and those to themselves' },
];

/** Measures the workloads one after the other, and prints a row for each. Throws `MeasurementError`. */
export async function measureCosts(
  job: ClusterJob,
  costs: CostDefinition,
  nodes: number,
): Promise<CostReport> {
  const { unit } = costs;
  const counts = [...(costs.counts ?? []).map(({ name, meaning }) => ({ name, meaning })), ...COUNTS];
  const workloadNames = costs.workloads.map(({ name }) => name);
  const table = new CostTable(counts, workloadNames);
  console.log(`In each of ${ROUND_COUNT} rounds, all clients send one ${unit} at the same moment.`);
  console.log(`The counts are averages for one ${unit}.\n`);
  console.log(table.formatHeading());
  const workloads: WorkloadCosts[] = [];
  for (const workload of costs.workloads) {
    const measured = await new WorkloadRun(job, costs, workload, nodes).measure();
    workloads.push(measured);
    console.log(table.formatRow(measured));
  }
  console.log(`\n${table.formatLegend()}`);
  return { unit, nodes, counts, workloads };
}

/** One workload on its own cluster. */
class WorkloadRun {
  readonly #costs: CostDefinition;
  readonly #workload: Workload;
  readonly #cluster: FreshCluster;
  readonly #clients: Clients;
  #tally: Tally | undefined;
  #round = 0;
  /** The first reason why the measurement can't go on. */
  #failure: string | undefined;

  constructor(job: ClusterJob, costs: CostDefinition, workload: Workload, nodeCount: number) {
    this.#costs = costs;
    this.#workload = workload;
    this.#cluster = new FreshCluster(job, nodeCount, 'trace', {
      onStep: (node, step) => {
        this.#tally?.add(step);
        for (const indication of indicationsOf(step)) this.#clients.receive(node, indication);
      },
      onError: (node, thrown) => this.#fail(formatThrown(job, node, thrown)),
      onEnd: (node) => this.#fail(`node ${node} is down: its process has ended`),
    });
    this.#clients = new Clients(this.#cluster.processes, costs.answered, routeOf(costs, nodeCount));
  }

  async measure(): Promise<WorkloadCosts> {
    try {
      await this.#cluster.start();
      // The first round isn't measured, because it opens the connections, and runs code that isn't compiled yet.
      await this.#playRound();
      await this.#settle();
      const tally = new Tally(this.#costs.counts ?? []);
      this.#tally = tally;
      const begin = performance.now();
      const answers: Answer[] = [];
      for (let i = 0; i < ROUND_COUNT; i++) answers.push(...(await this.#playRound()));
      const durationMs = performance.now() - begin;
      await this.#settle();
      return summarize(this.#workload, answers, tally, durationMs);
    } finally {
      await this.#cluster.stop();
    }
  }

  async #playRound(): Promise<Answer[]> {
    const number = ++this.#round;
    const clients = Array.from({ length: this.#workload.clients }, (_, i) => i + 1);
    const answers = await Promise.all(clients.map((client) => this.#ask(client, number)));
    this.#throwFailure();
    return answers.filter((answer) => answer !== undefined);
  }

  async #ask(client: number, number: number): Promise<Answer | undefined> {
    const request = this.#workload.request(client, number);
    const answer = await this.#clients.ask(client, number, request);
    if (answer === undefined) this.#fail(`No answer after ${MAX_RETRIES} retries: ${formatMessage(request)}`);
    return answer;
  }

  /** Nodes can go on working for a request after its answer, and that work is part of its cost. */
  async #settle(): Promise<void> {
    await sleep(this.#costs.retryAfter.min);
    this.#throwFailure();
  }

  #fail(reason: string): void {
    this.#failure ??= reason;
    this.#clients.stop();
  }

  #throwFailure(): void {
    if (this.#failure === undefined) return;
    throw new MeasurementError(`\nStopped in the workload "${this.#workload.name}".\n${this.#failure}`);
  }
}

/** The first client begins each request at node 0, the second at node 1, and so on. */
function routeOf({ retryAfter: { min, max } }: CostDefinition, nodeCount: number): Route {
  return {
    firstNode: (client) => (client - 1) % nodeCount,
    nextNode: (node) => (node + 1) % nodeCount,
    retryMs: () => min + Math.random() * (max - min),
    maxRetries: MAX_RETRIES,
  };
}

function summarize(
  { name }: Workload,
  answers: readonly Answer[],
  tally: Tally,
  durationMs: number,
): WorkloadCosts {
  const totals = {
    ...tally.labCounts,
    retries: answers.reduce((sum, { retryCount }) => sum + retryCount, 0),
    syncs: tally.syncCount,
    messages: tally.messageCount,
  };
  return {
    name,
    counts: Object.fromEntries(
      Object.entries(totals).map(([count, total]) => [count, total / answers.length]),
    ),
    throughput: roundToTenth((1000 * answers.length) / durationMs),
    median: latencyOf(answers, 50),
  };
}
