/** The calm ending of Lab 5's random runs. */
import type { Holds } from 'harness/author';
import { expectCalmBank } from '../../../bank-common/expectations.ts';
import { type Bank, MS } from '../runs.ts';

/** A leader that is far behind may need a retry for each round that it has missed. */
const WITHIN = 300 * MS;

/** The waiting clients get their answers. From the stage of catching up on, no replica stays behind. */
export function expectCalm(
  bank: Bank,
  { catchesUp = true, stays = MS }: { readonly catchesUp?: boolean; readonly stays?: number } = {},
): void {
  const { run, facts, outcomes } = bank;
  const haveCaughtUp: Holds = () => {
    const { up } = run;
    const executed = Math.max(...up.map((id) => outcomes.executed(id)));
    // A leader can't know what a rival has decided since its phase 1, if that rival crashed before it told anyone.
    const members = facts.replicasOf(executed + 1).filter((id) => up.includes(id));
    const reached = Math.max(executed, ...members.map(bank.inheritedBy));
    const replicas = facts.replicasOf(reached + 1).filter((id) => up.includes(id));
    return outcomes.caughtUp(() => replicas, Math.min(reached, outcomes.lastRequested))();
  };
  expectCalmBank(bank, { goals: catchesUp ? [haveCaughtUp] : [], within: WITHIN, stays });
}
