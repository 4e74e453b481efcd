/** Reads the JSON file of an oral packet, to hold an exam or to repeat a run. */

import { existsSync } from 'node:fs';
import { LineChange, Trace } from 'harness/runtime';
import { formatTrace } from 'harness/trace';
import * as z from 'zod';
import { LAB_ID } from '../../course/policy/lab-id.ts';
import { FailingRun, Question } from '../../feedback/questions/question.ts';
import { cachedByFile } from '../../files/cached-by-file.ts';
import { upgradePacket } from '../../files/formats/check-values.ts';
import { anyVersion, requireKnownVersion } from '../../files/formats/versions.ts';
import { readJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import { stepKey } from './run-records.ts';

export const SCHEMA = 'oral-packet/12';

/** The fields of a packet that an exam requires. */
const Exam = z.object({
  /** 1 until the student fails. */
  attempt: z.int(),
  /** The subjects of earlier attempts. */
  earlier: z.array(z.string()).readonly(),
  /** All files that run. `authors` has an entry for each line: a login, `starter`, or nothing. */
  code: z
    .array(z.object({ path: z.string(), text: z.string(), authors: z.array(z.string()).readonly() }))
    .readonly(),
  /** Why questions or data are missing. */
  missing: z.array(z.string()).readonly(),
  questions: z.array(Question).readonly(),
  /** Decides which lab gets which kind of question. */
  turn: z.int().nonnegative().optional(),
  /** The seed of the questions. */
  seed: z.int(),
  /** The code that they are about. */
  commit: z.string(),
});
export type Exam = z.infer<typeof Exam>;

/** Undefined if there is no packet, or it lacks the fields of an exam. */
export function readExam(file: string): Exam | undefined {
  if (!existsSync(file)) return undefined;
  const exam = Exam.safeParse(upgradePacket(readFields(file))).data;
  return exam && { ...exam, questions: exam.questions.map(withSteps) };
}

const Occasion = Exam.pick({ attempt: true, commit: true });
export type Occasion = z.infer<typeof Occasion>;

/** What the questions of a packet were prepared for. */
export const readOccasion = cachedByFile((file) => Occasion.safeParse(readFields(file)).data);

function readFields(file: string): Record<string, unknown> {
  const json = readJson(file, z.looseObject({}), {
    limit: 'result',
    advice: 'Move it out of this folder, and write the packet again.',
  });
  requireKnownVersion(json.schema, file);
  return json;
}

/** A question that has a run, but no story, shows the steps of that run. */
function withSteps(question: Question): Question {
  const { kind, story, run } = question;
  const isTold = story !== undefined || (kind !== 'planted-bug' && kind !== 'failed-check');
  return isTold || run === undefined ? question : { ...question, given: formatTrace(run.trace) };
}

/** The fields of a packet that replaying requires. */
const SavedPacket = z.object({
  schema: z.literal(SCHEMA),
  lab: z.object({ id: z.string().regex(LAB_ID) }),
  group: z.object({ name: z.string() }),
  commit: Exam.shape.commit.optional(),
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
      change: LineChange.optional(),
      run: z
        .object({
          scenario: z.string(),
          setting: z.string(),
          failing: FailingRun.optional(),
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
  return readJson(file, anyVersion(SCHEMA, SavedPacket, upgradePacket), { limit: 'result' });
}

/** Whether a repeated run has the steps that the packet shows, up to the step `until`. */
export function startsAlike(shown: Trace, until: number, repeated: Trace): boolean {
  const times = new Map(repeated.steps.map((one) => [stepKey(one, repeated), one.time]));
  return shown.steps.every(
    (one) => one.step > until || (times.get(stepKey(one, shown)) ?? one.time) === one.time,
  );
}
