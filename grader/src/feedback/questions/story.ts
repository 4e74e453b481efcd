/** The explanation of a failure as a question tells it: without a line of code, and at first without its wrong step. */

import { type Evidence, formatMessage, type KeyStep, type Trace, type TraceStep } from 'harness/trace';
import * as z from 'zod';
import type { PlantedBug } from '../../judging/planted-bugs.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { type Explanation, sentenceOf } from '../explanation/explanation.ts';
import { keysOf } from '../explanation/failure-run.ts';
import { labelIn } from '../explanation/message-labels.ts';
import { questionPicture } from '../picture/picture.ts';
import type { Format } from '../picture/run.ts';
import { hasSameOutputs } from './step-sentences.ts';
import { StoredRow, storedPicture, storedRows } from './stored-rows.ts';

export const Story = z.object({
  /** What goes wrong first. */
  sentence: z.string(),
  steps: z.array(StoredRow).readonly(),
});
export type Story = z.infer<typeof Story>;

/** What fits above the code on a small screen, and into one screen of a terminal. */
const ROOM = { lines: 14, characters: 84, linesOfRow: 3 };

type Lab = { readonly id: string };

/** The run of a student's own failure, if it has one that is short enough. */
export function storyOfFailure(failure: CheckFailure, lab: Lab): Story | undefined {
  const { trace, evidence } = failure.run ?? {};
  if (trace === undefined || evidence === undefined) return undefined;
  const neededCount = 1 + evidence.steps.findLastIndex(({ role }) => role !== 'context');
  const blamed = evidence.steps
    .filter(({ role }) => role === 'wrong' || role === 'cause')
    .map(({ step }) => step);
  const steps = fitted(evidence.steps, neededCount, blamed, (keys) =>
    rowsOf(failure, trace.steps, { ...evidence, steps: keys }, lab),
  );
  return (
    steps && {
      sentence: sentenceOf(failure.run?.firstViolation ? { ...failure, guarantee: undefined } : failure),
      steps,
    }
  );
}

/** The run of a planted bug. Undefined unless a reader can see its wrong step, and all that it depends on. */
export function storyOfBug({ harm, failure }: PlantedBug, lab: Lab): Story | undefined {
  const { step, time, node } = harm.right;
  const isAboutTimers = harm.steps.some(
    (one) => one.step === step && hasSameOutputs(one, harm.right, formatIn(lab)),
  );
  // Only the row of a cause shows timers.
  const wrong: KeyStep = { step, role: isAboutTimers ? 'cause' : 'conflict' };
  const keys = harm.keys.map((key) => (key.step === step ? wrong : key));
  const all = isAboutTimers ? harm.steps : harm.steps.map(withoutTimers);
  const steps = fitted(keys, harm.neededCount, [step], (some) => rowsOf(failure, all, { steps: some }, lab));
  return (
    steps && { sentence: `At ${time} ms, your own code would do something else in node ${node}.`, steps }
  );
}

function withoutTimers(step: TraceStep): TraceStep {
  return { ...step, effects: step.effects.filter((one) => !('name' in one)) };
}

/** A key names messages as its picture does. */
export function formatIn(lab: Lab): Format {
  return (message) => labelIn(lab.id, message, true) ?? formatMessage(message);
}

function rowsOf(
  failure: CheckFailure,
  steps: readonly TraceStep[],
  evidence: Evidence,
  lab: Lab,
): readonly StoredRow[] {
  const { run } = failure;
  if (run?.trace === undefined) return [];
  const format = formatIn(lab);
  const trace = { ...run.trace, steps };
  const keys = keysOf({ ...failure, run: { ...run, trace, evidence } });
  return storedRows(questionPicture({ trace, format, keys, background: evidence.background }));
}

/** The rows of as many keys as fit, but at least of the first `neededCount`. */
function fitted(
  keys: readonly KeyStep[],
  neededCount: number,
  blamed: readonly number[],
  rowsFor: (keys: readonly KeyStep[]) => readonly StoredRow[],
): Story['steps'] | undefined {
  for (let count = keys.length; count >= Math.max(1, neededCount); count--) {
    const rows = rowsFor(keys.slice(0, count)).map((row) => {
      const isKey = row.steps.some((step) => blamed.includes(step));
      // Other notes are facts of the run, such as how often a step repeats.
      return { ...row, isKey, note: isKey ? '' : row.note };
    });
    const heights = rows.map(({ gets, does, note }) =>
      Math.ceil((gets + does + note).length / ROOM.characters),
    );
    if (heights.reduce((sum, one) => sum + one, 0) <= ROOM.lines && Math.max(...heights) <= ROOM.linesOfRow)
      return rows;
  }
  return undefined;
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
