import type { SafetyGuarantee } from '../explore/checked-guarantee.ts';
import type { Step } from '../explore/worlds/step.ts';
import { checkLinearizability } from '../linearizability/check.ts';
import { DEFAULT_FORMAT, formatIllegal, type HistoryFormat } from '../linearizability/format-violation.ts';
import { LinearizabilityUnknown } from '../linearizability/history-report.ts';
import type { Model } from '../linearizability/model.ts';
import type { History, Operation } from '../linearizability/operation.ts';
import type { Message } from '../node/node.ts';
import type { Answer } from '../sim/clients.ts';
import type { GuaranteeName } from './values.ts';

export interface LinearizabilityOptions<Input, Output, State> extends GuaranteeName {
  readonly model: Model<Input, Output, State>;
  /** Reads the operation in a client's request; `undefined` if there is none. */
  readonly call: (request: Message) => { readonly clientSeq: number; readonly input: Input } | undefined;
  /** The same function as for `run.clients`. */
  readonly answer: (indication: Message) => Answer<Output> | undefined;
  readonly format?: HistoryFormat<Input, Output, State>;
}

/**
 * One order of all operations explains all answers. An operation lasts from the first arrival of its request to its first answer. Its
 * times only count these events, because the model checker has no clock.
 */
export function linearizability<Input, Output, State>({
  id = 'linearizability',
  title = 'Linearizability',
  part,
  model,
  call,
  answer,
  format = DEFAULT_FORMAT,
}: LinearizabilityOptions<Input, Output, State>): SafetyGuarantee<Operation<Input, Output>> {
  const next = (before: History<Input, Output>, { event, effects }: Step): History<Input, Output> => {
    const called = event.type === 'request' ? call(event.request) : undefined;
    let history = before;
    if (event.type === 'request' && called !== undefined)
      history = withCall(history, event.client, called.clientSeq, called.input);
    for (const effect of effects) {
      const given = effect.type === 'emit' ? answer(effect.indication) : undefined;
      if (given !== undefined) history = withAnswer(history, given);
    }
    return history;
  };
  const holds = (history: History<Input, Output>): true | string => {
    const verdict = checkLinearizability(model, history);
    if (verdict.verdict === 'unknown')
      throw new LinearizabilityUnknown(`${title}: not decided within ${verdict.steps} search steps`);
    return verdict.verdict === 'ok' || formatIllegal(verdict, format, false);
  };
  return {
    id,
    title,
    ...(part && { part }),
    kind: 'safety',
    observer: { name: `history of ${id}`, start: [], next },
    holds,
  };
}

function withCall<I, O>(history: History<I, O>, client: number, seq: number, input: I): History<I, O> {
  const id = `${client}/${seq}`;
  return history.some((one) => one.id === id)
    ? history
    : [...history, { id, client, input, call: nextTime(history) }];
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
