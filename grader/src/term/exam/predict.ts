import { formatMessage, type TraceStep } from 'harness/trace';
import type { OralQuestions } from './lab-questions.ts';
import type { Question } from './question.ts';
import type { OralRun } from './runs.ts';

type Scenario = OralQuestions['scenarios'][number];
type State = Readonly<Record<string, string>>;

const MAX_FIELDS = 40;
const MAX_VALUE_LENGTH = 40;

/** For each step of a run that has a short answer: from this state and this event, what follows? */
export function predictions(
  { id, setting, messages, timers, asksUntil }: Scenario,
  { trace }: OralRun,
): Question[] {
  const states = new Map<number | undefined, State | undefined>();
  return trace.steps.flatMap((step): Question[] => {
    const { node, event, details, time } = step;
    const before = states.get(node);
    const after = details === undefined ? undefined : (details.state ?? before);
    states.set(node, after);
    const type =
      event.type === 'deliver' ? Object(event.message).type : event.type === 'timer' ? event.name : undefined;
    if (
      !before ||
      !after ||
      time > asksUntil ||
      step.undone !== undefined ||
      ![...messages, ...timers].includes(type)
    )
      return [];
    const fields = Object.keys(before).filter((name) => !name.startsWith('storage.'));
    if (fields.length > MAX_FIELDS || Object.entries(before).join().includes('…')) return [];
    // A large collection is listed by its parts, so a field that is missing on one side hasn't just changed its value.
    const field = fields.find((name) => after[name] !== before[name] && isPredictable(after[name]));
    const sent = sentIn(step);
    if (field === undefined && sent.length === 0) return [];
    const what =
      event.type === 'deliver'
        ? `gets ${formatMessage(event.message)} from node ${event.from}`
        : `has its timer "${type}" fire`;
    return [
      {
        kind: 'predict',
        subject: `${id} ${node} ${what}`,
        topic: `Predict: ${type}`,
        question: `The nodes are ${trace.nodes.join(', ')}. Node ${node} has this state at ${time} ms, and ${what}. What does it send${field === undefined ? '' : `, and what is ${field} afterwards`}?`,
        given: fields.map((name) => `${name}: ${before[name]}`),
        good: [
          ...(sent.length === 0 ? ['It sends nothing.'] : sent),
          ...(field === undefined ? [] : [`${field} becomes ${after[field]}.`]),
        ],
        run: { scenario: id, setting, trace: { ...trace, steps: [step] }, change: {} },
      },
    ];
  });
}

/** Fractions come from random numbers, and a flag that changes can be guessed. */
function isPredictable(value: string | undefined): boolean {
  return value !== undefined && value.length <= MAX_VALUE_LENGTH && !/\d\.\d|^→|^(true|false)$/.test(value);
}

function sentIn({ effects }: TraceStep): string[] {
  const receivers = new Map<string, number[]>();
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const text = formatMessage(effect.message);
    receivers.set(text, [...(receivers.get(text) ?? []), effect.to]);
  }
  return [...receivers].map(([text, to]) => `It sends ${text} to ${to.join(', ')}.`);
}
