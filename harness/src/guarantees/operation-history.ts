/** The requests of a run as operations, each with its first answer. */
import type { Step } from '../explore/worlds/step.ts';
import type { History } from '../linearizability/operation.ts';
import type { Answer } from '../sim/clients.ts';
import type { ClientEvent } from './client-log.ts';
import type { LinearizabilityOptions } from './linearizability.ts';

/** Returns `before` itself if the step changes no operation. */
export function historyAfter<I, O, S>(
  before: History<I, O>,
  { event, effects }: Step,
  { call, answer }: LinearizabilityOptions<I, O, S>,
): History<I, O> {
  const called = event.type === 'request' ? call(event.request) : undefined;
  let history = before;
  if (event.type === 'request' && called !== undefined)
    history = withCall(history, event.client, called.clientSeq, called.input);
  for (const effect of effects) {
    const given = effect.type === 'emit' ? answer(effect.indication) : undefined;
    if (given !== undefined) history = withAnswer(history, given);
  }
  return history;
}

/** The calls and returns in the order of their times. Calls come first at equal times, because such operations are concurrent. */
export function eventsOfHistory<I, O>(history: History<I, O>): readonly ClientEvent<I, O>[] {
  type Timed = { readonly time: number; readonly event: ClientEvent<I, O> };
  const calls: Timed[] = [];
  const returns: Timed[] = [];
  for (const one of history) {
    const request = { id: String(one.id), client: one.client as number };
    calls.push({ time: one.call, event: { type: 'call', input: one.input, ...request } });
    if (one.return !== undefined)
      returns.push({ time: one.return, event: { type: 'done', output: one.output as O, ...request } });
  }
  return calls
    .concat(returns)
    .sort((a, b) => a.time - b.time)
    .map(({ event }) => event);
}

function withCall<I, O>(history: History<I, O>, client: number, seq: number, input: I): History<I, O> {
  const id = `${client}/${seq}`;
  return history.some((one) => one.id === id)
    ? history
    : history.concat({ id, client, input, call: nextTime(history) });
}

function withAnswer<I, O>(history: History<I, O>, answer: Answer<O>): History<I, O> {
  const open = history.find(
    (one) => one.id === `${answer.clientId}/${answer.clientSeq}` && one.return === undefined,
  );
  if (open === undefined || answer.kind === 'elsewhere') return history;
  if (answer.kind === 'failed') return history.filter((one) => one !== open);
  return history.map((one) =>
    one === open ? { ...one, return: nextTime(history), output: answer.output } : one,
  );
}

function nextTime(history: History<unknown, unknown>): number {
  return history.reduce((last, one) => Math.max(last, one.return ?? one.call), 0) + 1;
}
