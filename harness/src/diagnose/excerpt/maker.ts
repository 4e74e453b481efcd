/**
 * Finds the code that made a message or an indication: where its step gave it its type. So `broadcast` and an outbox don't count.
 * Neither does a helper such as `decide(value)`, which gets all fields as arguments and tests none of them.
 */
import { ownValue } from '../../sim/engine/own-value.ts';
import { isData } from '../graph/brief.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { guardOf } from './conditions.ts';
import { stackOf, trailOf } from './trail.ts';

export function makerOf(message: unknown, send: Evaluation, run: RecordedRun): Evaluation {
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
