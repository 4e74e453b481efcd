/** The record of a failure that later checks repeat. */
import { Requirement, sha256 } from 'harness/core';
import * as z from 'zod';
import type { JudgedLab } from '../../course/catalogue.ts';
import { TOOL } from '../../course/tool.ts';
import { CheckFailure } from './schema.ts';

export const FAILURE_SCHEMA = 'lab-failure/12';

/** A saved failure: enough to repeat it exactly and to draw it. */
export const SavedFailure = z.strictObject({
  schema: z.literal(FAILURE_SCHEMA),
  lab: z.string(),
  check: z.string(),
  /** The `versionOfChecks` that found the failure. Without it, the checks count as changed. */
  checksVersion: z.string().optional(),
  /** The folder whose code failed, relative to the one with `.lab/`. Without it, the failure counts for all folders. */
  folder: z.string().optional(),
  /** Whether it was found in an unscored run. */
  fresh: z.boolean(),
  failure: CheckFailure,
  /** The check passed, but a step broke this requirement. */
  wrongStep: Requirement.shape.id.optional(),
  /** This failure replaced a violation of a guarantee, which may not be fixed. */
  hidesViolation: z.literal(true).optional(),
  /** The check has changed, and has no such run anymore. */
  isOutdated: z.literal(true).optional(),
  /** A replay has the same faults, but other random delays and losses. */
  hasOtherDelays: z.literal(true).optional(),
});
export type SavedFailure = z.infer<typeof SavedFailure>;

/** Whether the check broke a guarantee. Then one passing run doesn't show that it is fixed. */
export function isViolation({ failure, hidesViolation }: SavedFailure): boolean {
  return failure.guarantee !== undefined || hidesViolation === true;
}

export type CheckCode = Pick<JudgedLab, 'checks'>;

/** Changes with the code of a lab's checks, and with the tool that runs them. */
export function versionOfChecks({ checks }: CheckCode): string {
  return sha256(JSON.stringify([TOOL.version, checks.map(({ code }) => code)]));
}

/** If so, the saved values may stand for another run now, such as another script of a series. */
export function haveChecksChanged({ checksVersion }: SavedFailure, now: CheckCode): boolean {
  return checksVersion !== versionOfChecks(now);
}

/** A check can see several wrong steps, so they are saved under this name instead of its id. */
export function nameOfWrongStep(requirement: string): string {
  return `requirement-${requirement.replace(/\W/g, '-')}`;
}
