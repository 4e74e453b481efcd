/** The lines behind messages that go back and forth. */
import { nameOf } from '../../evidence/steps.ts';
import type { TraceStep } from '../../sim/traces/trace.ts';
import type { RecordedRun } from '../graph/record.ts';
import { type Evaluation, labelOf } from '../graph/recorder.ts';
import { guardOf } from './conditions.ts';
import { stackOf } from './trail.ts';

/** If a step and the one that sent its message answer each other: both answers, its own first. */
export function exchangeAt(step: number, run: RecordedRun): readonly [Evaluation, Evaluation] | undefined {
  const last = run.steps[step - 1];
  const sender = last?.event.type === 'deliver' ? run.steps[(last.event.send ?? 0) - 1] : undefined;
  if (last === undefined || sender?.event.type !== 'deliver') return undefined;
  const [own, other] = [answerIn(last, sender, run), answerIn(sender, last, run)];
  return own && other && [own, other];
}

/** The line of the handler that sent what `receiver` gets. Functions around the handler only dispatch, so no condition guards their calls. */
function answerIn({ step }: TraceStep, receiver: TraceStep, run: RecordedRun): Evaluation | undefined {
  const send = run.graph
    .effectsIn(step)
    .find(
      (one) =>
        one.effect.type === 'send' &&
        one.effect.to === receiver.node &&
        labelOf(one) === nameOf(receiver.event),
    )?.during;
  return send && (stackOf(send).findLast((one) => guardOf(one, run)) ?? send);
}
