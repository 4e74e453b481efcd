import type { Explained, SafetyGuarantee, ShownFact } from '../explore/checked-guarantee.ts';
import type { Step } from '../explore/worlds/step.ts';
import { lastWriteBefore, neededAnswers, withOnlyAnswers } from '../linearizability/conflict.ts';
import {
  DEFAULT_FORMAT,
  formatConflict,
  type HistoryFormat,
  nameAmong,
} from '../linearizability/format-violation.ts';
import { LinearizabilityUnknown } from '../linearizability/history-report.ts';
import type { Model } from '../linearizability/model.ts';
import { type Answered, checkAnswers, oppositeAnswers } from '../linearizability/repeated-answers.ts';
import type { Effect } from '../node/effect.ts';
import type { Message } from '../node/node.ts';
import type { Answer } from '../sim/clients.ts';
import {
  type ClientEvent,
  isEventOf,
  operationsOf,
  unaskedAnswer,
  withAnswer,
  withCall,
  withOtherRequest,
} from './client-log.ts';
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
 * One order of all operations explains all answers, also lost and late ones. An operation begins when its request first arrives. If it
 * changes the state, it does so once, and all its answers must fit that moment. A repeated read may have a newer value. The observer holds
 * the requests and all their answers as events.
 */
export function linearizabilityOfEvents<Input, Output, State>({
  id = 'linearizability',
  title = 'Linearizability',
  part,
  model,
  call,
  answer,
  format = DEFAULT_FORMAT,
}: LinearizabilityOptions<Input, Output, State>): SafetyGuarantee<ClientEvent<Input, Output>> {
  type Log = readonly ClientEvent<Input, Output>[];
  type Answers = readonly Answered<Input, Output>[];
  const answerIn = (effect: Effect): Answer<Output> | undefined =>
    effect.type === 'emit' ? answer(effect.indication) : undefined;

  const next = (before: Log, { event, effects }: Step): Log => {
    let log = before;
    if (event.type === 'request') {
      const called = call(event.request);
      log = called
        ? withCall(log, event.client, called.clientSeq, called.input)
        : withOtherRequest(log, event.client, event.request);
    }
    for (const effect of effects) {
      const given = answerIn(effect);
      if (given !== undefined) log = withAnswer(log, given);
    }
    return log;
  };

  /** The answers that break the guarantee. Without `isMinimal`, the one at which the search got stuck is enough. */
  const conflictIn = (log: Log, isMinimal: boolean): { named: Answers; text: string } | undefined => {
    const { calls, answers } = operationsOf(log);
    const { verdict, steps, stuck } = checkAnswers(model, withOnlyAnswers(model, calls, answers));
    if (verdict === 'unknown')
      throw new LinearizabilityUnknown(`${title}: not decided within ${steps} search steps`);
    const blocked = stuck && answers.find((one) => one.return === stuck.at);
    if (stuck === undefined || blocked === undefined) return undefined;
    const opposite = oppositeAnswers(model, answers).find(([first]) => {
      const others = answers.filter(({ id }) => id !== first.id);
      return checkAnswers(model, withOnlyAnswers(model, calls, others)).verdict !== 'illegal';
    });
    if (opposite !== undefined) return { named: opposite, text: formatConflict(opposite, format) };
    const named = isMinimal
      ? neededAnswers(model, answers, blocked, (kept, budget) =>
          checkAnswers(model, withOnlyAnswers(model, calls, kept), { budget }),
        )
      : [blocked];
    const isRepeat = answers.some((one) => one !== blocked && one.id === blocked.id);
    return {
      named,
      text: formatConflict(named, format, isRepeat ? undefined : { blocked, state: stuck.state }),
    };
  };

  let passed: Log = [];
  const holds = (log: Log): true | string => {
    const unasked = unaskedAnswer(log);
    if (unasked !== undefined)
      return `request ${unasked.seq} of client ${unasked.client} was answered before any node got it`;
    // A new call can't break the guarantee.
    const isKnown =
      log.length >= passed.length &&
      log.every((one, i) => (i < passed.length ? one === passed[i] : one.type === 'call'));
    const conflict = isKnown ? undefined : conflictIn(log, false);
    if (conflict === undefined) passed = log;
    return conflict?.text ?? true;
  };

  const explain = (log: Log): Explained<ClientEvent<Input, Output>> | undefined => {
    const shown = (time: number | undefined, name?: string): ShownFact<ClientEvent<Input, Output>>[] => {
      const fact = log[time ?? -1];
      if (fact === undefined) return [];
      const isEffect = (effect: Effect): boolean => {
        const given = answerIn(effect);
        return given !== undefined && isEventOf(given, fact);
      };
      const mark =
        name === undefined
          ? undefined
          : { client: String(fact.client), name, isAnswer: fact.type !== 'call' };
      return [{ fact, isEffect, mark }];
    };
    const unasked = unaskedAnswer(log);
    if (unasked !== undefined) return { text: String(holds(log)), facts: shown(log.indexOf(unasked), '') };
    const conflict = conflictIn(log, true);
    if (conflict === undefined) return undefined;
    const { named, text } = conflict;
    const facts = named
      .filter((one) => nameAmong(named, one) !== undefined)
      .flatMap((one) => [one.call, one.return].flatMap((time) => shown(time, nameAmong(named, one))));
    const [first, second] = named;
    const write = first && !second ? lastWriteBefore(model, operationsOf(log).answers, first) : undefined;
    return { text, facts: facts.concat(shown(write?.call), shown(write?.return)) };
  };

  return {
    id,
    title,
    ...(part && { part }),
    kind: 'safety',
    observer: { name: `events of ${id}`, start: [], next },
    holds,
    explain,
  };
}
