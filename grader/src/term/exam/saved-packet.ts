import { existsSync } from 'node:fs';
import { Trace } from 'harness/runtime';
import * as z from 'zod';
import { LAB_ID } from '../../course/policy/lab-id.ts';
import { upgradePacket } from '../../files/formats/check-values.ts';
import { anyVersion } from '../../files/formats/versions.ts';
import { readJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import { Change, FailingRun } from './run-records.ts';

/** The fields of a packet that replaying requires. */
const SavedPacket = z.object({
  schema: z.literal('oral-packet/1'),
  lab: z.object({ id: z.string().regex(LAB_ID) }),
  group: z.object({ name: z.string() }),
  result: z
    .object({
      commit: z.string(),
      checks: z.array(
        z.object({
          id: z.string(),
          failure: FailingRun.optional(),
          hasOtherDelays: z.literal(true).optional(),
          isOutdated: z.literal(true).optional(),
        }),
      ),
    })
    .optional(),
  questions: z.array(
    z.object({
      question: z.string(),
      run: z
        .object({
          scenario: z.string(),
          setting: z.string(),
          change: Change,
          until: z.int().optional(),
          trace: Trace.optional(),
        })
        .optional(),
    }),
  ),
});

/** Reads a packet of any version. Throws `UsageError` if it is missing or invalid. */
export function readPacket(file: string): z.infer<typeof SavedPacket> {
  if (!existsSync(file)) throw new UsageError(`Packet not found: ${file}`);
  return readJson(file, anyVersion('oral-packet/1', SavedPacket, upgradePacket), { limit: 'result' });
}

/** Whether a repeated run has the steps that the packet shows before the change. */
export function startsAlike(shown: Trace, until: number, repeated: Trace): boolean {
  const steps = new Map(repeated.steps.map((step) => [step.step, step]));
  return shown.steps.every(({ step, time, node }) => {
    const other = steps.get(step);
    return step > until || other === undefined || (other.time === time && other.node === node);
  });
}
