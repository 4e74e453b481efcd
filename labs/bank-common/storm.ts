import type { Holds, Scenario } from 'harness/author';

/** Seven replicas that all answer each other without a pause exchange about 1,000 messages in 100 ms. */
const MAX_MESSAGES = 5000;
const MAX_PER_REQUEST = 60;

/** Ends a run whose messages multiply. It would take minutes to reach the limit of steps, and to explain that. */
export function hasNoStorm(
  run: Pick<Scenario, 'time' | 'delivered'>,
  ms: number,
  requestCount = (): number => 0,
): Holds {
  let start = { time: 0, delivered: 0 };
  return () => {
    if (run.time - start.time > ms) start = { time: run.time, delivered: run.delivered };
    const max = MAX_MESSAGES + MAX_PER_REQUEST * requestCount();
    return (
      run.delivered - start.delivered <= max ||
      `the replicas got more than ${max} messages within ${ms} ms: their messages multiply`
    );
  };
}
