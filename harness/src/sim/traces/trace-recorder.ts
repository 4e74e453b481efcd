import type { Effect } from '../../node/effect.ts';
import type { NodeEvent } from '../../node/handlers.ts';
import type { NodeId, Value } from '../../node/node.ts';
import type { Fate } from '../network/network.ts';
import type { RunView } from './run-view.ts';
import { withLogs } from './shown-logs.ts';
import {
  type JsonValue,
  type Trace,
  type TraceEffect,
  type TraceEvent,
  type TraceStep,
  toJson,
} from './trace.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
/** A step whose effects are still being added. */
export type RecordedStep = Mutable<Omit<TraceStep, 'effects'>> & { effects: TraceEffect[] };

/** A message in flight: the step that sent it, and its fate, which may still change. */
export interface SentMessage {
  readonly step: RecordedStep;
  readonly effect: Mutable<Extract<TraceEffect, { type: 'send' }>>;
}

/** Records the trace of a run, with vector clocks. */
export class TraceRecorder {
  readonly #nodes: readonly NodeId[];
  readonly #clocks: ReadonlyMap<NodeId, number[]>;
  readonly #steps: RecordedStep[] = [];
  /** Most messages occur several times: once for each receiver, and when they arrive. */
  readonly #json = new Map<Value, JsonValue>();
  /** How many messages were sent on each link. */
  readonly #sentCounts = new Map<string, number>();
  readonly #view: RunView;

  constructor(nodes: readonly NodeId[], view: RunView = {}) {
    this.#view = view;
    this.#nodes = nodes;
    this.#clocks = new Map(nodes.map((node) => [node, nodes.map(() => 0)]));
  }

  /** Adds a step of a node; `sent` is the message that it receives. */
  addStep(time: number, node: NodeId, event: NodeEvent, sent?: SentMessage): RecordedStep {
    const clock = this.#tick(node, sent?.step.clock ?? []);
    return this.#add({ time, node, event: this.#toTraceEvent(event, sent), effects: [], clock });
  }

  /** Adds something that happens to a node or, without `node`, to the network. */
  addFault(time: number, node: NodeId | undefined, event: TraceEvent): RecordedStep {
    if (node === undefined) return this.#add({ time, event, effects: [], clock: this.#nodes.map(() => 0) });
    return this.#add({ time, node, event, effects: [], clock: this.#tick(node, []) });
  }

  addEffect(step: RecordedStep, effect: Exclude<Effect, { type: 'send' }>): void {
    switch (effect.type) {
      case 'put':
        step.effects.push({ ...effect, value: this.#toJson(effect.value) });
        break;
      case 'emit':
        step.effects.push(this.#toEmit(this.#toJson(effect.indication)));
        break;
      default:
        step.effects.push(effect);
    }
  }

  addSend(step: RecordedStep, { to, message }: Extract<Effect, { type: 'send' }>, fate: Fate): SentMessage {
    const link = `${step.node} ${to}`;
    const count = this.#sentCounts.get(link) ?? 0;
    this.#sentCounts.set(link, count + 1);
    const effect: SentMessage['effect'] = { type: 'send', to, message: this.#toJson(message), fate, count };
    step.effects.push(effect);
    return { step, effect };
  }

  /** Notes that one more copy of an earlier message arrives. */
  addCopy(from: NodeId, to: NodeId, message: Value): SentMessage | undefined {
    const json = this.#toJson(message);
    for (const step of this.#steps.filter(({ node }) => node === from)) {
      const effect = step.effects.find((one) => one.type === 'send' && one.to === to && one.message === json);
      if (effect?.type !== 'send') continue;
      effect.fate = effect.fate === 'sent' || effect.fate === 'duplicated' ? 'duplicated' : 'sent';
      return { step, effect };
    }
    return undefined;
  }

  /** Notes that the indication that was just added doesn't reach its client. */
  loseAnswer(): void {
    const effect = this.#steps.at(-1)?.effects.at(-1);
    if (effect?.type === 'emit') effect.isLost = true;
  }

  /** The trace so far. */
  trace(): Trace {
    const { clientOf, updateLog, logWords } = this.#view;
    const trace: Trace = {
      schema: 'trace/1',
      nodes: this.#nodes,
      length: this.#steps.length,
      ...(clientOf && { hasClients: true }),
      ...(logWords && { logWords }),
      steps: this.#steps,
    };
    return updateLog === undefined ? trace : withLogs(trace, updateLog);
  }

  #toEmit(indication: JsonValue): TraceEffect {
    const client = this.#view.clientOf?.(indication) ?? -1;
    return { type: 'emit', indication, ...(Number.isSafeInteger(client) && client >= 0 && { client }) };
  }

  #add(recorded: Omit<RecordedStep, 'step'>): RecordedStep {
    const step = { step: this.#steps.length + 1, ...recorded };
    this.#steps.push(step);
    return step;
  }

  /** Advances the clock of a node and merges the clock of the message that it receives. */
  #tick(node: NodeId, received: readonly number[]): readonly number[] {
    const clock = this.#clocks.get(node) ?? [];
    for (const [i, count] of received.entries()) clock[i] = Math.max(clock[i] ?? 0, count);
    const index = this.#nodes.indexOf(node);
    clock[index] = (clock[index] ?? 0) + 1;
    return [...clock];
  }

  #toTraceEvent(event: NodeEvent, sent: SentMessage | undefined): TraceEvent {
    switch (event.type) {
      case 'deliver': {
        const { from, message } = event;
        const send = sent === undefined ? {} : { send: sent.step.step };
        return { type: 'deliver', from, message: this.#toJson(message), ...send };
      }
      case 'request':
        return {
          type: 'request',
          client: event.client,
          request: this.#toJson(event.request),
          ...(event.isLateCopy && { isLateCopy: true }),
        };
      case 'crash':
        return { type: 'crash', lost: [] };
      default:
        return event;
    }
  }

  #toJson(value: Value): JsonValue {
    if (typeof value !== 'object' || value === null) return toJson(value);
    const known = this.#json.get(value);
    if (known !== undefined) return known;
    const json = toJson(value);
    this.#json.set(value, json);
    return json;
  }
}
