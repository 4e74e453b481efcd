/**
 * The explanation of a failure as a question tells it: without a line of code, and at first without its wrong step. Like a report's
 * picture, it has all key steps, and all that the failing node received between them.
 */

import { formatMessage, type KeyStep, type Trace, type TraceStep } from 'harness/trace';
import * as z from 'zod';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { type Explanation, sentenceOf } from '../explanation/explanation.ts';
import { inboxIn, keysOf } from '../explanation/failure-run.ts';
import { labelIn } from '../explanation/message-labels.ts';
import { factsOf } from '../picture/facts.ts';
import { withGaps } from '../picture/gaps.ts';
import { countedInputs, inputsToDraw } from '../picture/inputs.ts';
import { questionPicture } from '../picture/picture.ts';
import type { Format, Run } from '../picture/run.ts';
import type { PlantedBug } from './planted-bugs.ts';
import { hasSameOutputs } from './step-sentences.ts';
import { StoredRow, storedPicture, storedRows } from './stored-rows.ts';

export const Story = z.object({
  /** What goes wrong first. */
  sentence: z.string(),
  steps: z.array(StoredRow).readonly(),
});
export type Story = z.infer<typeof Story>;

type Lab = { readonly id: string };

/** The run of a student's own failure, if it has one. */
export function storyOfFailure(failure: CheckFailure, lab: Lab): Story | undefined {
  const { trace, evidence } = failure.run ?? {};
  const keys = keysOf(failure, { hasMarks: false });
  if (trace === undefined || evidence === undefined || keys.length === 0) return undefined;
  const blamed = evidence.steps
    .filter(({ role }) => ['wrong', 'cause', 'contradicted'].includes(role))
    .map(({ step }) => step);
  const run = {
    trace,
    keys,
    format: formatIn(lab),
    background: evidence.background,
    inbox: inboxIn(failure),
  };
  return {
    sentence: sentenceOf(failure.run?.firstViolation ? { ...failure, guarantee: undefined } : failure),
    steps: rowsOf(run, blamed),
  };
}

/** The run of a planted bug, if it has one. */
export function storyOfBug({ harm, failure }: PlantedBug, lab: Lab): Story | undefined {
  if (failure.run?.trace === undefined) return undefined;
  const { step, time, node } = harm.right;
  const isAboutTimers = harm.steps.some(
    (one) => one.step === step && hasSameOutputs(one, harm.right, formatIn(lab)),
  );
  // Only the row of a cause shows timers.
  const wrong: KeyStep = { step, role: isAboutTimers ? 'cause' : 'conflict' };
  const evidence = { steps: harm.keys.map((key) => (key.step === step ? wrong : key)) };
  const trace = { ...failure.run.trace, steps: isAboutTimers ? harm.steps : harm.steps.map(withoutTimers) };
  const keys = keysOf({ ...failure, run: { ...failure.run, trace, evidence } }, { hasMarks: false });
  return {
    sentence: `At ${time} ms, your own code would do something else in node ${node}.`,
    steps: rowsOf({ trace, keys, format: formatIn(lab), inbox: harm.inbox }, [step]),
  };
}

function withoutTimers(step: TraceStep): TraceStep {
  return { ...step, effects: step.effects.filter((one) => !('name' in one)) };
}

/** A key names messages as its picture does. */
export function formatIn(lab: Lab): Format {
  return (message) => labelIn(lab.id, message, true) ?? formatMessage(message);
}

function rowsOf(run: Run, blamed: readonly number[]): readonly StoredRow[] {
  const facts = factsOf(run, 'question');
  const inputs = inputsToDraw(questionPicture(run).rows, facts).map(({ step }) => ({ step }));
  const picture = questionPicture({ ...run, keys: [...run.keys, ...inputs] });
  return storedRows(withGaps(picture, countedInputs(picture.rows, facts))).map((row) => {
    const isKey = row.steps.some((step) => blamed.includes(step));
    // Other notes are facts of the run, such as how often a step repeats.
    return { ...row, isKey, note: isKey ? '' : row.note };
  });
}

export function shownStory(
  { sentence, steps }: Story,
  trace: Trace | undefined,
  showsWrongStep: boolean,
): Explanation {
  return {
    sentence: showsWrongStep ? sentence : '',
    picture: storedPicture(steps, trace, showsWrongStep),
    ...{ calls: [], chain: [], marks: [] },
  };
}
