/** The requests that stories are about. Each kind puts something else at stake, and a server may take a shortcut for each. */
import type { NodeId } from 'harness/author';
import { type Input, move, read, transfer } from './requests.ts';

/** What a story is about: one request to one server. */
export interface Plot {
  readonly input: Input;
  readonly coordinator: NodeId;
  readonly serverCount: number;
  /** The request has been answered before, so the story is about its copy. */
  readonly isRepeated?: boolean;
  /** Another client's request, which reaches the coordinator just before. */
  readonly companion?: Input;
  /** The coordinator has served so many transfers before. */
  readonly earlierCount?: number;
}

/** The coordinator owns none of the shards, so each message crosses the network. */
function plotOf(input: Input): Plot {
  return { input, coordinator: 2, serverCount: 3 };
}

export const PAYMENT: Plot = plotOf(transfer('ann', 'bob', 30));
export const READ: Plot = plotOf(read('ann', 'bob'));
const REFUSAL: Plot = plotOf(transfer('ann', 'bob', 120));
/** Within one shard, no second shard has a receipt that could make up for a lost one. */
export const LOCAL_REFUSAL: Plot = plotOf(transfer('ann', 'amy', 120));
export const SELF_PAYMENT: Plot = plotOf(transfer('ann', 'ann', 5));
export const MOVE: Plot = { input: move(0, 1, 1), coordinator: 0, serverCount: 3 };

export const TRANSFERS: readonly Plot[] = [
  PAYMENT,
  // A balance of 0 is easily taken for a missing one.
  plotOf(transfer('ann', 'amy', 100)),
  { ...plotOf(transfer('ann', 'amy', 30)), isRepeated: true },
];
export const REFUSALS: readonly Plot[] = [REFUSAL, LOCAL_REFUSAL, SELF_PAYMENT];
/** Each shard has two locks at once. */
export const TWO_PAYMENTS: Plot = { ...PAYMENT, companion: transfer('ben', 'amy', 9) };
/** Two transactions want Bob's account, so one of them aborts. */
export const CONFLICT: Plot = { ...PAYMENT, companion: transfer('ben', 'bob', 9) };
export const ALL_PLOTS: readonly Plot[] = [...TRANSFERS, READ, TWO_PAYMENTS, ...REFUSALS];

/** One plot for each kind of request, for the stories that take many steps. */
export const MAIN_PLOTS: readonly Plot[] = [PAYMENT, READ, LOCAL_REFUSAL, SELF_PAYMENT];
/** Each kind of request, on accounts other than those of Amy and Ben. */
export const WITHOUT_AMY_AND_BEN: readonly Plot[] = [PAYMENT, READ, REFUSAL, SELF_PAYMENT];

/** The plots as they are, and then with a coordinator that owns Ann's shard. */
export function atBothCoordinators(plots: readonly Plot[]): Plot[] {
  return plots.concat(plots.map((plot) => ({ ...plot, coordinator: 0 })));
}

/** All shards then share one disk. */
export function onOneServer(plot: Plot): Plot {
  return { ...plot, coordinator: 0, serverCount: 1 };
}
