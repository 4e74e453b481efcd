/** Reads the theory questions that a lab's authors wrote for oral exams. */

import * as z from 'zod';
import { BrokenLab, builtPart } from '../../course/built-labs.ts';
import type { Lab } from '../../course/catalogue.ts';

const text = z.string().min(1);

const Theory = z.strictObject({
  /** It isn't asked in a course that drops this stage. */
  stage: text.optional(),
  /** A few words for the list of questions. */
  topic: text.optional(),
  question: text,
  good: z.array(text).min(1),
  source: text,
});

/** The questions of oral exams about a lab, written by its authors in `solutions-private/<lab>/oral/questions.ts`. */
export const OralQuestions = z.strictObject({
  theory: z.array(Theory).min(1),
});
export type OralQuestions = z.infer<typeof OralQuestions>;

/** Reads the questions about `lab`. Undefined if it has none, or outside a staff checkout. */
export function readOral(lab: Lab): OralQuestions | undefined {
  const { folder } = lab.manifest;
  const built = builtPart(folder, 'oral');
  if (built === undefined) return undefined;
  const { data, error } = OralQuestions.safeParse(JSON.parse(built));
  if (error === undefined) return data;
  throw new BrokenLab(folder, `solutions-private/${folder}/oral/questions.ts: ${z.prettifyError(error)}`);
}
