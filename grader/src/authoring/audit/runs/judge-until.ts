/** Judges code only until a check settles a question. */
import { type CheckJob, type Finding, hasFinding, type Outcome } from 'harness/runtime';
import type { ExpectedCheck, Lab } from '../../../course/catalogue.ts';
import { canLimit } from '../../../judging/points/limit.ts';
import { type Entry, judgeMany, type Outcomes } from './judge-many.ts';

type StopAt = NonNullable<Entry['stopAt']>;

interface Stopped {
  readonly outcomes: Outcomes;
  /** The outcome that it stopped at. */
  readonly stop: Outcome | undefined;
}

/** Stops when the score is limited. */
export function limited(lab: Lab): StopAt {
  return (check: ExpectedCheck): Finding | undefined =>
    canLimit(lab, check) ? (check.isBasic ? 'failure' : 'unsafe') : undefined;
}

/** Like `judgeMany`, but it explains no failure, and no entry is skipped because of others. */
export async function judgeUntil<E extends Entry>(
  lab: Lab,
  entries: readonly E[],
  job: Partial<CheckJob>,
  workers?: number,
): Promise<(E & Stopped)[]> {
  const judged: (E & Stopped)[] = [];
  for (const entry of await judgeMany(lab, entries, { ...job, skipsExplaining: true }, workers)) {
    const { checks, outcomes, stopAt } = entry;
    const [stop] = checks.flatMap((check) => {
      const [outcome, finding] = [outcomes.get(check.id), stopAt?.(check)];
      return outcome && finding && hasFinding(outcome, finding) ? outcome : [];
    });
    // A judge gives up after a few checks have ended its process.
    const isSkipped = stop === undefined && outcomes.size < checks.length && entries.length > 1;
    judged.push(...(isSkipped ? await judgeUntil(lab, [entry], job) : [{ ...entry, stop }]));
  }
  return judged;
}
