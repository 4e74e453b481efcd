/**
 * Runs a submission as a cluster of real processes.
 *
 * `terminal.ts` reads a line, `command.ts` parses it, and this file carries it out, with `client.ts` for a lab's own
 * words, and `fault-commands.ts` for partitions and pauses.
 * `node-processes.ts` starts a `node-process.ts` for each node. These talk to each other through `mesh.ts`, store
 * with `file-store.ts`, and report their steps, which `merged-run.ts` puts into one order.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatCount } from '../node/format-count.ts';
import type { Message, NodeId } from '../node/node.ts';
import { formatMessage, formatPrint } from '../sim/traces/format-trace.ts';
import { fromJson, type JsonValue, toJson } from '../sim/traces/trace.ts';
import { waitOnce } from '../system/machine-load.ts';
import { Client } from './client.ts';
import { ClusterState, formatNodes } from './cluster-state.ts';
import { type Command, complete, formatHelp, parseCommand, type Targets } from './command.ts';
import { loadDefinition } from './definition.ts';
import { FaultCommands } from './fault-commands.ts';
import { MergedRun, type ReportedStep } from './merged-run.ts';
import { CommandError } from './mistakes.ts';
import { NodeProcesses } from './node-processes.ts';
import type { ClusterJob, ClusterRecording } from './records.ts';
import { Terminal } from './terminal.ts';
import { formatThrown, type Thrown } from './thrown.ts';

/** How often to check that the parent process still exists. */
const PARENT_CHECK_MS = 1000;
/** The client id of the first request; each request has a new one. */
const FIRST_CLIENT = 100;

const FIRST_RETRY_MS = 2000;
/** A script must end, even if what it waits for never happens. */
const MAX_WAIT_MS = 120_000;
/** The wait for an answer or a leader. A person can try again, but a script that gives up ends. */
const PATIENCE_MS = { person: 10_000, script: 30_000 };

type Request = Pick<Command & { readonly type: 'request' }, 'nodes' | 'request'> & {
  readonly client: number;
};

/**
 * Runs nodes as real processes, with TCP, timers and fsync, and follows a user's commands: `kill` is `kill -9`. Prints the
 * indications and output of the nodes and the first step that broke a rule, and writes the trace at the end.
 */
class Coordinator {
  readonly #job: ClusterJob;
  readonly #processes: NodeProcesses;
  readonly #state: ClusterState;
  readonly #client: Client;
  readonly #patienceMs: number;
  readonly #run: MergedRun;
  readonly #faults: FaultCommands;
  readonly #print: (line: string) => void;
  readonly #startTime = performance.timeOrigin + performance.now();
  /** Indications would bury the answers to a lab's words, so these hide them. Commands with JSON show them again. */
  #isQuiet: boolean;
  #isBusy = false;
  #hasHiddenPrints = false;
  #nextClient = FIRST_CLIENT;
  #lastRequest: Request | undefined;
  #hasReportedViolation = false;
  #hasFailed = false;

  constructor(job: ClusterJob, author: object, print: (line: string) => void, isInteractive: boolean) {
    const definition = loadDefinition(job.definition, author);
    this.#job = job;
    this.#print = print;
    this.#processes = new NodeProcesses(job, job.nodes ?? definition.nodes, 'trace', {
      onStep: (node, step, life) => {
        this.#state.setFacts(node, step.facts ?? {});
        this.#run.add({ node, life, step });
      },
      onError: (node, error) => this.#printError(node, error),
      onEnd: (node) => {
        this.#run.crash(node, performance.timeOrigin + performance.now());
        this.#state.addCrash(node);
      },
    });
    const { ids } = this;
    this.#state = new ClusterState(ids, (id) => this.#processes.isUp(id), definition.console);
    this.#client = new Client(this.#state, (id, client, request) =>
      this.#request({ nodes: [id], client, request }),
    );
    this.#patienceMs = isInteractive ? PATIENCE_MS.person : PATIENCE_MS.script;
    const { words, observe } = this.#state.lab;
    this.#isQuiet = isInteractive && words !== undefined;
    const monitors = definition.monitors?.(ids, this.#state) ?? [];
    this.#run = new MergedRun(ids, [...monitors, { step: (step) => void observe?.(step) }], this.#startTime);
    this.#run.onStep = (reported, time) => this.#printStep(reported, time);
    this.#faults = new FaultCommands(this.#state, this.#processes, this.#run);
    if (definition.example !== undefined) this.#print(`Try:  ${definition.example}`);
  }

  get ids(): readonly NodeId[] {
    return this.#processes.ids;
  }

  /** Starts all nodes. Each one knows the ports of all others before it takes a step. */
  async start(): Promise<void> {
    await this.#processes.start(this.ids);
  }

  complete(line: string, history: readonly string[]): [string[], string] {
    return complete(line, this.ids, this.#state.lab, history);
  }

  /** Executes a line. Returns `false` after the last one. The signal ends any waiting. Throws `CommandError`. */
  async execute(line: string, signal: AbortSignal): Promise<boolean> {
    const command = parseCommand(line, this.ids, this.#state.lab, this.#print);
    this.#isBusy = true;
    try {
      return command === undefined || (await this.#execute(command, signal));
    } finally {
      this.#isBusy = false;
    }
  }

  async #execute(command: Command, signal: AbortSignal): Promise<boolean> {
    switch (command.type) {
      case 'word':
        await this.#ask(command, signal);
        return true;
      case 'status':
        this.#print(this.#state.formatStatus());
        return true;
      case 'kill':
      case 'start':
      case 'partition':
      case 'pause':
      case 'resume': {
        const ids = await this.#nodesOf(command.nodes, signal);
        if (ids.length === 0) return true;
        if (command.type === 'kill') await this.#kill(ids);
        else if (command.type === 'start') await this.#restart(ids);
        else this.#printEvent(await this.#faults[command.type](ids));
        return true;
      }
      case 'heal':
        this.#printEvent(await this.#faults.heal());
        return true;
      case 'request': {
        const refusal = this.#state.lab.refusal?.(command.request);
        if (refusal !== undefined) throw new CommandError(refusal);
        this.#isQuiet = false;
        this.#lastRequest = { ...command, client: this.#nextClient++ };
        this.#request(this.#lastRequest);
        for (const id of command.nodes)
          if (!this.#processes.isUp(id)) this.#print(`node ${id} is down: the request is lost`);
        return true;
      }
      case 'until':
        this.#isQuiet = false;
        await this.#until(command, signal);
        return true;
      case 'wait':
        await sleep(command.ms, undefined, { signal }).catch((error) => {
          if (!signal.aborted) throw error;
        });
        return true;
      case 'help':
        this.#print(formatHelp(this.#state.lab));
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
    this.#print(`${formatCount(trace.length, 'step')}${kept} in ${this.#job.output}`);
    return first === undefined && !this.#hasFailed;
  }

  async #ask({ word, args, at }: Command & { readonly type: 'word' }, signal: AbortSignal): Promise<void> {
    this.#isQuiet = true;
    this.#lastRequest = undefined;
    if (at === undefined) this.#print(await this.#client.ask(word, args, this.#patienceMs, signal));
    else
      for (const id of await this.#nodesOf(at, signal))
        this.#print(await this.#client.askAt(id, word, args, this.#patienceMs, signal));
  }

  async #kill(ids: readonly NodeId[]): Promise<void> {
    const up = ids.filter(this.#state.isUp);
    await Promise.all(up.map((id) => this.#processes.kill(id)));
    if (up.length === 0) this.#print(`${formatNodes(this.#state.shown(ids), 'is', 'are')} already down`);
    else if (this.#isQuiet) this.#print(`${formatNodes(this.#state.shown(up), 'was', 'were')} killed`);
    else for (const id of up) this.#print(`${this.#clock()}  node ${id} was killed`);
  }

  /** For the leader, it waits for the end of an election. Empty if the signal ends that wait. */
  async #nodesOf(targets: Targets, signal: AbortSignal): Promise<readonly NodeId[]> {
    if (targets !== 'leader') return targets;
    const state = this.#state;
    let leader: NodeId | undefined;
    const isSettled = (): boolean => {
      leader ??= state.leader;
      return leader !== undefined || state.outage !== undefined;
    };
    await state.waitFor(isSettled, this.#patienceMs, signal);
    if (signal.aborted) return [];
    if (leader === undefined)
      throw new CommandError(`No node leads${state.outage ? `: ${state.outage}` : '. Try: status'}`);
    return [leader];
  }

  async #restart(ids: readonly NodeId[]): Promise<void> {
    const down = ids.filter((id) => !this.#state.isUp(id));
    if (down.length === 0) this.#print(`${formatNodes(this.#state.shown(ids), 'is', 'are')} already up`);
    else if (this.#isQuiet) this.#print(formatNodes(this.#state.shown(down), 'restarts', 'restart'));
    await this.#processes.start(down);
  }

  #request({ nodes, client, request }: Request): void {
    for (const id of nodes) this.#processes.send(id, { type: 'request', client, request });
  }

  /**
   * Waits for an indication, and repeats the last request with exponential back-off: it may have reached a node that was not the leader.
   * Throws `CommandError` after `MAX_WAIT_MS`.
   */
  async #until(
    { nodes, each, indication }: Command & { readonly type: 'until' },
    signal: AbortSignal,
  ): Promise<void> {
    const last = (id: NodeId) => {
      const known = this.#state.last(id, indication.type);
      return known && toJson(known);
    };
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
    const hasHappened = await this.#state.waitFor(holds, MAX_WAIT_MS, signal, waitOnce);
    clearTimeout(retry);
    if (hasHappened || signal.aborted) return;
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

  /** Among indications, it gets a time like theirs. */
  #printEvent(text: string): void {
    this.#print(this.#isQuiet ? text : `${this.#clock()}  ${text}`);
  }

  #clock(): string {
    return seconds(performance.timeOrigin + performance.now() - this.#startTime);
  }

  #printStep({ node, step }: ReportedStep, time: number): void {
    const at = seconds(time);
    if (step.event.type === 'start' && step.event.again && !this.#isQuiet)
      this.#print(`${at}  node ${node} restarts`);
    const indications: Message[] = [];
    for (const effect of step.effects) {
      if (effect.type === 'log')
        this.#printOutput(`${at}  node ${node} prints "${formatPrint(effect.text)}"`);
      if (effect.type !== 'emit') continue;
      if (!this.#isQuiet) this.#print(`${at}  node ${node}: ${formatMessage(effect.indication)}`);
      indications.push(fromJson(effect.indication) as Message);
    }
    this.#state.addStep(node, indications);
    const { firstViolation } = this.#run;
    if (firstViolation !== undefined && !this.#hasReportedViolation) {
      this.#hasReportedViolation = true;
      this.#print(
        `${at}  First wrong step: at step ${firstViolation.step}, node ${firstViolation.node} ${firstViolation.violation.text}`,
      );
    }
  }

  /** A print on each heartbeat would push the last answer off the screen. */
  #printOutput(line: string): void {
    if (!this.#isQuiet || this.#isBusy) this.#print(line);
    else if (!this.#hasHiddenPrints) {
      this.#hasHiddenPrints = true;
      this.#print("Your nodes' prints show only while a command runs, such as: wait 1000");
    }
  }

  #printError(node: NodeId, thrown: Thrown): void {
    this.#hasFailed = true;
    this.#print(formatThrown(this.#job, node, thrown));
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
  const isInteractive = process.stdin.isTTY === true;
  // Read from now on, so that lines typed during the start are not lost.
  const terminal = new Terminal(
    process.stdin,
    process.stdout,
    isInteractive && process.stdout.isTTY === true && process.env.TERM !== 'dumb',
  );
  if (isInteractive) terminal.print('Type help for the commands, and stop to exit. Tab completes a word.');
  const cluster = new Coordinator(job, author, (line) => terminal.print(line), isInteractive);
  terminal.complete = (line, history) => cluster.complete(line, history);
  process.once('SIGINT', () => terminal.close());
  // When the parent process is gone, no more commands will arrive.
  const parent = process.ppid;
  setInterval(() => {
    if (process.ppid !== parent) terminal.close();
  }, PARENT_CHECK_MS).unref();
  await cluster.start();
  for (let next = await terminal.read(); next !== undefined; next = await terminal.read()) {
    try {
      if (!(await cluster.execute(next.line, next.signal))) break;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      terminal.print(error.message);
      if (!isInteractive) {
        await cluster.stop();
        return 2;
      }
    }
  }
  terminal.close();
  return (await cluster.stop()) ? 0 : 1;
}
