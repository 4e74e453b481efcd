/**
 * The correct answers of the roles. They are computed from all inputs so far, without state, so that they don't repeat the mistakes
 * that a stateful role can make.
 */
import {
  type Accept,
  type Learn,
  NO_ROUND,
  NO_VALUE,
  type Prepare,
  type PromiseReport,
  quorumOf,
} from '../interface.ts';

export type AcceptorInput = { readonly prepare: Prepare } | { readonly accept: Accept };

/** The answer of acceptor `id` to the last of `inputs`. */
export function acceptorAnswer(
  id: number,
  inputs: readonly AcceptorInput[],
): PromiseReport | Learn | undefined {
  const last = inputs.at(-1);
  const before = inputs.slice(0, -1);
  if (last === undefined) return undefined;
  const highest = highestRound(before);
  if ('accept' in last) {
    const { rnd, val } = last.accept;
    return rnd >= highest ? { from: id, rnd, val } : undefined;
  }
  const { from, crnd } = last.prepare;
  if (crnd <= highest) return undefined;
  const accepted = before.flatMap((input, i) =>
    'accept' in input && input.accept.rnd >= highestRound(before.slice(0, i)) ? [input.accept] : [],
  );
  const { rnd: vrnd, val: vval } = accepted.at(-1) ?? { rnd: NO_ROUND, val: NO_VALUE };
  return { to: from, from: id, rnd: crnd, vrnd, vval };
}

/** Ignored rounds are lower than the highest one, so they don't matter. */
function highestRound(inputs: readonly AcceptorInput[]): number {
  const rounds = inputs.map((input) => ('accept' in input ? input.accept.rnd : input.prepare.crnd));
  return Math.max(NO_ROUND, ...rounds);
}

/** The answer of proposer `id` to the last of `promises`, which have arrived since it moved to the round `crnd`. */
export function proposerAnswer(
  id: number,
  nodeCount: number,
  crnd: number,
  clientValue: string,
  promises: readonly PromiseReport[],
): Accept | undefined {
  const countedIn = (all: readonly PromiseReport[]) => {
    const current = all.filter(({ rnd }) => rnd === crnd);
    return current.filter(({ from }, i) => current.findIndex((other) => other.from === from) === i);
  };
  const counted = countedIn(promises);
  const quorum = quorumOf(nodeCount);
  if (counted.length !== quorum || countedIn(promises.slice(0, -1)).length === quorum) return undefined;
  const highest = counted.reduce((best, promise) => (promise.vrnd > best.vrnd ? promise : best));
  return { from: id, rnd: crnd, val: highest.vrnd === NO_ROUND ? clientValue : highest.vval };
}

/** Whether a quorum has sent learns for the round of the last one. */
export function isLearnable(nodeCount: number, learns: readonly Learn[]): boolean {
  const senders = learns.filter(({ rnd }) => rnd === learns.at(-1)?.rnd).map(({ from }) => from);
  return new Set(senders).size >= quorumOf(nodeCount);
}

/** The answer to the last of `learns`, from a learner that counts only the highest round. */
export function learnerAnswer(nodeCount: number, learns: readonly Learn[]): string | undefined {
  const completesQuorum = ({ rnd }: Learn, index: number) => {
    const soFar = learns.slice(0, index + 1);
    return soFar.every((other) => other.rnd <= rnd) && isLearnable(nodeCount, soFar);
  };
  const first = learns.findIndex(completesQuorum);
  return first >= 0 && first === learns.length - 1 ? learns[first]?.val : undefined;
}
