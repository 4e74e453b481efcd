/** In release 1, manifests listed the checks, and check files declared them with `labTest`. */
import * as z from 'zod';
import type { CheckSpec } from '../checks/lab-test.ts';
import { LabManifest as Current } from '../checks/manifest.ts';

const Part = Current.shape.parts.element;

/** @deprecated Declare checks with `checksOf`. */
export const CheckEntry = z.strictObject({
  id: Part.shape.id,
  title: z.string().min(1),
  points: z.int().min(0).max(100),
  hint: z.string().min(1),
});
export type CheckEntry = z.infer<typeof CheckEntry>;

/** A lab's manifest. `parts[].checks` is deprecated. */
export const LabManifest = Current.extend({
  parts: z.array(Part.extend({ checks: z.array(CheckEntry).optional() })).min(1),
});
export type LabManifest = z.infer<typeof LabManifest>;

/** @deprecated Declare hidden checks with `checksOf`. */
export const HiddenManifest = z.strictObject({
  id: Current.shape.id,
  parts: z.array(z.strictObject({ id: Part.shape.id, checks: z.array(CheckEntry) })).min(1),
});
export type HiddenManifest = z.infer<typeof HiddenManifest>;

/** `defineLab`, which here also accepts `parts[].checks`. */
export function defineLab(manifest: z.input<typeof LabManifest>): LabManifest {
  return LabManifest.parse(manifest);
}

/** @deprecated Declare hidden checks with `checksOf`. */
export function defineHidden(manifest: z.input<typeof HiddenManifest>): HiddenManifest {
  return HiddenManifest.parse(manifest);
}

/** The checks that a manifest lists, as `checksOf` would declare them. */
export function listedChecks({ parts }: LabManifest | HiddenManifest): (CheckSpec & CheckEntry)[] {
  return parts.flatMap(({ id, checks = [] }) => checks.map((check) => ({ ...check, part: id })));
}
