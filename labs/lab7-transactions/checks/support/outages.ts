/** Long outages show what a server gives up or forgets after some time, or after some number of later transactions. */
import type { NodeId } from 'harness/author';
import { firstOwner, MS, shardsOf } from '../interface.ts';
import { MAX_STEPS } from '../runs.ts';
import { LOCAL_REFUSAL, MOVE, PAYMENT, type Plot, READ, SELF_PAYMENT } from './plots.ts';
import { BETWEEN_AMY_AND_BEN, nthTransfer, Story, type Traffic } from './story.ts';
import { ANSWER_LOST, BOTH_WAYS, beginWithLoss, DECISION_LOST, REQUEST_LOST, type Script } from './sweeps.ts';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
/** The time between two transfers of one `Traffic`. The longest outage has more than 128 of them. */
const BUSY_INTERVAL = 45 * MS;
/** An outage ends early after so many steps, which its run gets in addition. So very short timers cost no points. */
const MAX_OUTAGE_STEPS = 100_000;

/** Another design may need one message more. */
const ALL_POSITIONS = [REQUEST_LOST, ANSWER_LOST, DECISION_LOST, DECISION_LOST + 1];

export interface Outage {
  readonly plot: Plot;
  /** Where the outage begins, among the messages from and to the last server that the request needs. */
  readonly positions: readonly number[];
  readonly ms: number;
  /** What clients ask for meanwhile. By default, the coordinator gets transfers within the shard that no plot uses. */
  readonly traffic?: readonly Traffic[];
}

/** Each is a little longer than a round number, which a server would choose for its timeout. */
const OVER_1_MINUTE = 1.05 * MINUTE;
const OVER_5_MINUTES = 5.1 * MINUTE;
const OVER_10_MINUTES = 10.2 * MINUTE;

/** The coordinator waits for Bob's shard. Ann's shard holds a lock, and commits other transfers meanwhile. */
function whileLocked(plot: Plot): Outage {
  return {
    plot,
    positions: [REQUEST_LOST],
    ms: OVER_5_MINUTES,
    traffic: [{ server: 2, accounts: ['cat', 'amy'] }],
  };
}

/** Each minute takes 2,000 steps or more, so the longer outages begin only where most is at stake. */
export const OUTAGES: readonly Outage[] = [
  ...[PAYMENT, READ].map((plot) => ({ plot, positions: ALL_POSITIONS, ms: OVER_1_MINUTE })),
  // With one shard, nothing is at stake before the decision.
  ...[LOCAL_REFUSAL, SELF_PAYMENT].map((plot) => ({ plot, positions: [DECISION_LOST], ms: OVER_1_MINUTE })),
  whileLocked(READ),
  // Both the coordinator and the shard that has missed its decision commit many later transfers.
  {
    plot: { ...PAYMENT, earlierCount: 10 },
    positions: [DECISION_LOST],
    ms: OVER_10_MINUTES,
    traffic: [{ server: 2, accounts: ['cat', 'cid'] }, BETWEEN_AMY_AND_BEN],
  },
];
/** A transfer stays open, so its coordinator could give up, or Ann's shard could drop its lock. */
export const OPEN_TRANSFER: Outage = whileLocked(PAYMENT);
export const MOVE_OUTAGES: readonly Outage[] = [
  { plot: MOVE, positions: ALL_POSITIONS, ms: OVER_1_MINUTE },
  { plot: MOVE, positions: [ANSWER_LOST], ms: OVER_5_MINUTES },
];

/** What a check does when the link has just failed, and when the outage is over. */
interface OutageSteps {
  readonly atStart?: (story: Story) => void;
  readonly finish: (story: Story) => void;
}

/** Plays each outage from each of its positions. */
export function sweepOutages(outages: readonly Outage[], { atStart, finish }: OutageSteps): Script[] {
  return outages.flatMap((outage) =>
    outage.positions.map((position) => () => {
      const story = new Story(outage.plot, MAX_STEPS + MAX_OUTAGE_STEPS);
      if (!beginWithLoss(story, BOTH_WAYS, position, lastServerOf(story))) return;
      atStart?.(story);
      stayBusy(story, outage);
      finish(story);
    }),
  );
}

function lastServerOf({ plot: { input }, run }: Story): NodeId {
  return input.type === 'move' ? input.to : firstOwner(Math.max(...shardsOf(input)), run.ids);
}

/** Lets the outage pass. Clients pay between other accounts, and rivals keep asking for the locked ones. */
function stayBusy(
  story: Story,
  { plot, ms, traffic = [{ server: plot.coordinator, accounts: ['cat', 'cid'] }] }: Outage,
): void {
  const { run, tally } = story;
  const end = run.time + ms;
  // If the story's client has its answer, it goes on. A server could take its next request as proof that the first one is finished.
  const payers = traffic.map((one, index) => ({
    ...one,
    client: index === 0 && story.isAnswered ? story.client : story.scriptedClient(),
  }));
  story.tempt();
  for (let i = 0; run.time < end && tally.stepCount < MAX_OUTAGE_STEPS; i++) {
    for (const { client, server, accounts } of payers)
      client.ask(server, nthTransfer(i, ...accounts), BUSY_INTERVAL / payers.length);
    story.repeatRivals();
  }
  // For a server that reads its clock instead of counting timers, a much longer outage takes no steps.
  for (const id of run.ids) run.advanceClock(id, DAY);
  run.runFor(BUSY_INTERVAL);
  story.tempt();
}
