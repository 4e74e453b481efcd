/** The correct answers of the roles, computed from all their inputs so far, without any state. */
import {
  type Accept,
  ALPHA,
  type Decision,
  type Learn,
  NO_OP,
  NO_ROUND,
  type Prepare,
  type PromiseReport,
  type PromiseSlot,
  quorumOf,
  type Value,
} from '../interface.ts';

export type AcceptorInput =
  | { readonly prepare: Prepare }
  | { readonly accept: Accept }
  | { readonly forget: number };

/** The answer of acceptor `id` to the last input. */
export function acceptorAnswer(
  id: number,
  inputs: readonly AcceptorInput[],
): PromiseReport | Learn | undefined {
  const last = inputs.at(-1);
  if (last === undefined || 'forget' in last) return undefined;
  const { seen, forgotten, accepted } = knownAfter(inputs.slice(0, -1));
  if ('accept' in last) {
    const { slot, rnd, val } = last.accept;
    return rnd >= seen && slot > forgotten ? { from: id, slot, rnd, val } : undefined;
  }
  const { from, slot: first, crnd } = last.prepare;
  if (crnd <= seen || first <= forgotten) return undefined;
  const slots = [...new Set(accepted.map(({ slot }) => slot))]
    .filter((slot) => slot >= first)
    .sort((a, b) => a - b)
    .flatMap((slot): PromiseSlot[] => {
      const one = accepted.findLast((other) => other.slot === slot);
      return one === undefined ? [] : [{ slot, vrnd: one.rnd, vval: one.val }];
    });
  return { slots, rnd: crnd, from: id, to: from };
}

/** The highest round, the last forgotten slot, and all accepted messages in order. */
function knownAfter(inputs: readonly AcceptorInput[]) {
  let seen = NO_ROUND;
  let forgotten = 0;
  const accepted: Accept[] = [];
  for (const input of inputs) {
    if ('forget' in input) forgotten = Math.max(forgotten, input.forget);
    else if ('prepare' in input) {
      if (input.prepare.slot > forgotten) seen = Math.max(seen, input.prepare.crnd);
    } else if (input.accept.rnd >= seen && input.accept.slot > forgotten) {
      seen = input.accept.rnd;
      accepted.push(input.accept);
    }
  }
  return { seen, forgotten, accepted };
}

/** An input of a proposer since it started its round. */
export type ProposerInput =
  | { readonly promise: PromiseReport }
  | { readonly adu: number }
  | { readonly propose: Value };

/** The answer of proposer `id` to the last input. It started round `crnd` when the slots up to `adu` were decided. */
export function proposerAnswer(
  id: number,
  nodeCount: number,
  crnd: number,
  adu: number,
  inputs: readonly ProposerInput[],
): readonly Accept[] | Accept | undefined {
  const last = inputs.at(-1);
  if (last === undefined || 'adu' in last) return undefined;
  const at = quorumAt(nodeCount, crnd, inputs);
  if (at < 0) return undefined;
  const bound = boundOf(id, crnd, aduAt(adu, inputs.slice(0, at)), counted(crnd, inputs.slice(0, at + 1)));
  if ('promise' in last) return at === inputs.length - 1 ? bound : undefined;
  let next = Math.max(aduAt(adu, inputs.slice(0, at)), ...bound.map(({ slot }) => slot)) + 1;
  for (let i = at + 1; i < inputs.length; i++) {
    const input = inputs[i];
    if (input === undefined || !('propose' in input)) continue;
    const decided = aduAt(adu, inputs.slice(0, i));
    const slot = Math.max(next, decided + 1);
    const isOpen = slot <= decided + ALPHA;
    if (i === inputs.length - 1)
      return isOpen ? { from: id, slot, rnd: crnd, val: input.propose } : undefined;
    if (isOpen) next = slot + 1;
  }
  return undefined;
}

function aduAt(adu: number, inputs: readonly ProposerInput[]): number {
  const last = inputs.findLast((input) => 'adu' in input);
  return last !== undefined && 'adu' in last ? last.adu : adu;
}

/** The first promise of each node for this round. */
function counted(crnd: number, inputs: readonly ProposerInput[]): readonly PromiseReport[] {
  const promises = inputs.flatMap((input) =>
    'promise' in input && input.promise.rnd === crnd ? [input.promise] : [],
  );
  return promises.filter(({ from }, i) => promises.findIndex((other) => other.from === from) === i);
}

/** The index of the promise that completes a quorum, or -1. */
function quorumAt(nodeCount: number, crnd: number, inputs: readonly ProposerInput[]): number {
  return inputs.findIndex(
    (input, i) => 'promise' in input && counted(crnd, inputs.slice(0, i + 1)).length === quorumOf(nodeCount),
  );
}

function boundOf(
  id: number,
  crnd: number,
  adu: number,
  promises: readonly PromiseReport[],
): readonly Accept[] {
  const reports = promises.flatMap(({ slots }) => slots);
  const accepts: Accept[] = [];
  for (let slot = adu + 1; slot <= Math.max(0, ...reports.map((report) => report.slot)); slot++) {
    const [first, ...others] = reports.filter((report) => report.slot === slot);
    const highest =
      first && others.reduce((best, report) => (report.vrnd > best.vrnd ? report : best), first);
    accepts.push({ from: id, slot, rnd: crnd, val: highest?.vval ?? NO_OP });
  }
  return accepts;
}

export type LearnerInput = { readonly learn: Learn } | { readonly forget: number };

/** The answer of a learner to the last input. */
export function learnerAnswer(nodeCount: number, inputs: readonly LearnerInput[]): Decision | undefined {
  const last = inputs.at(-1);
  if (last === undefined || 'forget' in last) return undefined;
  const { slot, val } = last.learn;
  if (inputs.some((input) => 'forget' in input && input.forget >= slot)) return undefined;
  const heard = inputs.flatMap((input) =>
    'learn' in input && input.learn.slot === slot ? [input.learn] : [],
  );
  const isDecidedBy = ({ rnd }: Learn, i: number): boolean => {
    const before = heard.slice(0, i + 1);
    const acceptors = new Set(before.filter((other) => other.rnd === rnd).map(({ from }) => from));
    return acceptors.size >= quorumOf(nodeCount) && before.every((other) => other.rnd <= rnd);
  };
  return heard.findIndex(isDecidedBy) === heard.length - 1 ? { slot, val } : undefined;
}
