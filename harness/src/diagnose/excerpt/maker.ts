/**
 * Finds the code that made a message or an indication: where its step gave it its type. So `broadcast` and an outbox don't count.
 * Neither does a helper such as `decide(value)`, which gets all fields as arguments and tests none of them.
 */
import type { Effect } from '../../node/effect.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import { isData } from '../graph/brief.ts';
import type { RecordedRun } from '../graph/record.ts';
import { type Evaluation, payloadOf } from '../graph/recorder.ts';
import { guardOf } from './conditions.ts';
import { stackOf, trailOf } from './trail.ts';

/** The line that sent the effect, if that is in the call which made it. Otherwise the line that made it. */
export function senderOf(effect: Effect, send: Evaluation, run: RecordedRun): Evaluation {
  const maker = makerOf(payloadOf(effect), send, run);
  const isSameStatement = (one: Evaluation): boolean => one.begin <= maker.begin && maker.end <= one.end;
  const sender = stackOf(send).find(({ call }) => call === maker.call);
  const isSameBranch = sender !== undefined && guardOf(sender, run) === guardOf(maker, run);
  return isSameBranch && !isSameStatement(sender) ? sender : maker;
}

function makerOf(message: unknown, send: Evaluation, run: RecordedRun): Evaluation {
  const { graph } = run;
  if (!isData(message)) return send;
  const trailTo = (key: string): readonly Evaluation[] => {
    const writer = graph.writerOf(message, key, ownValue(message, key), Number.POSITIVE_INFINITY);
    return writer === undefined ? [] : trailOf(writer, graph);
  };
  const fields = Object.keys(message)
    .filter((key) => key !== 'type')
    .map(trailTo);
  const isInHelper = (one: Evaluation): boolean => {
    const isArgument = (origin: Evaluation): boolean => one.call.caller?.parts?.includes(origin) === true;
    const guard = guardOf(one, run);
    const isTested = guard && graph.readsOf(guard).some((read) => graph.originsOf(read).some(isArgument));
    return !isTested && fields.length > 0 && fields.every((trail) => trail.some(isArgument));
  };
  const typed = trailTo('type').findLast(({ call }) => call.step === send.call.step) ?? send;
  return stackOf(typed).find((one) => !isInHelper(one)) ?? typed;
}
