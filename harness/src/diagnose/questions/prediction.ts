/** Finds steps that are worth predicting: with a plausible mistake in its code, the node would do something else. */
import { groupsOf, kindOf, nameOf, outputsOf } from '../../evidence/steps.ts';
import type { JsonValue, TraceStep } from '../../sim/traces/trace.ts';
import type { Prediction } from '../records.ts';
import { sample } from '../sample.ts';
import type { Mistake } from './mistakes.ts';
import { StateBefore } from './state-before.ts';
import type { Run, Twins } from './twins.ts';

/** More can't be taken in within the minutes of a question. */
const MAX = { fields: 18, characters: 560, outputs: 3, lines: 130 };
/** With one field, the answer can be read off. */
const MIN_FIELDS = 2;
const MAX_STEPS_OF_KIND = 2;

export type MessageTest = (message: JsonValue) => boolean;

export interface Moment extends Pick<Prediction, 'nodes' | 'step' | 'fields' | 'functions'> {
  readonly isNothing: boolean;
  /** Whether the answer would be another one, if the code had a mistake in this step. */
  readonly turnsOn: (mistake: Mistake) => Promise<boolean>;
}

/** The steps of a run whose answer can't be guessed, whose state fits, and whose messages an examiner knows from the handout. */
export async function momentsOf(
  whole: Run,
  twins: Twins,
  seed: number,
  isInHandout: MessageTest,
): Promise<readonly Moment[]> {
  const run = { ...whole, index: 0 };
  const { nodes = [], steps: all = [] } = (await twins.traceFrom(run)) ?? {};
  // The last one may be cut short.
  const chosen = unusual(all.slice(0, -1), seed).filter((step) => messagesOf(step).every(isInHandout));
  const states = new Map<number, StateBefore>();
  const last = all.findLast((one) => chosen.includes(one));
  const graph =
    last &&
    (await twins.graph(run, last, undefined, (simulation, node) => {
      const { steps: now } = simulation;
      if (!states.has(now) && chosen.some(({ step }) => step === now))
        states.set(now, new StateBefore(simulation.host(node).node));
    }));
  // There, a stand-in of the check takes the place of the student's other classes.
  if (!graph || graph.effects.some(({ by, effect }) => !by && effect.type === 'emit')) return [];
  return chosen.flatMap((step): Moment[] => {
    const fields = states.get(step.step)?.readIn(graph, step.step) ?? [];
    const answer = answerOf(step);
    const length =
      JSON.stringify(step.event).length + fields.map(({ name, value }) => name + value).join().length;
    if (fields.length < MIN_FIELDS || fields.length > MAX.fields || length > MAX.characters) return [];
    const sites = graph.evaluationsIn(step.step).map(({ site }) => site);
    const functions = [...new Map(sites.map((one) => [one.fn, one])).values()].map((one) =>
      graph.sites.linesAround(one),
    );
    if (functions.reduce((sum, { line, endLine }) => sum + endLine - line + 1, 0) > MAX.lines) return [];
    const turnsOn = async (mistake: Mistake): Promise<boolean> => {
      if (!sites.some(({ path, line }) => path === mistake.site.path && line === mistake.site.line))
        return false;
      const other = (await twins.traceFrom({ ...run, lastStep: step.step }, mistake, step.step))?.steps[
        step.step - 1
      ];
      return other !== undefined && answerOf(other).join() !== answer.join();
    };
    return [{ nodes, step, fields, functions, isNothing: answer.length === 0, turnsOn }];
  });
}

function messagesOf({ event, effects }: TraceStep): readonly JsonValue[] {
  return [event, ...effects]
    .filter((one) => one.type === 'deliver' || one.type === 'send')
    .map(({ message }) => message);
}

/** A few steps of each kind. Most other steps with such an event have another answer. */
function unusual(steps: readonly TraceStep[], seed: number): readonly TraceStep[] {
  const handled = steps.filter(
    ({ event, undone }) => /^(deliver|timer|request)$/.test(event.type) && !undone,
  );
  const rare = groupsOf(handled, ({ event }) => nameOf(event)).flatMap((alike) =>
    groupsOf(alike, (one) => answerOf(one).join())
      .filter((same) => 2 * same.length <= alike.length && answerOf(same[0]).length <= MAX.outputs)
      .flat(),
  );
  const drawn = sample(
    rare.map((site) => ({ site, name: String(site.step), odds: 1 })),
    seed,
  ).map(({ site }) => site);
  return groupsOf(drawn, kindOf).flatMap((same) => same.slice(0, MAX_STEPS_OF_KIND));
}

/** The same message to several nodes is one part of an answer. */
function answerOf(step: TraceStep): readonly string[] {
  return [
    ...new Set(
      outputsOf(step).map((one) =>
        JSON.stringify(Reflect.get(one, 'message') ?? Reflect.get(one, 'indication')),
      ),
    ),
  ];
}
