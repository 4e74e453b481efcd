/** Finds the earlier steps that a reader needs to understand some key steps. */
import { isDisturbance, isIdle } from '../sim/traces/causal-past.ts';
import type { JsonValue, TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';
import { asContext, distinct, groupBy, kindOf, nameOf, outputsOf, siblingsOf } from './steps.ts';

const MAX_RELATED = 6;
/** Only so many steps before each key step are looked at. */
const MAX_DISTANCE = 400;
/** For the step that sent the message of a key step, the step that sent the message of that one, and so on. */
const CHAIN_SCORES = [3, 2, 1.5];
const SCORES = { restart: 4, crash: 4.5, sameNode: 1.5, sameValues: 3, rareIndication: 2, disturbance: 1 };
const MAX_RARE = 3;
const MIN_SCORE = 1.5;
/** These fields say who talks, not what about. */
const ENVELOPE = ['type', 'from', 'to'];

/** The key steps, and then the related ones, the most useful first. Earlier keys weigh more. */
export function withRelated(keys: readonly KeyStep[], steps: readonly TraceStep[]): readonly KeyStep[] {
  const byNumber = new Map(steps.map((step) => [step.step, step]));
  const chosen = distinct(keys).flatMap(({ step }) => byNumber.get(step) ?? []);
  const scores = new Map<TraceStep, number>();
  for (const [i, key] of chosen.entries()) {
    const end = steps.indexOf(key);
    const before = steps.slice(Math.max(0, end - MAX_DISTANCE), end).filter((one) => !isIdle(one));
    for (const [step, score] of scoresFor(key, before, byNumber))
      scores.set(step, Math.max(scores.get(step) ?? 0, score / (1 + i / 4)));
  }
  const seen = new Set(chosen.map(contentOf));
  const related = [...scores]
    .filter(([, score]) => score >= MIN_SCORE)
    .sort(([a, first], [b, second]) => second - first || b.step - a.step)
    .map(([step]) => step)
    .filter((step) => seen.size < seen.add(contentOf(step)).size)
    .slice(0, MAX_RELATED);
  return distinct([...keys, ...related.flatMap((one) => [one, ...siblingsOf(one, steps)]).map(asContext)]);
}

function scoresFor(
  key: TraceStep,
  before: readonly TraceStep[],
  byNumber: ReadonlyMap<number, TraceStep>,
): ReadonlyMap<TraceStep, number> {
  const scores = new Map<TraceStep, number>();
  const add = (step: TraceStep | undefined, score: number): void => {
    if (step !== undefined) scores.set(step, (scores.get(step) ?? 0) + score);
  };
  let sender: TraceStep | undefined = key;
  for (const score of CHAIN_SCORES) {
    sender = sender?.event.type === 'deliver' ? byNumber.get(sender.event.send ?? 0) : undefined;
    add(sender, score);
  }
  const own = before.filter(({ node }) => node === key.node);
  add(
    own.findLast(({ event }) => event.type === 'crash'),
    SCORES.crash,
  );
  add(
    own.findLast(({ event }) => event.type === 'start' && event.again),
    SCORES.restart,
  );
  // A handler without effects may have kept its message for the key step.
  const matters = (step: TraceStep): boolean =>
    outputsOf(step).length > 0 || (step.node === key.node && step.event.type !== 'start');
  const kinds = new Set<string>();
  for (const step of own.filter(matters).reverse())
    if (kinds.size < kinds.add(kindOf(step)).size) add(step, SCORES.sameNode / Math.sqrt(kinds.size));
  // Such as a new leader, or a snapshot that replaced the state.
  const emits = before.flatMap((step) =>
    step.effects.flatMap((one) => (one.type === 'emit' ? { step, name: nameOf(one) } : [])),
  );
  for (const group of groupBy(emits, ({ name }) => name))
    if (group.length <= MAX_RARE)
      add(group.findLast(({ step }) => step.node === key.node)?.step, SCORES.rareIndication);
  add(before.findLast(isDisturbance), SCORES.disturbance);
  for (const [step, share] of sharedValues(key, before.filter(matters))) add(step, SCORES.sameValues * share);
  return scores;
}

/** For each step, from 0 to 1: how many of the key step's values it has. Rare values count more. */
function sharedValues(key: TraceStep, steps: readonly TraceStep[]): ReadonlyMap<TraceStep, number> {
  const values = steps.map(valuesOf);
  const weights = [...valuesOf(key)].map((value): [string, number] => {
    const count = values.filter((all) => all.has(value)).length;
    return [value, Math.log((2 + steps.length) / (1 + count))];
  });
  const total = weights.reduce((sum, [, weight]) => sum + weight, 1);
  return new Map(
    steps.map((step, i) => [
      step,
      weights.reduce((sum, [value, weight]) => sum + (values[i]?.has(value) ? weight / total : 0), 0),
    ]),
  );
}

/** The values in the messages of a step. Numbers are equal only in fields whose names end alike, such as `rnd` and `vrnd`. */
function valuesOf(step: TraceStep): ReadonlySet<string> {
  const values = new Set<string>();
  const add = (value: JsonValue, field: string): void => {
    if (typeof value === 'string') values.add(value);
    else if (typeof value === 'number') values.add(`${field.slice(-3).toLowerCase()}=${value}`);
    else if (Array.isArray(value)) for (const item of value) add(item, field);
    else if (typeof value === 'object' && value !== null)
      for (const [name, held] of Object.entries(value)) if (!ENVELOPE.includes(name)) add(held, name);
  };
  for (const part of [step.event, ...outputsOf(step)]) {
    if ('message' in part) add(part.message, '');
    else if ('request' in part) add(part.request, '');
    else if ('indication' in part) add(part.indication, '');
  }
  return values;
}

/** Equal for a step and its repetitions. */
function contentOf(step: TraceStep): string {
  return JSON.stringify([step.node, step.event, outputsOf(step)], (field, value) =>
    field === 'send' || field === 'count' ? undefined : value,
  );
}
