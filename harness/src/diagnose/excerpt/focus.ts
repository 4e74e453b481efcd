/**
 * Finds the code that a report quotes. It guesses no cause, so many failures have none.
 *
 * - An exception: the expression that threw.
 * - A wrong value: the expression that computed it.
 * - A wrong field of an object: its last write.
 * - Any other wrong effect: the condition that let it happen. See `action.ts`.
 * - A missing effect that a rule names, an ignored message, or a timer that is never set again: the condition that skipped it.
 * - Messages that go back and forth, or that contradict each other: the lines that send them.
 */
import { isDeepStrictEqual } from '#host/values';
import type { KeyStep } from '../../evidence/evidence.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import { isData } from '../graph/brief.ts';
import type { RecordedRun } from '../graph/record.ts';
import { type Asked, type Evaluation, labelOf, payloadOf } from '../graph/recorder.ts';
import { lastName, nameOfRoutine } from '../graph/syntax.ts';
import { atAction } from './action.ts';
import { decisionsOf, guardOf, isConstant, isEvent } from './conditions.ts';
import { exchangeAt } from './exchange.ts';
import { senderOf } from './maker.ts';
import { stopOf, stopsIn } from './stop.ts';
import { causesOf, isComputation, stackOf, trailOf } from './trail.ts';

export interface Focus {
  readonly at: Evaluation;
  /**
   * `value`: it had a wrong one. `action`: its condition should not have let it run. `sent`: it had a wrong effect, and no condition is
   * known to matter. `unstored`: its effect is right, but no put or sync came first. `end`: it was the last effect of
   * a timer that is never set again. `stop`: it kept something from happening.
   */
  readonly kind: 'value' | 'action' | 'sent' | 'unstored' | 'end' | 'stop' | 'thrown';
  /** The condition in the same call that let it run. */
  readonly guard?: Evaluation | undefined;
  /** It is itself the last write of this wrong field. `isEarlier`: the wrong step left the field as it was. */
  readonly written?: { readonly field: string; readonly isEarlier: boolean };
  /** If messages go back and forth: the answer of the other side. */
  readonly answer?: Evaluation;
  /** The line that had the earlier effect which this one contradicts, and the type of that effect. */
  readonly contradicted?: { readonly at: Evaluation; readonly type: string } | undefined;
}

/** The step in which a run goes wrong, and its wrong effect if it has one. */
export interface WrongStep extends Pick<KeyStep, 'step' | 'role'> {
  readonly asked: Asked | undefined;
}

/** The most telling first. */
const BLAMED: readonly KeyStep['role'][] = ['cause', 'wrong', 'harm', 'excess', 'threw', 'last-timer'];
const END = Number.POSITIVE_INFINITY;

/** A stall has none, unless a rule names it or a timer is never set again. */
export function wrongStepOf({ graph, keys, wrong, isStall, hasThrown }: RecordedRun): WrongStep | undefined {
  const roles = isStall && wrong === undefined ? ['last-timer'] : hasThrown ? ['threw'] : BLAMED;
  const [key] = roles.flatMap((role) => keys.filter((one) => one.role === role));
  if (key === undefined) return undefined;
  const effects = key.role === 'threw' || key.role === 'last-timer' ? [] : graph.effectsIn(key.step);
  const outputs = wrong === undefined ? effects.filter(isOutput) : [];
  return { ...key, asked: effects[key.effect ?? -1] ?? (outputs.length === 1 ? outputs[0] : undefined) };
}

export function focusOf(wrongStep: WrongStep | undefined, run: RecordedRun): Focus | undefined {
  if (run.hasThrown) return atException(run);
  if (run.run === undefined)
    return atComparedField(run) ?? atResult(run.graph.recorder.calls.at(-1)?.step ?? 0, run);
  const contradicted = contradictedIn(wrongStep?.asked, run);
  const focus = wrongStep && inStep(wrongStep, run, contradicted !== undefined);
  return focus && { ...focus, contradicted };
}

/** There is no other line if one line had both effects. */
function contradictedIn(wrong: Asked | undefined, run: RecordedRun): Focus['contradicted'] {
  const { step = 0, effect = -1 } = run.wrong?.contradicted ?? {};
  const earlier = run.graph.effectsIn(step)[effect];
  const [at, own] = [earlier, wrong].map((one) => one?.during && senderOf(one.effect, one.during, run));
  if (earlier === undefined || at === undefined) return undefined;
  const isSameLine = at.site.path === own?.site.path && at.site.line === own.site.line;
  return isSameLine ? undefined : { at, type: labelOf(earlier) ?? earlier.effect.type };
}

function inStep(
  { step, role, asked }: WrongStep,
  run: RecordedRun,
  hasOtherLine: boolean,
): Focus | undefined {
  const { due, field, isUnstored } = run.wrong?.violation ?? {};
  const { event } = run.steps[step - 1] ?? {};
  if (role === 'last-timer') return event?.type === 'timer' ? atLastTimer(step, event.name, run) : undefined;
  if (role === 'threw') {
    const answers = exchangeAt(step, run);
    return answers && { at: answers[0], kind: 'action', answer: answers[1] };
  }
  // Without a rule, harm can come from any earlier step, unless this one answered a request by itself, or read what a restart changed.
  if (role === 'harm' && event?.type !== 'request') return atChangedField(step, run);
  if (isUnstored) return asked?.during && { at: senderOf(asked.effect, asked.during, run), kind: 'unstored' };
  if (asked === undefined) {
    if (field !== undefined) return atState(step, field, run);
    if (due !== undefined) return atStop(stopOf(step, due, run));
    const isIgnored = event?.type !== 'timer' && run.graph.effectsIn(step).length === 0;
    return isIgnored ? atStop(stopsIn(run.graph.evaluationsIn(step), run).at(-1)) : undefined;
  }
  // The check itself sent what a function returned.
  if (asked.during === undefined) return atResult(step, run, field);
  const value = atField(payloadOf(asked.effect), field, run) ?? atArgument(asked, field, run);
  if (value !== undefined) return value;
  const sender = senderOf(asked.effect, asked.during, run);
  return field === undefined ? atAction(sender, run, hasOtherLine) : { at: sender, kind: 'value' };
}

/** The condition that skipped setting a timer again, or else the last thing that its handler did. */
function atLastTimer(step: number, name: string, run: RecordedRun): Focus | undefined {
  const last = run.graph.effectsIn(step).at(-1)?.during;
  const end = last && stackOf(last).findLast((one) => !one.parts?.some((part) => isEvent(part, run)));
  return atStop(stopOf(step, name, run)) ?? (end && { at: end, kind: 'end' });
}

/** For a wrong field of a node: the last write to it, or to what its getter read in this step. */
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
  const { node } = graph.callsIn(step)[0] ?? {};
  const isOwn = ({ call }: Evaluation): boolean =>
    call.run === run.run && call.node === node && call.step <= step;
  const at =
    behind.find((one) => writes.includes(one)) ??
    [...graph.writes.ofState.values()].findLast(
      ({ by, holder, key }) =>
        isOwn(by) &&
        (key === field ||
          by.parts?.some(({ site, value }) => value === holder && lastName(site.node) === field)),
    )?.by;
  return at && { ...atWrite(at, run), written: { field, isEarlier: at.call.step < step } };
}

/** The read of the only field that a restart changed and this step read. */
function atChangedField(step: number, run: RecordedRun): Focus | undefined {
  const [field, other] = run.restarts?.readIn(step, run.graph, run.steps) ?? [];
  return field === undefined || other !== undefined ? undefined : { at: field.read, kind: 'value' };
}

/** For a field that the check read itself and named: its last write. */
function atComparedField(run: RecordedRun): Focus | undefined {
  const { graph } = run;
  const { note = '', received } = run.compared ?? {};
  const lastCall = graph.recorder.calls.findLast(({ caller }) => caller === undefined);
  const result = lastCall && graph.resultOf(lastCall);
  if (result?.site.parent.type === 'ReturnStatement' && Object.is(result.value, received)) return undefined;
  const words = note.split(/[^\w$]+/);
  const writes = [...graph.writes.ofState.values()].filter(
    ({ holder, key }) =>
      typeof key === 'string' &&
      words.includes(key) &&
      !isData(holder) &&
      Object.is(ownValue(holder, key), received),
  );
  const last = writes.at(-1);
  // Of several objects, a check usually looks at the one that it has just made or called.
  const isKnown =
    writes.every(({ holder }) => holder === last?.holder) || last?.by.call.step === lastCall?.step;
  return last && isKnown ? atWrite(last.by, run) : undefined;
}

function atWrite(at: Evaluation, run: RecordedRun): Focus {
  return { at, kind: 'value', guard: decisionsOf(at, run)[0] };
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
  const isPlain = !isComputation(at) && !isData(at.value);
  const isFixed = isPlain && graph.readsOf(at).every((read) => isConstant(read, graph));
  return isFixed ? { at, kind: 'action', guard: guardOf(at, run) } : atWrite(at, run);
}

function atStop(test: Evaluation | undefined): Focus | undefined {
  return test && { at: test, kind: 'stop' };
}
