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
  /** If not empty, questions about the next event are about these timers instead of messages. */
  timers: z.array(text).default([]),
  /** Questions are about steps up to this time, in ms. Later steps only show how the run ends. */
  asksUntil: z.int().positive(),
  /** When the run ends, in simulated ms. */
  endsAt: z.int().positive(),
});

/** A rule of the algorithm, and how to find the lines that implement it. */
const Rule = z.strictObject({
  /**
   * Functions that may implement it, such as `Acceptor.handlePrepare`. The first one with a matching line is
   * used. Don't name a class: similar lines of its other functions may implement other rules.
   */
  functions: z.array(text).min(1),
  /** If none of them has a matching line, also search functions that they call in the same file. */
  calls: z.boolean().default(false),
  /** A regular expression for such a line. It should rather miss a line than match one that implements another rule. */
  line: text,
  /** The question if no line is found. */
  otherwise: text,
  good: z.array(text).min(1),
});

const Theory = z.strictObject({ question: text, good: z.array(text).min(1), source: text });

/** The questions of oral exams about a lab, written by its authors in `solutions-private/<lab>/oral/questions.ts`. */
export const OralQuestions = z.strictObject({
  scenarios: z.array(Scenario),
  /** A run with quorums that are smaller by one node, for labs with quorums. */
  quorum: z
    .strictObject({
      id: z.string().regex(/^oral-[a-z0-9-]+$/),
      setting: text,
      question: text,
      good: z.array(text).min(1),
    })
    .optional(),
  /** Asks for the end of a changed run. It follows "At 6000 ms,". */
  outcome: text.default('what has each node reported last?'),
  rules: z.array(Rule),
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
