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
import { StoredRow, storedPicture, storedRows } from './stored-rows.ts';

export const Story = z.object({
  /** What goes wrong first. */
  sentence: z.string(),
  steps: z.array(StoredRow).readonly(),
});
export type Story = z.infer<typeof Story>;

/** What fits above the code on a small screen, and into one screen of a terminal. */
const ROOM = { lines: 14, characters: 84, linesOfRow: 3 };
const MIN_ROWS = 3;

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
  const { step } = harm.right;
  // Only the second role shows timers.
  for (const role of ['conflict', 'cause'] as const) {
    const [wrong, right] = [harm.steps, [harm.right]].flatMap((steps) =>
      rowsOf(failure, role === 'cause' ? steps : steps.map(withoutTimers), { steps: [{ step, role }] }, lab),
    );
    if (!wrong || !right || withoutFates(wrong.does) === withoutFates(right.does)) continue;
    const keys = harm.keys.map((key) => (key.step === step ? { step, role } : key));
    const all = harm.steps.map((one) => (role === 'cause' ? one : withoutTimers(one)));
    const steps = fitted(keys, harm.neededCount, [step], (some) =>
      rowsOf(failure, all, { steps: some }, lab),
    );
    const sentence = `At ${wrong.at} ms, your own code would do something else in node ${wrong.node}.`;
    return steps && { sentence, steps };
  }
  return undefined;
}

function withoutTimers(step: TraceStep): TraceStep {
  return { ...step, effects: step.effects.filter((one) => !('name' in one)) };
}

function withoutFates(does: string): string {
  return does.replace(/ \(lost\b[^()]*\)/g, '');
}

/** A key names messages as its picture does. */
export function formatIn(lab: Lab): Format {
  return (message) => labelIn(lab.id, message, true) ?? formatMessage(message);
}

/** Without prints and places in the code. */
function rowsOf(
  failure: CheckFailure,
  all: readonly TraceStep[],
  evidence: Evidence,
  lab: Lab,
): readonly StoredRow[] {
  const { run, place: _, ...unplaced } = failure;
  if (run?.trace === undefined) return [];
  const steps = all.map(({ details: _details, effects, ...step }) => ({
    ...step,
    effects: effects.filter(({ type }) => type !== 'log'),
  }));
  const format = formatIn(lab);
  const trace = { ...run.trace, steps };
  const keys = keysOf({ ...unplaced, run: { ...run, trace, evidence } });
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

/** A shorter story gives the line away. */
export function isShort({ steps }: Story): boolean {
  return steps.length < MIN_ROWS;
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
