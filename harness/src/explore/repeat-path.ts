import { DurableStore } from '../node/durable-store.ts';
import { withoutPrints } from '../node/effect.ts';
import { toMessage } from '../node/message.ts';
import type { Message } from '../node/node.ts';
import { fromJson, type JsonValue, type TraceStep, toJson } from '../sim/traces/trace.ts';
import { modelOf, type Setup } from './stage.ts';
import { HandlerRunner } from './worlds/handler-runner.ts';
import { crashed, type NodeState, storeAfter } from './worlds/node-state.ts';
import type { InspectableNode } from './worlds/setup.ts';
import type { Event, Step } from './worlds/step.ts';

/**
 * Repeats the trace of a path. Each node stays the same object until it crashes, and gets the very messages that were
 * sent. Returns `undefined` if a step has other effects than in the trace.
 */
export function repeatPath(
  setup: Setup,
  trace: readonly TraceStep[],
  onStep: (step: TraceStep) => void,
  afterStep: (step: number, node: number, instance: object) => void,
): readonly Step[] | undefined {
  const model = modelOf(setup, []);
  const runner = new HandlerRunner(model, 'own');
  const instances = new Map<NodeState, InspectableNode>();
  const states = new Map<number, NodeState>();
  const steps: Step[] = [];
  const sent = new Map<string, Message>();
  const messageOf = (json: JsonValue, send?: number): Message =>
    sent.get(`${send} ${JSON.stringify(json)}`) ?? toMessage(fromJson(json));
  const eventOf = ({ node, event }: TraceStep): Event | undefined => {
    if (event.type === 'scenario')
      return model.events[
        model.scenario.findIndex((one) => 'run' in one && one.node === node && one.name === event.name)
      ];
    if (event.type === 'deliver')
      return { type: 'deliver', from: event.from, message: messageOf(event.message, event.send) };
    if (event.type === 'lose') return { type: 'drop', from: event.from, message: messageOf(event.message) };
    if (event.type === 'request') return { ...event, request: messageOf(event.request) };
    return event.type === 'network' || event.type === 'pause' || event.type === 'resume' ? undefined : event;
  };
  for (const one of trace) {
    const [{ node, step }, event] = [one, eventOf(one)];
    if (node === undefined || event === undefined) return undefined;
    const before = states.get(node) ?? crashed(new DurableStore());
    if (event.type === 'crash') states.set(node, crashed(before.store));
    if (event.type === 'crash' || event.type === 'drop') {
      // A crash within a handler is part of that step.
      if (trace[step - 2]?.undone === undefined) steps.push({ node, event, effects: [] });
      continue;
    }
    onStep(one);
    const result = runner.run(node, before, event, instances.get(before));
    const [asked, doneCount] = [withoutPrints(result.effects), withoutPrints(one.effects).length];
    if (asked.length !== doneCount + (one.undone ?? 0)) return undefined;
    const effects = asked.slice(0, doneCount);
    const after = { ...result.state, store: storeAfter(before.store, effects) };
    states.set(node, after);
    instances.set(after, result.instance);
    afterStep(step, node, result.instance);
    for (const effect of effects)
      if (effect.type === 'send')
        sent.set(`${step} ${JSON.stringify(toJson(effect.message))}`, effect.message);
    steps.push({ node, event, effects, ...(one.undone !== undefined && { undone: asked.slice(doneCount) }) });
  }
  return steps;
}
