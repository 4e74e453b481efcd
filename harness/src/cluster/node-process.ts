/**
 * One node of a cluster in its own process: the same class that the simulator runs, with real timers, TCP and files. It runs in the
 * same locked realm as in the judge.
 */
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { exportsObject } from '../checks/exports.ts';
import { loadFactory } from '../load/realm.ts';
import { throwerOf } from '../load/top-level.ts';
import type { Effect } from '../node/effect.ts';
import { EffectRecorder } from '../node/effect-recorder.ts';
import { dispatch, HANDLERS, type NodeHandlers } from '../node/handlers.ts';
import type { NodeId } from '../node/node.ts';
import { formatLine } from '../run/captured-console.ts';
import { ConsoleState, makeConsole } from '../run/student-console.ts';
import { toJson } from '../sim/traces/trace.ts';
import { readLines, writeRecord } from '../system/json-lines.ts';
import { loadDefinition } from './definition.ts';
import { EventQueue } from './event-queue.ts';
import { FileStore } from './file-store.ts';
import type { NodeFacts } from './lab-console.ts';
import { Mesh } from './mesh.ts';
import { NodeCommand, NodeJob, type NodeRecord, type NodeStep, parseEvent } from './records.ts';

/** A restarted process may go through a long stored log in one handler. */
const MAX_EFFECTS = 500_000;

/** Runs the node that the first line on standard input describes, until the process is killed. */
export async function runNode(author: object): Promise<void> {
  // Without a coordinator, nothing would stop this process.
  process.stdin.once('close', () => process.exit(0));
  let node: NodeProcess | undefined;
  readLines(process.stdin, async (line) => {
    if (node !== undefined) {
      node.execute(NodeCommand.parse(JSON.parse(line)));
      return;
    }
    node = new NodeProcess(NodeJob.parse(JSON.parse(line)), author);
    await node.listen();
  });
}

const START = { type: 'start', again: false } as const;

class NodeProcess {
  readonly #job: NodeJob;
  readonly #store: FileStore;
  readonly #mesh: Mesh;
  readonly #recorder: EffectRecorder;
  readonly #make: () => NodeHandlers;
  readonly #events = new EventQueue((event) => this.#handle(event));
  readonly #counts = new Map<NodeId, number>();
  /** Identifies this process: each life of a node numbers its messages from 0. */
  readonly #life = randomInt(2 ** 31);
  readonly #startTime = performance.now();
  readonly #facts: NodeFacts = {};
  #node: NodeHandlers | undefined;
  #unreachable: readonly NodeId[];

  constructor(job: NodeJob, author: object) {
    this.#job = job;
    this.#unreachable = job.unreachable;
    this.#store = new FileStore(join(job.folder, `node-${job.id}.json`));
    this.#mesh = new Mesh(job.id, job.token, (from, { life, count, message }) =>
      this.#events.add({ type: 'deliver', from, life, count, message }),
    );
    this.#recorder = new EffectRecorder({
      id: job.id,
      nodes: job.nodes,
      now: () => Math.floor(performance.now() - this.#startTime),
      random: () => randomInt(2 ** 32) / 2 ** 32,
      stored: (key) => this.#store.get(key),
      maxEffects: () => MAX_EFFECTS,
      // A measurement makes longer logs than any check, and must not require a submission to compact them.
      ...(job.purpose === 'load' && { maxBytes: Number.POSITIVE_INFINITY }),
    });
    const definition = loadDefinition(job.definition, author);
    const factory = loadFactory(job.submission, job.exports, { locked: true, promises: false });
    const state = new ConsoleState(() => Math.floor(performance.now()));
    const print = makeConsole(
      (args) => this.#recorder.log(state.indented(formatLine(args))),
      () => state,
    );
    const make = job.purpose === 'load' ? (definition.load?.node ?? definition.node) : definition.node;
    this.#make = () =>
      make(exportsObject(factory(print), job.exports), this.#recorder.env, this.#facts) as NodeHandlers;
  }

  async listen(): Promise<void> {
    report({ type: 'listening', port: await this.#mesh.listen(this.#job.port), life: this.#life });
  }

  execute(command: NodeCommand): void {
    switch (command.type) {
      case 'peers':
        for (const [id, port] of command.ports) if (id !== this.#job.id) this.#mesh.setPort(id, port);
        if (this.#node === undefined) this.#start();
        return;
      case 'request':
        this.#events.add(command);
        return;
      case 'kill':
        process.kill(process.pid, 'SIGKILL');
        return;
      case 'cut':
        this.#unreachable = command.nodes;
        report({ type: 'done' });
        return;
      case 'pause':
      case 'resume':
        report({ type: 'done' });
        this.#events[command.type]();
    }
  }

  #start(): void {
    try {
      this.#node = this.#make();
    } catch (error) {
      fail(throwerOf(error), error);
    }
    this.#handle({ type: 'start', again: this.#job.again });
  }

  #handle(event: NodeStep['event']): void {
    const node = this.#node;
    // Messages that arrive before the node starts are lost.
    if (node === undefined) return;
    let effects: readonly Effect[];
    try {
      effects = this.#recorder.invoke(() => dispatch(node, parseEvent(event)));
    } catch (error) {
      fail(HANDLERS[event.type], error);
    }
    const reported = effects.map((effect) => this.#toReport(effect));
    this.#reportStep(event, reported);
    for (const [i, effect] of effects.entries()) this.#apply(effect, reported[i]);
  }

  #reportStep(event: NodeStep['event'], effects: NodeStep['effects']): void {
    const at = performance.timeOrigin + performance.now();
    if (this.#job.purpose === 'trace') report({ type: 'step', at, event, effects, facts: this.#facts });
    else {
      const emitted = effects.filter(({ type }) => type === 'emit');
      if (emitted.length > 0 || event.type === 'start')
        report({ type: 'step', at, event: START, effects: emitted });
    }
  }

  #toReport(effect: Effect): NodeStep['effects'][number] {
    switch (effect.type) {
      case 'send': {
        const count = this.#counts.get(effect.to) ?? 0;
        this.#counts.set(effect.to, count + 1);
        return {
          ...effect,
          message: toJson(effect.message),
          count,
          isCut: this.#unreachable.includes(effect.to),
        };
      }
      case 'put':
        return { ...effect, value: toJson(effect.value) };
      case 'emit':
        return { ...effect, indication: toJson(effect.indication) };
      default:
        return effect;
    }
  }

  #apply(effect: Effect, reported: NodeStep['effects'][number] | undefined): void {
    switch (effect.type) {
      case 'send': {
        if (reported?.type !== 'send' || reported.isCut) return;
        const frame = { life: this.#life, count: reported.count, message: reported.message };
        if (effect.to !== this.#job.id) this.#mesh.send(effect.to, frame);
        else setImmediate(() => this.#events.add({ type: 'deliver', from: effect.to, ...frame }));
        return;
      }
      case 'setTimer':
        this.#events.setTimer(effect.name, effect.ms);
        return;
      case 'cancelTimer':
        this.#events.cancelTimer(effect.name);
        return;
      case 'put':
        this.#store.put(effect.key, effect.value);
        return;
      case 'sync':
        this.#store.sync();
        return;
      case 'emit':
      case 'log':
    }
  }
}

/** Ends the process, because a node that threw is down. */
function fail(call: string, error: unknown): never {
  const isError = error instanceof Error;
  report({
    type: 'threw',
    call,
    message: isError ? `${error.name}: ${error.message}` : String(error),
    stack: isError ? (error.stack ?? '') : '',
  });
  process.exit(1);
}

function report(record: NodeRecord): void {
  writeRecord(record);
}
