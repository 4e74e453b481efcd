import * as z from 'zod';
import type { Stall } from '../load/stall.ts';
import type { Reply } from './protocol.ts';

const error = z.object({
  name: z.string(),
  message: z.string(),
  stack: z.string(),
  code: z.string().optional(),
  missing: z.string().optional(),
});

/** Validates replies of a student's process. It is apart from the types so that the process doesn't load Zod. */
export const ReplySchema: z.ZodType<Reply> = z.discriminatedUnion('type', [
  z.object({ type: z.literal('loaded') }),
  z.object({
    type: z.literal('returned'),
    id: z.int(),
    value: z.unknown().optional(),
    lastExport: z.string().optional(),
  }),
  z.object({ type: z.literal('threw'), id: z.int(), error, lastExport: z.string().optional() }),
  z.object({ type: z.literal('mismatch'), mismatch: z.object({ name: z.string(), text: z.string() }) }),
  z.object({ type: z.literal('emitted'), value: z.unknown().optional() }),
  z.object({ type: z.literal('activity'), json: z.string() }),
  z.object({ type: z.literal('crashed'), error }),
]);

export const SignedLine = z.looseObject({ token: z.string() });

/** The report of a watchdog. It needs no token: a submission that forges it only fails its own check. */
export const StallSchema = z.object({
  type: z.literal('stalled'),
  cause: z.enum(['loop', 'memory']),
  frames: z
    .array(z.object({ fn: z.string(), line: z.int().positive(), column: z.int().positive() }))
    .readonly(),
}) satisfies z.ZodType<Stall>;
