import * as z from 'zod';

export const DEFAULT_FAULTS = ['isolate', 'restart', 'loss', 'delay', 'duplication'] as const;
export const ADVERSARY_FAULTS = [...DEFAULT_FAULTS, 'late-requests'] as const;
/** With `late-requests`, a request that a node got during `play` can arrive again at any node, until `play` ends. */
export type AdversaryFault = (typeof ADVERSARY_FAULTS)[number];

/** Bit `i` selects message number `i` of a handler. */
const messages = z.int();

/** What the adversary does after a handler, before its messages are routed. */
const Action = z.discriminatedUnion('type', [
  z.object({ type: z.literal('isolate'), node: z.int(), ms: z.int() }),
  /** If the node that just ran is among `nodes`, only so many of its effects happen. */
  z.object({ type: z.literal('restart'), nodes: z.array(z.int()).readonly(), afterEffects: z.int() }),
  z.object({ type: z.literal('loss'), messages }),
  z.object({ type: z.literal('delay'), messages, ms: z.int() }),
  z.object({ type: z.literal('duplication'), messages, ms: z.int() }),
  /** A copy of an earlier message arrives now. */
  z.object({ type: z.literal('late'), node: z.int(), message: z.string() }),
  /** A copy of a client's request arrives after `ms`. `index` counts its different requests, from 0. */
  z.object({ type: z.literal('late-request'), node: z.int(), client: z.int(), index: z.int(), ms: z.int() }),
  /** One of the check's own moves. */
  z.object({ type: z.literal('own'), name: z.string(), node: z.int(), choice: z.int() }),
]);
export type Action = z.infer<typeof Action>;

/** An action at the `count`th step of a `kind` on a `node`. Unlike a step number, this survives the removal of other moves. */
export const Move = z.object({ node: z.int(), kind: z.string(), count: z.int(), action: Action });
export type Move = z.infer<typeof Move>;

/** Everything that determines the moves of an adversary, as plain data. */
export interface AdversaryPlan {
  readonly faults: readonly AdversaryFault[];
  /** About how long nodes wait before they retry, in ms. Faults last up to a few times as long. */
  readonly timeout: number;
  /** From each `step` of the run on, moves are drawn with another seed. Ascending. */
  readonly seeds: readonly { readonly step: number; readonly seed: number }[];
  /** Make exactly these moves, and draw none. */
  readonly moves?: readonly Move[];
}

/** The same moves before `step`, and other ones from then on. */
export function branchAt(plan: AdversaryPlan, step: number, seed: number): AdversaryPlan {
  return { ...plan, seeds: [...plan.seeds.filter((one) => one.step < step), { step, seed }] };
}
