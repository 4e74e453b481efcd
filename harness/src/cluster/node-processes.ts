import { randomBytes } from 'node:crypto';
import { formatSilence } from '../load/stall.ts';
import type { NodeId } from '../node/node.ts';
import { Child } from '../system/child.ts';
import { waitPatiently } from '../system/machine-load.ts';
import { CommandError } from './mistakes.ts';
import { type ClusterJob, type NodeCommand, type NodeJob, NodeRecord, type NodeStep } from './records.ts';

const START_GUARD_MS = 100_000;
/** How long a node may take to finish its step before a command. */
const LAST_STEP_MS = 2000;

/** Called for the nodes' processes. */
export interface NodeEvents {
  /** `life` identifies the process. */
  onStep(node: NodeId, step: NodeStep, life: number): void;
  /** The node threw, and its process ends. */
  onError(node: NodeId, error: Extract<NodeRecord, { readonly type: 'threw' }>): void;
  /** The process has ended, and all its records were read. */
  onEnd?(node: NodeId): void;
}

/** A node and its process. */
interface Member {
  readonly id: NodeId;
  process: Child | undefined;
  /** Resolves when the node has taken its first step or failed to. */
  started: Promise<void>;
  /** Resolves when the process has ended and all its records were read. */
  ended: Promise<void>;
  port: number;
  life: number;
  startCount: number;
  unreachable: NodeId[];
  /** One for each command that the process has yet to confirm, oldest first. */
  readonly onDone: (() => void)[];
}

/** Starts and kills the processes of a cluster's nodes. A restarted node keeps its port and its storage. */
export class NodeProcesses {
  readonly ids: readonly NodeId[];
  readonly #job: Pick<NodeJob, 'submission' | 'exports' | 'definition' | 'folder' | 'purpose'>;
  readonly #events: NodeEvents;
  readonly #members: readonly Member[];
  readonly #token = randomBytes(16).toString('hex');

  constructor(
    { submission, exports, definition, folder }: Omit<ClusterJob, 'nodes'>,
    count: number,
    purpose: NodeJob['purpose'],
    events: NodeEvents,
  ) {
    this.ids = Array.from({ length: count }, (_, id) => id);
    this.#job = { submission, exports, definition, folder, purpose };
    this.#events = events;
    this.#members = this.ids.map((id) => ({
      id,
      process: undefined,
      started: Promise.resolve(),
      ended: Promise.resolve(),
      port: 0,
      life: 0,
      startCount: 0,
      unreachable: [],
      onDone: [],
    }));
  }

  isUp(id: NodeId): boolean {
    return this.#members[id]?.process !== undefined;
  }

  /**
   * Starts the nodes that are down. Each one knows the ports of all others before it takes a step. Throws `CommandError` if the machine
   * can't start a process.
   */
  async start(ids: readonly NodeId[]): Promise<void> {
    const members = this.#members.filter(({ id, process }) => ids.includes(id) && process === undefined);
    const spawned = await Promise.allSettled(members.map((member) => this.#spawn(member)));
    const ports = this.#members
      .filter(({ port }) => port !== 0)
      .map(({ id, port }): [NodeId, number] => [id, port]);
    for (const id of this.ids) this.send(id, { type: 'peers', ports });
    await Promise.all(members.map(({ started }) => started));
    for (const one of spawned) if (one.status === 'rejected') throw one.reason;
  }

  /**
   * `kill -9`, between two steps. A node reports a step before it carries it out, so after a kill in between, the monitors would blame
   * it for losing what it never got to sync.
   */
  async kill(id: NodeId): Promise<void> {
    const member = this.#members[id];
    if (member?.process === undefined) return;
    this.send(id, { type: 'kill' });
    const cancel = waitPatiently(LAST_STEP_MS, () => member.process?.stop());
    await member.ended;
    cancel();
  }

  async killAll(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.kill(id)));
  }

  /** The node's messages to these others are lost, also after it restarts. */
  async cutLinks(id: NodeId, unreachable: NodeId[]): Promise<void> {
    const member = this.#members[id];
    if (member !== undefined) member.unreachable = unreachable;
    await this.#sendAndWait(id, { type: 'cut', nodes: unreachable });
  }

  setPaused(id: NodeId, isPaused: boolean): Promise<void> {
    return this.#sendAndWait(id, { type: isPaused ? 'pause' : 'resume' });
  }

  /** A node in an endless loop never confirms, and must not block the console. It sends nothing either. */
  async #sendAndWait(id: NodeId, command: NodeCommand): Promise<void> {
    const member = this.#members[id];
    if (member?.process === undefined) return;
    this.send(id, command);
    await new Promise<void>((resolve) => {
      const cancel = waitPatiently(LAST_STEP_MS, resolve);
      member.onDone.push(() => {
        cancel();
        resolve();
      });
    });
  }

  /** A node that is down doesn't get the command. */
  send(id: NodeId, command: NodeCommand): void {
    this.#members[id]?.process?.send(command);
  }

  async #spawn(member: Member): Promise<void> {
    await member.ended;
    const { id } = member;
    const child = new Child([process.execPath, process.argv[1] ?? '', 'node'], {
      env: process.env,
      // Only the parent process handles Ctrl+C.
      group: 'detached',
      sharesOutput: true,
    });
    if (child.pid === undefined)
      throw new CommandError(`The process of node ${id} ${(await child.ended).exit}`);
    member.process = child;
    const again = member.startCount++ > 0;
    const job: NodeJob = {
      ...this.#job,
      ...{ id, nodes: [...this.ids], port: member.port, token: this.#token, again },
      unreachable: member.unreachable,
    };
    child.send(job);
    child.guard(START_GUARD_MS);
    member.ended = child.ended.then(({ ending }) => {
      if (ending === 'silent') console.error(`The process of node ${id} ${formatSilence(START_GUARD_MS)}`);
      member.process = undefined;
      for (const done of member.onDone.splice(0)) done();
      this.#events.onEnd?.(id);
    });
    await new Promise<void>((listening) => {
      member.started = new Promise((started) => {
        child.onRecord = (line) => {
          const record = NodeRecord.parse(line);
          if (record.type === 'listening') {
            member.port = record.port;
            member.life = record.life;
            // A node may be idle for any time.
            child.guard(undefined);
            listening();
            return;
          }
          if (record.type === 'step') this.#events.onStep(id, record, member.life);
          else if (record.type === 'done') member.onDone.shift()?.();
          else this.#events.onError(id, record);
          started();
        };
        void member.ended.then(listening).then(started);
      });
    });
  }
}
