import * as z from 'zod';

/** What the nodes of a lab promise together. Only the outcome of a run can break it, never a single step. */
export const Guarantee = z.strictObject({
  id: z.string().regex(/^[a-z][a-z0-9-]*$/, 'an id consists of lower-case words, separated by dashes'),
  title: z.string().min(1),
  /** `safety` holds in every run, and `progress` once the faults have stopped. */
  kind: z.enum(['safety', 'progress']),
  /** The run has used a feature of this optional part, although its check belongs to another one. That part pays for the failure. */
  part: z.string().optional(),
});
export type Guarantee = z.infer<typeof Guarantee>;

/** A guarantee that a run broke. `text` says how: `nodes 0 and 2 decided different values`. */
export const BrokenGuarantee = z.object({
  id: z.string(),
  kind: Guarantee.shape.kind,
  text: z.string(),
  part: Guarantee.shape.part,
});
export type BrokenGuarantee = z.infer<typeof BrokenGuarantee>;

/** What a check expects: a guarantee, or the name of another property. */
export type Claim = string | Guarantee;

export function titleOf(claim: Claim): string {
  return typeof claim === 'string' ? claim : claim.title;
}

/** The field of a failure that names its guarantee, if `claim` is one. */
export function broken(claim: Claim | undefined, text: string): { readonly guarantee?: BrokenGuarantee } {
  if (typeof claim !== 'object') return {};
  const { id, kind, part } = claim;
  return { guarantee: { id, kind, text, ...(part !== undefined && { part }) } };
}
