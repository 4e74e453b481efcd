import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { SourceMap } from '../load/source-map.ts';
import { submissionFrames } from '../load/stack.ts';
import type { NodeId } from '../node/node.ts';
import { typeOf } from '../sim/traces/causal-past.ts';
import { formatMessage, formatPrint } from '../sim/traces/format-trace.ts';
import type { JsonValue } from '../sim/traces/trace.ts';
import { waitOnce } from '../system/machine-load.ts';
import { COMMANDS, type Command, CommandError, parseCommand } from './command.ts';
import { loadDefinition } from './definition.ts';
import { MergedRun, type ReportedStep } from './merged-run.ts';
import { NodeProcesses } from './node-processes.ts';
import type { ClusterJob, ClusterRecording, NodeRecord } from './records.ts';

/** How often to check that the parent process still exists. */
const PARENT_CHECK_MS = 1000;
/** The client id of the first request; each request has a new one. */
const FIRST_CLIENT = 100;

const FIRST_RETRY_MS = 2000;
/** A script must end, even if what it waits for never happens. */
const MAX_WAIT_MS = 120_000;

type Request = Pick<Command & { readonly type: 'request' }, 'nodes' | 'request'> & {
  readonly client: number;
};

/**
 * Runs nodes as real processes, with TCP, timers and fsync, and follows a user's commands: `kill` is `kill -9`. Prints the
 * indications and output of the nodes and the first step that broke a rule, and writes the trace at the end.
 */
export class Coordinator {
  readonly #job: ClusterJob;
  readonly #processes: NodeProcesses;
  /** The last indication of each node and type. */
  readonly #indications = new Map<NodeId, Map<string, JsonValue>>();
  readonly #map: SourceMap;
  readonly #run: MergedRun;
  readonly #print: (line: string) => void;
  readonly #startTime = performance.timeOrigin + performance.now();
  #waiting: (() => void) | undefined;
  #nextClient = FIRST_CLIENT;
  #lastRequest: Request | undefined;
  #hasReportedViolation = false;
  #hasFailed = false;

  constructor(job: ClusterJob, author: object, print: (line: string) => void) {
    const definition = loadDefinition(job.definition, author);
    this.#job = job;
    this.#print = print;
    this.#map = new SourceMap(job.map);
    this.#processes = new NodeProcesses(job, job.nodes ?? definition.nodes, 'trace', {
      onStep: (node, step, life) => this.#run.add({ node, life, step }),
      onError: (node, error) => this.#printError(node, error),
      onEnd: (node) => this.#run.crash(node, performance.timeOrigin + performance.now()),
    });
    const { ids } = this;
    this.#run = new MergedRun(ids, definition.monitors?.(ids) ?? [], this.#startTime);
    this.#run.onStep = (reported, time) => this.#printStep(reported, time);
    if (definition.example !== undefined) this.#print(`Try:  ${definition.example}`);
  }

  get ids(): readonly NodeId[] {
    return this.#processes.ids;
  }

  /** Starts all nodes. Each one knows the ports of all others before it takes a step. */
  async start(): Promise<void> {
    await this.#processes.start(this.ids);
  }

  /** Executes a command. Returns `false` after the last one. */
  async execute(command: Command): Promise<boolean> {
    switch (command.type) {
      case 'kill':
        await Promise.all(command.nodes.map((id) => this.#kill(id)));
        return true;
      case 'start':
        await this.#processes.start(command.nodes);
        return true;
      case 'request':
        this.#lastRequest = { ...command, client: this.#nextClient++ };
        this.#request(this.#lastRequest);
        for (const id of command.nodes)
          if (!this.#processes.isUp(id)) this.#print(`node ${id} is down: the request is lost`);
        return true;
      case 'until':
        await this.#until(command);
        return true;
      case 'wait':
        await new Promise((done) => setTimeout(done, command.ms));
        return true;
      case 'help':
        this.#print(COMMANDS);
        return true;
      case 'stop':
        return false;
    }
  }

  /** Kills all nodes and writes the trace. Returns whether no node failed or broke a rule. */
  async stop(): Promise<boolean> {
    await this.#processes.killAll();
    const trace = this.#run.trace();
    mkdirSync(dirname(this.#job.output), { recursive: true });
    const { firstViolation: first } = this.#run;
    const recording: ClusterRecording = {
      trace,
      ...(first && { firstViolation: { step: first.step, node: first.node, text: first.violation.text } }),
    };
    writeFileSync(this.#job.output, `${JSON.stringify(recording)}\n`);
    const kept = trace.steps.length < trace.length ? ` (only the first ${trace.steps.length} are kept)` : '';
    this.#print(`${trace.length} steps${kept} in ${this.#job.output}`);
    return first === undefined && !this.#hasFailed;
  }

  async #kill(id: NodeId): Promise<void> {
    if (await this.#processes.kill(id)) this.#print(`${this.#clock()}  node ${id} was killed`);
    this.#indications.delete(id);
  }

  #request({ nodes, client, request }: Request): void {
    for (const id of nodes) this.#processes.send(id, { type: 'request', client, request });
  }

  /**
   * Waits for an indication, and repeats the last request with exponential back-off: it may have reached a node that was not the leader.
   * Throws `CommandError` after `MAX_WAIT_MS`.
   */
  async #until({ nodes, each, indication }: Command & { readonly type: 'until' }): Promise<void> {
    const last = (id: NodeId) => this.#indications.get(id)?.get(indication.type);
    const holds = () => {
      const found = nodes.map((id) => hasFields(last(id), indication));
      return each ? found.every(Boolean) : found.some(Boolean);
    };
    if (holds()) return;
    let retry: NodeJS.Timeout | undefined;
    const repeatAfter = (ms: number) => {
      retry = setTimeout(() => {
        if (this.#lastRequest !== undefined) this.#request(this.#lastRequest);
        repeatAfter(2 * ms);
      }, ms);
    };
    repeatAfter(FIRST_RETRY_MS);
    let cancelLimit = (): void => {};
    const hasHappened = await new Promise<boolean>((done) => {
      this.#waiting = () => {
        if (holds()) done(true);
      };
      cancelLimit = waitOnce(MAX_WAIT_MS, () => done(false));
    });
    this.#waiting = undefined;
    clearTimeout(retry);
    cancelLimit();
    if (hasHappened) return;
    const lines = nodes.map((id) => {
      const known = last(id);
      return `  node ${id}: ${known === undefined ? `no ${indication.type} yet` : formatMessage(known)}`;
    });
    throw new CommandError(
      [`Waited ${MAX_WAIT_MS / 1000} s for ${formatMessage(indication)}. Last indications:`, ...lines].join(
        '\n',
      ),
    );
  }

  #clock(): string {
    return seconds(performance.timeOrigin + performance.now() - this.#startTime);
  }

  #printStep({ node, step }: ReportedStep, time: number): void {
    const at = seconds(time);
    if (step.event.type === 'start' && step.event.again) this.#print(`${at}  node ${node} restarts`);
    for (const effect of step.effects) {
      if (effect.type === 'log') this.#print(`${at}  node ${node} prints "${formatPrint(effect.text)}"`);
      if (effect.type !== 'emit') continue;
      const { indication } = effect;
      this.#print(`${at}  node ${node}: ${formatMessage(indication)}`);
      const own = this.#indications.get(node) ?? new Map<string, JsonValue>();
      this.#indications.set(node, own.set(typeOf(indication), indication));
      // After each indication, since one step may have several of the same type.
      this.#waiting?.();
    }
    const { firstViolation } = this.#run;
    if (firstViolation !== undefined && !this.#hasReportedViolation) {
      this.#hasReportedViolation = true;
      this.#print(
        `${at}  First wrong step: at step ${firstViolation.step}, node ${firstViolation.node} ${firstViolation.violation.text}`,
      );
    }
  }

  #printError(node: NodeId, { call, message, stack }: Extract<NodeRecord, { type: 'threw' }>): void {
    this.#hasFailed = true;
    const place = this.#map.place(submissionFrames(stack));
    const where =
      place === undefined
        ? ''
        : `  ${join(this.#job.sourceFolder ?? '', place.path)}:${place.line}:${place.column}`;
    this.#print(`node ${node} is down: ${call} threw ${message}${where}`);
  }
}

/** Whether `value` has all fields of `expected`, recursively. It may have more. */
function hasFields(value: JsonValue | undefined, expected: JsonValue): boolean {
  if (typeof expected !== 'object' || expected === null) return value === expected;
  if (typeof value !== 'object' || value === null) return false;
  const fields = new Map(Object.entries(value));
  return Object.entries(expected).every(([field, one]) => hasFields(fields.get(field), one));
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(3).padStart(8)} s`;
}

/** Runs a cluster with the commands on standard input, until they end or Ctrl+C. Returns the exit code. */
export async function runCluster(job: ClusterJob, author: object): Promise<number> {
  const print = (line: string) => process.stdout.write(`${line}\n`);
  const cluster = new Coordinator(job, author, print);
  const lines = createInterface({ input: process.stdin });
  // Read from now on, so that lines typed during the start are not lost.
  const commands = lines[Symbol.asyncIterator]();
  const interrupted = new Promise<undefined>((done) => {
    process.once('SIGINT', () => done(undefined));
    // When the parent process is gone, no more commands will arrive.
    const parent = process.ppid;
    setInterval(() => {
      if (process.ppid !== parent) done(undefined);
    }, PARENT_CHECK_MS).unref();
  });
  await cluster.start();
  for (;;) {
    const line = await Promise.race([commands.next(), interrupted]);
    if (line === undefined || line.done === true) break;
    try {
      const command = parseCommand(line.value, cluster.ids);
      if (command === undefined) continue;
      const shouldContinue = await Promise.race([cluster.execute(command), interrupted]);
      if (shouldContinue !== true) break;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      print(error.message);
      if (!process.stdin.isTTY) {
        await cluster.stop();
        return 2;
      }
    }
  }
  lines.close();
  return (await cluster.stop()) ? 0 : 1;
}
