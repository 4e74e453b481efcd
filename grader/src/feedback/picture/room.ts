/** Makes room in a short picture for its faults, so that they don't make it longer. */
import { isCrashOrRestart, runsHandler, type TraceStep } from 'harness/trace';
import { isCutOff } from './effects.ts';
import { type Facts, factsOf, receivedBy } from './facts.ts';
import { faultsBefore } from './faults.ts';
import type { Picture, Row } from './row.ts';

/** Faults may lengthen a picture up to so many rows. Beyond that, other rows give way. */
const MAX_ROOMY_ROWS = 10;

/** Draws the `shown` steps. Gaps count the `restarts` that aren't among them. */
type Draw = (shown: readonly TraceStep[], facts: Facts, restarts?: readonly TraceStep[]) => Picture;

/** Draws these steps and the faults. If room is short, some restarts are only counted, and then the least important rows give way. */
export function withFaults(shown: readonly TraceStep[], facts: Facts, draw: Draw): Picture {
  const { all, needed } = faultsBefore(shown, facts);
  const complete = draw([...shown, ...all], facts);
  const hasMore =
    all.some((one) => !shown.includes(one)) || facts.keys.some((key) => key.missed !== undefined);
  if (!hasMore) return complete;
  const maxRows = Math.max(MAX_ROOMY_ROWS, rowCountWithoutFaults(shown, facts, draw));
  if (complete.rows.length <= maxRows) return complete;
  const restarts = all.filter(({ event }) => event.type === 'start');
  const fitted = (steps: readonly TraceStep[], picture: Picture): Picture => {
    if (picture.rows.length <= maxRows) return picture;
    for (const row of picture.rows.filter((one) => canGiveWay(one, facts)).sort((a, b) => b.rank - a.rank)) {
      const fewer = steps.filter(({ step }) => !row.steps.some((one) => one.step === step));
      if (fewer.length === steps.length) continue;
      const shorter = draw(fewer, facts, restarts);
      if (shorter.rows.length < picture.rows.length) return fitted(fewer, shorter);
    }
    return picture;
  };
  const steps = [...shown, ...needed];
  return fitted(steps, draw(steps, facts, restarts));
}

function rowCountWithoutFaults(shown: readonly TraceStep[], facts: Facts, draw: Draw): number {
  const keys = facts.keys.map((key) => ({ ...key, missed: undefined }));
  const steps = shown.filter(
    (one) => !(facts.keyOf(one)?.isContext && facts.keyOf(one)?.missed !== undefined),
  );
  return draw(steps, factsOf({ ...facts, keys }, 'brief')).rows.length;
}

/** Only a row that merely leads up to the most important step can go, and none that shows a fault, or what a cut or a stall lost. */
function canGiveWay({ steps, arrows }: Row, facts: Facts): boolean {
  const isMinor = (step: TraceStep): boolean => {
    const { isContext = false, note, missed } = facts.keyOf(step) ?? { isContext: true };
    const isEarlier = step.step < (facts.keys[0]?.step ?? 0);
    return (
      isEarlier && isContext && !note && missed === undefined && runsHandler(step) && !isCrashOrRestart(step)
    );
  };
  const own = steps.flatMap(({ step }) => facts.numbered(step) ?? []);
  const crossed = arrows.some((one) => one.isLost) ? own.flatMap((one) => receivedBy(one, facts) ?? []) : [];
  const showsCut = [...own.flatMap(facts.sentBy), ...crossed].some(isCutOff);
  return own.length > 0 && own.every(isMinor) && !showsCut;
}
