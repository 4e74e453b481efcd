/**
 * The key of a changed or missing line. It tells the step that the picture marks: the event, what the node does with the line and
 * without it, and what a rule says about that. A storage bug has no effect until a crash, so its key also describes the first step
 * that differs after the crash. Every key ends with the harm, and the whole requirement of that rule.
 */

import type { LineChange } from 'harness/runtime';
import type { TraceStep } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { sentenceOf } from '../explanation/explanation.ts';
import type { PlantedBug } from './planted-bugs.ts';
import { asCode } from './question.ts';
import { compareSteps, formatEvent } from './step-sentences.ts';
import { formatIn } from './story.ts';

/** Undefined if the step reads the same with and without the change. */
export function keyOf(
  { change, harm, failure }: PlantedBug,
  lab: Pick<Lab, 'manifest' | 'requirements'>,
): readonly string[] | undefined {
  const format = formatIn(lab.manifest);
  const wrong = harm.steps.find(({ step }) => step === harm.right.step);
  if (wrong === undefined) return undefined;
  const [before, after] = change.after === '' ? ['With the line', 'Without the line'] : ['Originally', 'Now'];
  const formatStep = (step: TraceStep): string =>
    `At ${step.time} ms, node ${step.node} ${formatEvent(step, format)}.`;
  const formatDifference = (right: TraceStep, changed: TraceStep): string[] => {
    const does = compareSteps(right, changed, failure.run?.trace?.nodes ?? [], format);
    return does ? [`${before}: it ${does[0]}.`, `${after}: it ${does[1]}.`] : [];
  };
  const effect = formatDifference(harm.right, wrong);
  if (harm.violation !== undefined)
    effect.push(`${effect.length > 0 ? 'What goes wrong' : after}: it ${harm.violation}.`);
  if (effect.length === 0) return undefined;
  const later = harm.steps.find(({ step }) => step === harm.rightAfterCrash?.step);
  const afterCrash = harm.rightAfterCrash &&
    later && [
      `That step only shows the mistake. The harm begins later, when node ${later.node} crashes and loses what it has not synced.`,
      formatStep(later),
      ...formatDifference(harm.rightAfterCrash, later),
    ];
  return [
    ...formatChange(change),
    formatStep(wrong),
    ...effect,
    ...(harm.isAfterRestart ? [`Node ${wrong.node} had crashed and restarted before this step.`] : []),
    ...(afterCrash ?? []),
    `The run ends like this: ${sentenceOf({ ...failure, run: undefined }, failure.property)}`,
    ...lab.requirements.filter(({ id }) => id === harm.requirement).map(({ id, text }) => `${id}: ${text}`),
  ];
}

/** The question itself names a missing line. */
function formatChange({ path, line, before, after }: LineChange): readonly string[] {
  return after === '' ? [] : [`Line ${line} of ${path} is now ${asCode(after)}`, `It was ${asCode(before)}`];
}
