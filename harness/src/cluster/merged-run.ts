import type { NodeId } from '../node/node.ts';
import type { Monitor } from '../sim/monitors/monitor.ts';
import { type FirstViolation, MonitorSet } from '../sim/monitors/monitor-set.ts';
import type { NetworkChange } from '../sim/network/network-change.ts';
import { viewOf } from '../sim/traces/run-view.ts';
import type { Trace, TraceEvent } from '../sim/traces/trace.ts';
import { type SentMessage, TraceRecorder } from '../sim/traces/trace-recorder.ts';
import { type NodeStep, parseEffect, parseEvent } from './records.ts';

/** A step that a node's process reported. */
export interface ReportedStep {
  readonly node: NodeId;
  /** Identifies the process: each one numbers its messages from 0. */
  readonly life: number;
  readonly step: NodeStep;
}

/** Later steps are still checked by monitors, but not kept in the trace. */
const MAX_KEPT = 20_000;

/**
 * Merges the steps that the processes of a cluster report into one order. Each process reports its own steps in order. A message
 * is sent before it is delivered (Lamport 1978); other steps are ordered by the clock of the machine.
 */
export class MergedRun {
  /** Called with each step, in the merged order. */
  onStep: ((reported: ReportedStep, time: number) => void) | undefined;
  readonly #monitors: MonitorSet;
  readonly #recorder: TraceRecorder;
  readonly #startTime: number;
  /** The reported steps of each node that are not merged yet. */
  readonly #waiting: ReadonlyMap<NodeId, ReportedStep[]>;
  /** Messages that were sent and not delivered yet; `undefined` if the trace doesn't have them. */
  readonly #sent = new Map<string, SentMessage | undefined>();
  #steps = 0;

  /** `startTime` is the start of the run on the machine's clock, in ms. */
  constructor(nodes: readonly NodeId[], monitors: readonly Monitor[], startTime: number) {
    this.#monitors = new MonitorSet(monitors);
    this.#recorder = new TraceRecorder(nodes, viewOf(monitors));
    this.#startTime = startTime;
    this.#waiting = new Map(nodes.map((id) => [id, []]));
  }

  get firstViolation(): FirstViolation | undefined {
    return this.#monitors.first;
  }

  /** Adds the next step that a node reported. */
  add(reported: ReportedStep): void {
    this.#waiting.get(reported.node)?.push(reported);
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      this.#waiting.get(next.node)?.shift();
      this.#merge(next);
    }
  }

  /** Adds the crash of a node. All steps that it reported must have been added. */
  crash(node: NodeId, at: number): void {
    const time = this.#timeOf(at);
    const event = { type: 'crash' } as const;
    if (++this.#steps <= MAX_KEPT) this.#recorder.addStep(time, node, event);
    this.#monitors.observe(this.#steps, { node, time, event, effects: [], done: 0 });
  }

  /** Adds something that happens now, to a node or to the network. No handler runs, so monitors don't see it. */
  addFault(node: NodeId | undefined, event: TraceEvent): void {
    const time = this.#timeOf(performance.timeOrigin + performance.now());
    if (++this.#steps <= MAX_KEPT) this.#recorder.addFault(time, node, event);
  }

  changeNetwork(change: NetworkChange): void {
    this.addFault(undefined, { type: 'network', change });
  }

  trace(): Trace {
    return { ...this.#recorder.trace(), length: this.#steps };
  }

  #timeOf(at: number): number {
    return Math.max(0, Math.round(at - this.#startTime));
  }

  /** The earliest waiting step, except for deliveries of messages whose sending was not reported yet. */
  #next(): ReportedStep | undefined {
    let next: ReportedStep | undefined;
    for (const [first] of this.#waiting.values()) {
      if (first === undefined || (next !== undefined && next.step.at <= first.step.at)) continue;
      const received = receivedKey(first);
      if (received === undefined || this.#sent.has(received)) next = first;
    }
    return next;
  }

  #merge(reported: ReportedStep): void {
    const { node, life, step } = reported;
    this.#steps++;
    const time = this.#timeOf(step.at);
    const received = receivedKey(reported) ?? '';
    const sent = this.#sent.get(received);
    this.#sent.delete(received);
    const event = parseEvent(step.event);
    const effects = step.effects.map(parseEffect);
    this.#monitors.observe(this.#steps, { node, time, event, effects, done: effects.length });
    const recorded = this.#steps <= MAX_KEPT ? this.#recorder.addStep(time, node, event, sent) : undefined;
    for (const [i, effect] of effects.entries()) {
      const reportedEffect = step.effects[i];
      if (effect.type === 'send' && reportedEffect?.type === 'send') {
        const { count, isCut } = reportedEffect;
        const message = recorded && this.#recorder.addSend(recorded, effect, isCut ? 'cut' : 'sent');
        if (!isCut) this.#sent.set(keyOf(node, life, effect.to, count), message);
      } else if (effect.type !== 'send' && recorded !== undefined) {
        this.#recorder.addEffect(recorded, effect);
      }
    }
    this.onStep?.(reported, time);
  }
}

/** The key of the message that a step receives. */
function receivedKey({ node, step: { event } }: ReportedStep): string | undefined {
  return event.type === 'deliver' ? keyOf(event.from, event.life, node, event.count) : undefined;
}

function keyOf(from: NodeId, life: number, to: NodeId, count: number): string {
  return `${from}/${life}/${to}/${count}`;
}
