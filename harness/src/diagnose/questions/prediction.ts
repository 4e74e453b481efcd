/** Finds a step that is worth predicting: with a plausible mistake in its code, the node would do something else. */
import { nameOf, outputsOf } from '../../evidence/steps.ts';
import type { TraceStep } from '../../sim/traces/trace.ts';
import type { Watcher } from '../graph/record.ts';
import type { Asked } from '../graph/recorder.ts';
import type { Prediction } from '../records.ts';
import type { Mistake } from './mistakes.ts';
import { StateBefore } from './state-before.ts';
import { firstDifference, type Run, type Twins } from './twins.ts';

/** More can't be taken in within the minutes of a question. */
const MAX = { fields: 14, characters: 480, outputs: 3 };
/** With one field, the answer can be read off. */
const MIN_FIELDS = 2;

export async function predictionOf(
  mistake: Mistake,
  run: Run,
  twins: Twins,
  mayBeNothing: boolean,
): Promise<Pick<Prediction, 'nodes' | 'step' | 'fields' | 'functions'> | undefined> {
  const { original, changed } = await twins.trace(run, mistake);
  const { index } = changed;
  const { right: step, wrong } = firstDifference(original, changed) ?? {};
  if (!step || !wrong || !['deliver', 'timer', 'request'].includes(step.event.type)) return undefined;
  const answers = answersOf(step);
  if (answers.join() === answersOf(wrong).join() || answers.length > MAX.outputs) return undefined;
  if (answers.length === 0 && !mayBeNothing) return undefined;
  // The usual answer to such an event can be guessed.
  const alike =
    original.trace?.steps.filter((one) => one !== step && nameOf(one.event) === nameOf(step.event)) ?? [];
  if (2 * alike.filter((one) => answersOf(one).join() === answers.join()).length > alike.length)
    return undefined;
  let state: StateBefore | undefined;
  const watch: Watcher = (simulation, node) => {
    if (simulation.steps === step.step) state ??= new StateBefore(simulation.host(node).node);
  };
  const graph = await twins.graph({ ...run, index }, step, undefined, watch);
  const sites = graph?.evaluationsIn(step.step).map(({ site }) => site) ?? [];
  const fields = graph && state?.readIn(graph, step.step);
  const { path, line } = mistake.site;
  if (!graph || !fields || !sites.some((one) => one.path === path && one.line === line)) return undefined;
  const length = fields.map(({ name, value }) => name + value).join().length + answers.join().length / 2;
  if (fields.length < MIN_FIELDS || fields.length > MAX.fields || length > MAX.characters) return undefined;
  // The question isn't about what the check's own stand-ins would emit.
  const effects = (await twins.graph({ ...run, index }, wrong, mistake))?.effectsIn(step.step);
  if (!effects?.every(isOwn) || !graph.effectsIn(step.step).every(isOwn)) return undefined;
  const functions = [...new Map(sites.map((one) => [one.fn, one])).values()].map((one) =>
    graph.sites.linesAround(one),
  );
  return { nodes: original.trace?.nodes ?? [], step, fields, functions };
}

function isOwn({ by, effect }: Asked): boolean {
  return by !== undefined || effect.type === 'log';
}

/** The same message to several nodes is one answer. */
function answersOf(step: TraceStep): readonly string[] {
  return [...new Set(outputsOf(step).map((one) => JSON.stringify('message' in one ? one.message : one)))];
}
