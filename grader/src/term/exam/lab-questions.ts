import * as z from 'zod';
import { BrokenLab, builtPart } from '../../course/built-labs.ts';
import type { Lab } from '../../course/catalogue.ts';

const text = z.string().min(1);

/** A run that questions can be about: the check with this id in the lab's `oral/` folder. */
const Scenario = z.strictObject({
  id: z.string().regex(/^oral-[a-z0-9-]+$/),
  title: text,
  /** Describes the setup to the student, in one or two sentences. */
  setting: text,
  /** Questions are only about messages of these types. */
  messages: z.array(text).min(1),
  /** And about these timers. */
  timers: z.array(text).default([]),
  /** Questions are about steps up to this time, in ms. */
  asksUntil: z.int().positive(),
  /** Ignored. */
  endsAt: z.int().positive().optional(),
});

const Theory = z.strictObject({
  /** It isn't asked in a course that drops this stage. */
  stage: text.optional(),
  question: text,
  good: z.array(text).min(1),
  source: text,
});

/** The questions of oral exams about a lab, written by its authors in `solutions-private/<lab>/oral/questions.ts`. */
export const OralQuestions = z.strictObject({
  scenarios: z.array(Scenario).default([]),
  /** Kinds of questions that earlier releases asked. They are ignored. */
  quorum: z.unknown().optional(),
  outcome: z.unknown().optional(),
  rules: z.unknown().optional(),
  theory: z.array(Theory).min(1),
});
export type OralQuestions = z.infer<typeof OralQuestions>;

const Built = z.object({
  questions: OralQuestions,
  checks: z.array(z.object({ name: z.string(), code: z.string() })),
});

/** The questions of a lab, and the check files with its scenarios. */
export type OralLab = z.infer<typeof Built>;

/** Reads the questions about `lab`. Undefined if it has none, or outside a staff checkout. */
export function readOral(lab: Lab): OralLab | undefined {
  const { folder } = lab.manifest;
  const built = builtPart(folder, 'oral');
  if (built === undefined) return undefined;
  const { data, error } = Built.safeParse(JSON.parse(built));
  if (error === undefined) return data;
  throw new BrokenLab(folder, `solutions-private/${folder}/oral/questions.ts: ${z.prettifyError(error)}`);
}
