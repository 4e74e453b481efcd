/**
 * Finds the code that a report quotes. It guesses no cause, so many failures have none.
 *
 * - An exception: the expression that threw.
 * - A wrong value: the expression that computed it.
 * - Any other wrong effect: the last condition before it, in the function that made the message.
 * - A missing effect that a rule names: the condition that skipped it.
 * - Messages that go back and forth: the lines that send them.
 */
import { isDeepStrictEqual } from 'node:util';
import type { KeyStep } from '../../evidence/evidence.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import { isData } from '../graph/brief.ts';
import type { RecordedRun } from '../graph/record.ts';
import { type Asked, type Evaluation, payloadOf } from '../graph/recorder.ts';
import { lastName, nameOfRoutine } from '../graph/syntax.ts';
import { isInside } from '../sites.ts';
import { guardOf, isConstant } from './conditions.ts';
import { exchangeAt } from './exchange.ts';
import { makerOf } from './maker.ts';
import { stopOf, stopsIn } from './stop.ts';
import { causesOf, stackOf, trailOf } from './trail.ts';

export interface Focus {
  readonly at: Evaluation;
  /** `value`: it had a wrong one. `action`: it should not have run, or not like this. `stop`: it kept something from happening. */
  readonly kind: 'value' | 'action' | 'stop' | 'thrown';
  /** The condition in the same call that let it run. */
  readonly guard?: Evaluation | undefined;
  /** If messages go back and forth: the answer of the other side. */
  readonly answer?: Evaluation;
}

/** The step in which a run goes wrong, and its wrong effect if it has one. */
export interface WrongStep extends Pick<KeyStep, 'step' | 'role'> {
  readonly asked: Asked | undefined;
}

/** The most telling first. */
const BLAMED: readonly KeyStep['role'][] = ['cause', 'wrong', 'harm', 'excess', 'threw'];
const END = Number.POSITIVE_INFINITY;

/** A stall has none, unless a rule names it. */
export function wrongStepOf({ graph, keys, wrong, isStall, hasThrown }: RecordedRun): WrongStep | undefined {
  if (isStall && wrong === undefined) return undefined;
  const [key] = (hasThrown ? ['threw'] : BLAMED).flatMap((role) => keys.filter((one) => one.role === role));
  if (key === undefined) return undefined;
  const effects = key.role === 'threw' ? [] : graph.effectsIn(key.step);
  const outputs = wrong === undefined ? effects.filter(isOutput) : [];
  return { ...key, asked: effects[key.effect ?? -1] ?? (outputs.length === 1 ? outputs[0] : undefined) };
}

export function focusOf(wrongStep: WrongStep | undefined, run: RecordedRun): Focus | undefined {
  if (run.hasThrown) return atException(run);
  if (run.run === undefined) return atResult(run.graph.recorder.calls.at(-1)?.step ?? 0, run);
  return wrongStep && inStep(wrongStep, run);
}

function inStep({ step, role, asked }: WrongStep, run: RecordedRun): Focus | undefined {
  const { due, field, isUnstored } = run.wrong?.violation ?? {};
  if (role === 'threw') {
    const answers = exchangeAt(step, run);
    return answers && { at: answers[0], kind: 'action', answer: answers[1] };
  }
  // Without a rule, harm can come from any earlier step, unless this one answered a request by itself.
  if (role === 'harm' && run.steps[step - 1]?.event.type !== 'request') return undefined;
  // The effect itself is right, and a missing put or sync has no line.
  if (isUnstored) return undefined;
  if (asked === undefined) {
    if (field !== undefined) return atState(step, field, run);
    return due === undefined ? undefined : atStop(stopOf(step, due, run));
  }
  // The check itself sent what a function returned.
  if (asked.during === undefined) return atResult(step, run, field);
  const payload = payloadOf(asked.effect);
  const value = atField(payload, field, run) ?? atArgument(asked, field, run);
  return value ?? atAction(makerOf(payload, asked.during, run), run);
}

/** For a wrong field of a node: the last write to it in the step, or to what its getter read. */
function atState(step: number, field: string, run: RecordedRun): Focus | undefined {
  const { graph } = run;
  const begin = graph.callsIn(step)[0]?.begin ?? END;
  const getter = graph.recorder.calls.find(
    (call) => call.begin > begin && !call.caller && nameOfRoutine(call.routine, graph.sites) === field,
  );
  const behind = causesOf(
    [getter && graph.resultOf(getter)].filter((one) => one !== undefined),
    graph,
  );
  const writes = graph.evaluationsIn(step).filter((one) => graph.writes.ofState.has(one));
  const at =
    behind.find((one) => writes.includes(one)) ??
    writes.findLast(
      (one) =>
        graph.writes.ofState.get(one)?.key === field ||
        one.parts?.some(({ site }) => lastName(site.node) === field),
    );
  return at && { at, kind: 'value', guard: guardOf(at, run) };
}

function isOutput({ effect, by }: Asked): boolean {
  return by !== undefined && (effect.type === 'send' || effect.type === 'emit');
}

function atException(run: RecordedRun): Focus | undefined {
  const { evaluations, open } = run.graph.recorder;
  const last = evaluations.at(-1);
  if (last !== undefined && last.call.caller === open && throwsAfter(last))
    return {
      at: last,
      kind: 'thrown',
      guard: last.site.parent.type === 'ThrowStatement' ? guardOf(last, run) : undefined,
    };
  // An expression that waits is also open.
  const hasThrown = open?.end === END && !/\b(await|yield)\b/.test(open.site.text);
  return hasThrown ? { at: open, kind: 'thrown' } : undefined;
}

/** A `throw`, a loop and a pattern throw after their expression has ended. */
function throwsAfter({ site: { parent }, value }: Evaluation): boolean {
  const taker = parent.type === 'VariableDeclarator' ? parent.id : parent;
  if (taker.type === 'ObjectPattern') return value === undefined || value === null;
  if (taker.type === 'ArrayPattern' || taker.type === 'ForOfStatement')
    return ![Symbol.iterator, Symbol.asyncIterator].some((key) => key in Object(value));
  return taker.type === 'ThrowStatement';
}

/** For a function that the check called: the wrong part of its result, or the reason why it had a result or had none. */
function atResult(step: number, run: RecordedRun, field?: string): Focus | undefined {
  const { graph, compared } = run;
  const call = graph.callsIn(step).findLast(({ caller, evaluations }) => !caller && evaluations.length > 0);
  const result = call && graph.resultOf(call);
  if (result === undefined) return undefined;
  const stop = atStop(stopsIn(result.call.evaluations, run).at(-1));
  if (result.site.parent.type !== 'ReturnStatement') return stop;
  const { value } = result;
  const part = atField(value, field, run) ?? atDifference(value, compared?.expected, run);
  if (part !== undefined) return part;
  const isUnwanted =
    compared === undefined ? isData(value) : compared.expected === undefined && value !== undefined;
  if (isUnwanted) return atAction(result, run);
  const isEmpty = value === undefined || (Array.isArray(value) && value.length === 0);
  return (isEmpty ? stop : undefined) ?? atValue(result, run);
}

/** The first field that is not as expected. A list with other items, or in another order, is wrong as a whole. */
function atDifference(value: unknown, expected: unknown, run: RecordedRun): Focus | undefined {
  if (!isData(value) || !isData(expected)) return undefined;
  const [key, other] = Object.keys({ ...expected, ...value }).filter(
    (one) => !isDeepStrictEqual(ownValue(value, one), ownValue(expected, one)),
  );
  if (key === undefined || (Array.isArray(value) && (other !== undefined || !(key in value))))
    return undefined;
  return atDifference(ownValue(value, key), ownValue(expected, key), run) ?? atField(value, key, run);
}

function atField(holder: unknown, field: string | undefined, run: RecordedRun): Focus | undefined {
  if (field === undefined || !isData(holder)) return undefined;
  const writer = run.graph.writerOf(holder, field, ownValue(holder, field), END);
  return writer && atValue(writer, run);
}

/** A timer or a callback of the check gets its wrong value as an argument. */
function atArgument(
  { effect, during }: Asked,
  field: string | undefined,
  run: RecordedRun,
): Focus | undefined {
  const wrong = field && ownValue(payloadOf(effect) ?? effect, field);
  const last = during?.parts?.at(-1);
  return last && wrong !== undefined && last.value === wrong ? atValue(last, run) : undefined;
}

/** Where the step computed a value, or took it from its state or its message. Only a condition can explain a constant. */
function atValue(start: Evaluation, run: RecordedRun): Focus {
  const { graph } = run;
  const trail = trailOf(start, graph);
  // A field that another function wrote is for the second place.
  const end = trail.findIndex(
    (one, i) =>
      i > 0 &&
      one.site.node.type === 'AssignmentExpression' &&
      graph.writes.ofState.has(one) &&
      one.call !== trail[i - 1]?.call,
  );
  const at =
    trail.slice(0, end < 0 ? undefined : end).findLast(({ call }) => call.step === start.call.step) ?? start;
  const isFixed = graph.readsOf(at).every((read) => isConstant(read, graph));
  return { at, kind: isFixed ? 'action' : 'value', guard: guardOf(at, run) };
}

/** Some code, if a condition in its function let it run. A callback belongs to the function around it. */
function atAction(action: Evaluation, run: RecordedRun): Focus | undefined {
  const at = stackOf(action).find((one) => isInside(action.site.node, one.site.node) && guardOf(one, run));
  return at && { at, kind: 'action', guard: guardOf(at, run) };
}

function atStop(test: Evaluation | undefined): Focus | undefined {
  return test && { at: test, kind: 'stop' };
}
