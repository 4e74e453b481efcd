/** Turns a failed run into an example: its key steps, and nothing that reveals the design of the solution. */
import { fromJson } from 'harness/runtime';
import {
  formatValue,
  type JsonValue,
  type Trace,
  type TraceEffect,
  type TraceEvent,
  typeOf,
  withRecentSlots,
} from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import type { RuleExample } from '../../course/rule-examples.ts';
import { mapMessages } from '../../feedback/examples/example-page.ts';
import { sentenceOf } from '../../feedback/explanation/explanation.ts';
import { labelIn } from '../../feedback/explanation/message-labels.ts';
import { invalid, type Words } from './plan.ts';
import type { Failure, Played } from './play.ts';

type KeyStep = RuleExample['keySteps'][number];

/** Unless the author chooses them. */
const MAX_KEY_STEPS = 12;
/** Of a longer run, only a part is published. */
const MAX_STEPS = 60;
const BREAKS = 'breaks the rule';

export function wholeTrace({ run }: Failure): Trace {
  const trace = run?.original ?? run?.trace;
  if (trace === undefined) throw new Error('an example has no trace');
  return trace;
}

export function publish(lab: Lab, words: Words, played: Played): RuleExample {
  const { entry, failure } = played;
  const whole = wholeTrace(failure);
  const keySteps = keyStepsOf(played);
  const keys = keySteps.map(({ step }) => step);
  const all = whole.steps.map(({ step }) => step);
  const unknown = keys.find((step) => !all.includes(step));
  if (unknown !== undefined)
    throw invalid(lab, entry, `the run has no step ${unknown}. Choose "steps" again.`);
  if (entry.wrong !== undefined && entry.steps?.[entry.wrong] === undefined)
    throw invalid(lab, entry, `"wrong" is step ${entry.wrong}, which "steps" doesn't have. Add it there.`);
  const kept =
    [
      all,
      all.filter((step) => step <= Math.max(...keys)),
      [...new Set([...keys, ...(failure.run?.shownSteps ?? [])])],
    ].find(({ length }) => length <= MAX_STEPS) ?? keys;
  const part = withRecentSlots({ ...whole, steps: whole.steps.filter(({ step }) => kept.includes(step)) });

  return {
    requirements: entry.requirements.map((id) => ({ id, stage: firstStageOf(lab, id) })),
    title: entry.title,
    text: entry.text,
    // Without its run, a failure is described by its end, not by its first wrong step.
    harm: sentenceOf({ ...failure, counterexample: [], run: undefined }),
    keySteps,
    ...publicRun(lab, words, part, (problem) => invalid(lab, entry, problem), failure),
  };
}

/** A run in the handout's words. Throws the error of `reject` if a name of the solution has none. */
export function publicRun(
  lab: Lab,
  words: Words,
  part: Trace,
  reject: (problem: string) => Error,
  failure?: Failure,
): Pick<RuleExample, 'background' | 'messages' | 'trace'> {
  const missing = new Set<string>();
  const say = (kind: keyof Words, name: string): string => {
    const word = wordFor(words[kind], name);
    if (word === undefined) missing.add(`"${name}" to words.${kind}`);
    return word ?? '';
  };
  const messages: RuleExample['messages'] = [];
  const background = new Set<string>();
  const trace = mapMessages(
    inWords(part, say, failure !== undefined && failure.guarantee?.kind !== 'safety'),
    (message, isBetweenNodes) => {
      const own = typeOf(message);
      const given =
        !isBetweenNodes || wordFor(words.messages, own) === undefined
          ? labelIn(lab.manifest.id, message)
          : undefined;
      const label = given ?? filledIn(say('messages', own), message);
      const type = given === undefined ? say('messages', own).replace(/ ?[({].*/, '') : own;
      if (failure?.run?.evidence?.background?.includes(own)) background.add(type);
      const index = messages.findIndex((one) => one.label === label);
      return index < 0 ? messages.push({ type, label }) - 1 : index;
    },
  );
  if (missing.size > 0)
    throw reject(
      `the run has names of the solution. With the handout's words for them, add ${[...missing].join(', ')}.`,
    );
  return { background: [...background], messages, trace };
}

/** In the numbers of the whole run. */
function keyStepsOf({ entry, failure: { run, guarantee } }: Played): KeyStep[] {
  const reported = (run?.evidence?.steps ?? []).map(({ step: shown, role }): KeyStep => {
    const step = run?.shownSteps?.[shown - 1] ?? shown;
    if (role === 'wrong') return { step, role, note: BREAKS };
    return role === 'harm' && guarantee ? { step, role, note: 'breaks the guarantee' } : { step };
  });
  if (entry.steps === undefined) return reported.slice(0, MAX_KEY_STEPS).sort((a, b) => a.step - b.step);
  // The report's first wrong step may be another one than the author's notes are about. Without `wrong`, the harm is marked.
  const harm = entry.wrong === undefined ? reported.find(({ role }) => role === 'harm') : undefined;
  return Object.entries(entry.steps).map(([number, note]): KeyStep => {
    const step = Number(number);
    if (step === entry.wrong) return { step, role: 'wrong', note: note ? `${BREAKS}: ${note}` : BREAKS };
    return { step, ...(step === harm?.step && harm), ...(note !== '' && { note }) };
  });
}

/** Renames keys and timers. Leaves out code, state, prints, stored values, and deletions. Setting a timer shows only if time matters, and it fires on time. */
function inWords(trace: Trace, say: (kind: keyof Words, name: string) => string, isTimed: boolean): Trace {
  const due = trace.steps.flatMap(({ node, time, effects }) =>
    effects.flatMap((one) => (one.type === 'setTimer' ? `${node} ${one.name} ${time + one.ms}` : [])),
  );
  const fired = trace.steps.flatMap(({ node, time, event }) =>
    isTimed && event.type === 'timer' && due.includes(`${node} ${event.name} ${time}`) ? event.name : [],
  );
  const eventOf = (event: TraceEvent): TraceEvent => {
    if (event.type === 'timer') return { ...event, name: say('timers', event.name) };
    return event.type === 'crash'
      ? { ...event, lost: [...new Set(event.lost.map((key) => say('keys', key)))] }
      : event;
  };
  const effectsOf = (effect: TraceEffect): TraceEffect[] => {
    if (effect.type === 'put')
      return fromJson(effect.value ?? null) === undefined
        ? []
        : [{ type: 'put', key: say('keys', effect.key) }];
    if ('name' in effect)
      return fired.includes(effect.name) ? [{ ...effect, name: say('timers', effect.name) }] : [];
    return effect.type === 'log' ? [] : [effect];
  };
  const steps = trace.steps.map(({ step, time, node, clock, undone, logRange, event, effects }) => ({
    ...{ step, time, node, clock, undone, logRange },
    event: eventOf(event),
    effects: effects
      .flatMap(effectsOf)
      .filter((one, i, all) => one.type !== 'put' || JSON.stringify(one) !== JSON.stringify(all[i - 1])),
  }));
  return { ...trace, steps };
}

function wordFor(names: Words[keyof Words], name: string): string | undefined {
  return Object.entries(names).find(([known]) =>
    known.endsWith('*') ? name.startsWith(known.slice(0, -1)) : name === known,
  )?.[1];
}

/** Replaces `{field}` by its value. */
function filledIn(text: string, message: JsonValue): string {
  return text.replace(/\{(\w+)\}/g, (all, field: string) => {
    const value: JsonValue | undefined = Object(message)[field];
    return value === undefined ? all : formatValue(value);
  });
}

function firstStageOf({ manifest, expected }: Lab, requirement: string): string | undefined {
  return manifest.stages?.find(({ id }) =>
    expected.some(({ stage, requires }) => stage === id && requires.includes(requirement)),
  )?.id;
}
