/**
 * The key of a changed or missing line. It tells the step that the picture marks: the event, and what the node does with the line and
 * without it. Then come the harm, and the requirement that the run breaks.
 *
 * An examiner reads it while the student talks, so it has at most `MAX_WORDS`. A longer key gives up, in this order: the unchanged parts of
 * the line, the requirement's later sentences, and its first one.
 */
import type { LineChange } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import type { PlantedBug } from '../../judging/planted-bugs.ts';
import { sentenceOf } from '../explanation/explanation.ts';
import { asCode } from './question.ts';
import { compareSteps, formatEvent, hasRestarted } from './step-sentences.ts';
import { formatIn, type Story } from './story.ts';

const MAX_WORDS = 80;
const LATER_SENTENCES = /\. [A-Z`].*/s;

/** Undefined if the step can't be told in so few words. */
export function keyOf(
  { change, harm, failure }: PlantedBug,
  story: Story,
  lab: Pick<Lab, 'manifest' | 'requirements'>,
): readonly string[] | undefined {
  const format = formatIn(lab.manifest);
  const shown = harm.steps.filter(({ step }) => story.steps.some(({ steps }) => steps.includes(step)));
  const wrong = shown.find(({ step }) => step === harm.right.step);
  const does = wrong && compareSteps(harm.right, wrong, failure.run?.trace?.nodes ?? [], format);
  if (wrong === undefined || does === undefined) return undefined;
  const restart = hasRestarted(wrong, shown) ? ' after a restart,' : '';
  const isRemoved = change.after === '';
  const run = [
    `At ${wrong.time} ms,${restart} node ${wrong.node} ${formatEvent(wrong, format)}.`,
    `${isRemoved ? 'With the line' : 'Originally'}: it ${does[0]}.`,
    `${isRemoved ? 'Without it' : 'Now'}: it ${does[1]}.`,
    // The requirement follows, so the property needs no name.
    `Then: ${sentenceOf({ ...failure, run: undefined }, failure.property)}`,
  ];
  const broken = lab.requirements.filter(({ id }) => id === harm.requirement);
  const quoted = broken.map(({ id, text }) => `${id}: ${text}`);
  const short = [...formatChange(narrowed(change)), ...run];
  return [
    [...formatChange(change), ...run, ...quoted],
    [...short, ...quoted],
    [...short, ...quoted.map((text) => text.replace(LATER_SENTENCES, '…'))],
    [...short, ...broken.map(({ id }) => `See requirement ${id}.`)],
  ].find((lines) => lines.join(' ').split(/\s+/).length <= MAX_WORDS);
}

/** The question itself names a missing line. */
function formatChange({ path, line, before, after }: LineChange): readonly string[] {
  return after === '' ? [] : [`Line ${line} of ${path} is now ${asCode(after)}`, `It was ${asCode(before)}`];
}

/** The words that differ, and one more on each side. */
export function narrowed(change: LineChange): LineChange {
  const before = change.before.split(' ');
  const after = change.after.split(' ');
  const start = spareCount(before, after);
  const end = spareCount(before.slice(start + 1).reverse(), after.slice(start + 1).reverse());
  const cut = (words: readonly string[]): string =>
    `${start > 0 ? '…' : ''}${words.slice(start, words.length - end).join(' ')}${end > 0 ? '…' : ''}`;
  return { ...change, before: cut(before), after: cut(after) };
}

/** How many words both lists begin with, apart from the last of them. */
function spareCount(a: readonly string[], b: readonly string[]): number {
  const different = a.findIndex((word, i) => word !== b[i]);
  return Math.max(0, (different < 0 ? a.length : different) - 1);
}
