import type { Fingerprints } from './inputs.ts';

/**
 * What is built separately. `lab` is the manifest with all checks, and `public` the same without hidden checks. The others don't affect
 * scores, so they neither change the hash of a lab nor stop its grading when they are broken. `manifest` can be built before the starter code
 * is generated.
 */
export type Part = 'lab' | 'public' | 'manifest' | 'labels' | 'oral' | 'example' | 'starter' | 'check-hashes';

/** The part `check-hashes`, for the audit's store of outcomes. */
export interface CheckHashes {
  /** The hash of the code of all bundled checks. */
  readonly all: string;
  readonly byId: readonly (readonly [id: string, hash: string])[];
}

export interface Built {
  readonly text: string;
  readonly inputs: Fingerprints;
}

export type Answer = Built | { readonly problem: string };

/** Not the standard output, where a lab may print. */
export const ANSWER_FD = 3;

/** For a part that labs needn't have: the path that exists if they do. */
export function optionalSource(folder: string, part: Part): string | undefined {
  if (part === 'labels') return `labs/${folder}/labels.ts`;
  if (part === 'starter') return `solutions-private/${folder}/solution`;
  if (part === 'oral') return `solutions-private/${folder}/oral/questions.ts`;
  return part === 'example' ? `solutions-private/${folder}/example` : undefined;
}
