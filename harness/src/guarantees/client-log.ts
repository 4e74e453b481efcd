/** The requests and answers of a run. Copies add nothing, so that the model checker's worlds stay few. */
import { keyOf } from '../explore/tables/interner.ts';
import type { Answered } from '../linearizability/repeated-answers.ts';
import type { Message } from '../node/node.ts';
import type { Answer } from '../sim/clients.ts';

/** The first arrival of a request, or an answer that it didn't have yet. */
export type ClientEvent<Input, Output> = { readonly id: string; readonly client: number } & (
  | { readonly type: 'call'; readonly input: Input }
  | { readonly type: 'done'; readonly output: Output }
  | { readonly type: 'failed' }
  /** A request that is no operation, and an answer without a call. Their order doesn't matter, so they come first, sorted. */
  | { readonly type: 'other-request' }
  | { readonly type: 'other-answer'; readonly seq: number }
);

type Log<I, O> = readonly ClientEvent<I, O>[];
type OtherAnswer = Extract<ClientEvent<never, never>, { readonly type: 'other-answer' }>;

export function withCall<I, O>(log: Log<I, O>, client: number, seq: number, input: I): Log<I, O> {
  const id = `${client}/${seq}`;
  return hasCall(log, id) ? log : log.concat({ type: 'call', id, client, input });
}

export function withOtherRequest<I, O>(log: Log<I, O>, client: number, request: Message): Log<I, O> {
  return withUnordered(log, { type: 'other-request', id: `${client} ${keyOf(request)}`, client });
}

export function withAnswer<I, O>(log: Log<I, O>, answer: Answer<O>): Log<I, O> {
  if (answer.kind === 'elsewhere' || log.some((one) => isEventOf(answer, one))) return log;
  const { clientId: client, clientSeq: seq } = answer;
  const id = `${client}/${seq}`;
  if (answer.kind === 'failed' && hasCall(log, id)) return log.concat({ type: 'failed', id, client });
  if (answer.kind === 'done' && hasCall(log, id))
    return log.concat({ type: 'done', id, client, output: answer.output });
  return withUnordered(log, { type: 'other-answer', id, client, seq });
}

export function isEventOf<I, O>(answer: Answer<O>, event: ClientEvent<I, O>): boolean {
  if (event.client !== answer.clientId || event.id !== `${answer.clientId}/${answer.clientSeq}`) return false;
  if (event.type === 'done' && answer.kind === 'done') return keyOf(event.output) === keyOf(answer.output);
  return event.type === answer.kind || event.type === 'other-answer';
}

/** An answer that came before its request. Each request that is no operation accounts for one answer without a call. */
export function unaskedAnswer<I, O>(log: Log<I, O>): OtherAnswer | undefined {
  const count = (type: ClientEvent<I, O>['type'], client: number): number =>
    log.filter((one) => one.type === type && Object.is(one.client, client)).length;
  return log
    .filter((one) => one.type === 'other-answer')
    .findLast(
      ({ id, client }) => hasCall(log, id) || count('other-answer', client) > count('other-request', client),
    );
}

/** Each request once, and each answer with its request. Times are indexes of the log, because the model checker has no clock. */
export function operationsOf<I, O>(log: Log<I, O>): Record<'calls' | 'answers', readonly Answered<I, O>[]> {
  const calls = new Map<string, Answered<I, O>>();
  const answers: Answered<I, O>[] = [];
  log.forEach((event, time) => {
    const { id, client, type } = event;
    const open = calls.get(id);
    if (type === 'call') calls.set(id, { id, client, input: event.input, call: time });
    else if (open !== undefined) {
      const output = type === 'done' ? event.output : undefined;
      answers.push({
        id,
        client,
        input: open.input,
        call: open.call,
        return: time,
        output,
        hasFailed: type === 'failed',
      });
    }
  });
  return { calls: [...calls.values()], answers };
}

function hasCall<I, O>(log: Log<I, O>, id: string): boolean {
  return log.some((one) => one.type === 'call' && one.id === id);
}

function withUnordered<I, O>(log: Log<I, O>, event: ClientEvent<I, O>): Log<I, O> {
  if (log.some(({ id }) => id === event.id)) return log;
  const before = log.filter(
    ({ type, id }) => (type === 'other-request' || type === 'other-answer') && id < event.id,
  );
  return log.toSpliced(before.length, 0, event);
}
