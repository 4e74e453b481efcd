/** Puts a recorded example into words, for the terminal and the viewer. */

import type { JsonValue, Trace, TraceEffect, TraceEvent } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { idsOf, type RuleExample } from '../../course/rule-examples.ts';
import type { Explanation } from '../explanation/explanation.ts';
import { notationIn, rolesIn } from '../explanation/message-labels.ts';
import { keyPicture } from '../picture/picture.ts';
import type { Picture } from '../picture/row.ts';
import { type Key, labelOf, type MessageLabels, type MessageRoles, type Run } from '../picture/run.ts';
import type { PageData } from '../viewer/failure-page/page-data.ts';
import { storyPicture } from './story.ts';

export type ExamplePage = PageData &
  Required<Pick<PageData, 'lesson'>> & { readonly explanation: Explanation & { readonly picture: Picture } };

export function examplePage(
  { manifest, requirements }: Pick<Lab, 'manifest' | 'requirements'>,
  example: RuleExample,
): ExamplePage {
  const { title, text, harm, keySteps } = example;
  const ids = idsOf(example);
  const roles = rolesIn(manifest.id);
  const { trace, labels, keys, picture } = exampleRun(example, roles, storyPicture);
  const wrong = trace.steps.find(({ step }) => step === keySteps.find(({ role }) => role === 'wrong')?.step);
  return {
    ...{ trace, labels, roles, title, description: text },
    lab: `${labName(manifest.id)}: ${manifest.title}`,
    check: ids.join(', '),
    message: '',
    lesson: {
      harm,
      requirements: requirements.filter(({ id }) => ids.includes(id)),
      notation: notationIn(manifest.id),
    },
    explanation: {
      sentence: `Without ${ids.join(', ')}: ${title}`,
      picture,
      calls: [],
      chain: [],
      marks: [],
    },
    keys,
    wrong: wrong?.node === undefined ? undefined : { step: wrong.step, node: wrong.node, text: '' },
  };
}

interface ExampleRun {
  readonly trace: Trace;
  readonly labels: MessageLabels;
  readonly keys: readonly Key[];
  readonly picture: Picture;
}

export function exampleRun(
  example: Pick<RuleExample, 'trace' | 'keySteps' | 'background' | 'messages'>,
  roles?: MessageRoles,
  draw: (run: Run) => Picture = keyPicture,
): ExampleRun {
  const { keySteps, background, messages } = example;
  const trace = mapMessages(example.trace, (index) => messages[Number(index)] ?? null);
  const labels = Object.fromEntries(messages.map((message) => [JSON.stringify(message), message.label]));
  // The picture is about the end of the story.
  const keys = keySteps.toReversed().map(
    ({ step, role, note }): Key => ({
      step,
      note,
      isWrong: role !== undefined,
    }),
  );
  const picture = draw({
    trace,
    keys,
    roles,
    background,
    format: (message) => labelOf(message, labels),
  });
  return { trace, labels, keys, picture };
}

/** Replaces each message, request and indication of a run. */
export function mapMessages(
  trace: Trace,
  replace: (message: JsonValue, isBetweenNodes: boolean) => JsonValue,
): Trace {
  const replaced = <T extends TraceEvent | TraceEffect>(part: T): T => {
    if ('message' in part) return { ...part, message: replace(part.message, true) };
    if ('request' in part) return { ...part, request: replace(part.request, false) };
    return 'indication' in part ? { ...part, indication: replace(part.indication, false) } : part;
  };
  const steps = trace.steps.map((one) => ({
    ...one,
    event: replaced(one.event),
    effects: one.effects.map(replaced),
  }));
  return { ...trace, steps };
}
