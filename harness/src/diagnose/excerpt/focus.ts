/** Finds the expression that decided a failure. Each kind of failure has one rule, and without a rule there is no excerpt. */
import { isDeepStrictEqual } from 'node:util';
import type { KeyStep } from '../../evidence/evidence.ts';
import { ignoredAnswer, stuckStep } from '../../evidence/stall.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import { isData } from '../graph/brief.ts';
import type { RecordedRun } from '../graph/record.ts';
import { type Asked, type Evaluation, labelOf, payloadOf } from '../graph/recorder.ts';
import { lastName, nameOfRoutine } from '../graph/syntax.ts';
import { isInside, type Site } from '../sites.ts';
import { guardOf, isConstant, isDecision, skippedBy } from './conditions.ts';
import { exchangeAt } from './exchange.ts';
import { growingWrite } from './growth.ts';
import { putsOf, unstoredWrites } from './stored.ts';
import { causesOf, stackOf, trailOf } from './trail.ts';

export interface Focus {
  readonly at: Evaluation;
  /** `value`: it had a wrong one. `action`: it should not have run, or not like this. `stop`: it kept something from happening. */
  readonly kind: 'value' | 'action' | 'stop';
  /** The condition in the same call that let it run. */
  readonly guard?: Evaluation | undefined;
  /** The second place, if it is not the origin of a value. */
  readonly second?: { readonly at: Evaluation; readonly kind: 'unstored' | 'answer' };
}

/** The most telling first. */
const BLAMED: readonly KeyStep['role'][] = ['cause', 'wrong', 'harm', 'excess', 'threw'];
/** An early exit further above some code is usually about something else. */
const MAX_LINES_FROM_EXIT = 4;
const END = Number.POSITIVE_INFINITY;

export function focusOf(run: RecordedRun): Focus | undefined {
  const { graph, keys, wrong } = run;
  const thrown = run.hasThrown ? atException(run) : undefined;
  if (thrown !== undefined) return thrown;
  if (run.run === undefined) return atResult(graph.recorder.calls.at(-1)?.step ?? 0, run);
  const grown = wrong === undefined ? growingWrite(run) : undefined;
  if (grown !== undefined) return { at: grown, kind: 'action' };
  const { due, field, liveness, isUnstored } = wrong?.violation ?? {};
  if (wrong === undefined ? run.isStall : liveness && field === undefined) {
    const step = stuckStep(keys)?.step;
    if (step !== undefined) return atOmission(step, due, run);
    const answer = ignoredAnswer(keys, run.steps);
    return answer && atStop(answer.step, due, run);
  }
  const [key] = BLAMED.flatMap((role) => keys.filter((one) => one.role === role));
  if (key === undefined) return undefined;
  // Messages that go back and forth are stopped at whichever step reaches the limit, so both sides are shown.
  if (key.role === 'threw' && !run.hasThrown) {
    const answers = exchangeAt(key.step, run);
    return answers && { at: answers[0], kind: 'action', second: { at: answers[1], kind: 'answer' } };
  }
  // Without a rule, harm can come from any earlier step, unless this one answered a request by itself.
  if (key.role === 'harm' && run.steps[key.step - 1]?.event.type !== 'request') return undefined;
  const effects = graph.effectsIn(key.step);
  const asked = effects[key.effect ?? -1] ?? (wrong === undefined ? effects.findLast(isOutput) : undefined);
  if (asked === undefined && field !== undefined) return atState(key.step, field, run);
  if (asked === undefined)
    return due === undefined && effects.some(isOutput) ? undefined : atOmission(key.step, due, run);
  // The check itself sent what a function returned.
  if (asked.during === undefined) return atResult(key.step, run, field);
  const named = isUnstored ? atMissingPut(asked.during, run) : atField(payloadOf(asked.effect), field, run);
  return named ?? atEffect(asked, queuedBy(asked.during, run), run);
}

/** For an effect that needed a put: the condition that skipped one after the last write, or else that write. */
function atMissingPut(effect: Evaluation, run: RecordedRun): Focus | undefined {
  const { graph } = run;
  const unstored = unstoredWrites(effect, run).at(-1);
  if (unstored === undefined) return undefined;
  const ways = putsOf(graph).flatMap(stackOf);
  const stop = graph
    .evaluationsIn(effect.call.step)
    .filter((one) => one.begin > unstored.end && one.end < effect.begin && isDecision(one, run))
    .find((one) => skippedBy(one, graph).some((code) => ways.some(({ site }) => isInside(site.node, code))));
  return { at: stop ?? unstored, kind: stop ? 'stop' : 'action', second: { at: unstored, kind: 'unstored' } };
}

/** The turn of a line that is nearest to the failure. */
export function atLine(
  { path, line }: Pick<Site, 'path' | 'line'>,
  focus: Focus | undefined,
  run: RecordedRun,
): Focus | undefined {
  const { graph, wrong } = run;
  const isOnLine = ({ site }: Evaluation): boolean => site.path === path && site.line === line;
  const { step = END, node } = focus?.at.call ?? wrong ?? {};
  const turns = graph.recorder.evaluations.filter(
    (one) => isOnLine(one) && one.call.run === run.run && one.call.step <= step,
  );
  const turn =
    causesOf(focus ? [focus.at] : [], graph).find(isOnLine) ??
    turns.findLast(({ call }) => call.node === node) ??
    turns.at(-1);
  if (turn === undefined) return undefined;
  return { at: turn, kind: skippedBy(turn, graph).length > 0 ? 'stop' : 'value', guard: guardOf(turn, run) };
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
    return last.site.parent.type === 'ThrowStatement' ? atAction(last, run) : { at: last, kind: 'value' };
  // An expression that waits is also open.
  const hasThrown = open?.end === END && !/\b(await|yield)\b/.test(open.site.text);
  return hasThrown ? { at: open, kind: 'value' } : undefined;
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
  if (result.site.parent.type !== 'ReturnStatement') return atOmission(step, undefined, run);
  const { value } = result;
  const part = atField(value, field, run) ?? atDifference(value, compared?.expected, run);
  if (part !== undefined) return part;
  const isUnwanted =
    compared === undefined ? isData(value) : compared.expected === undefined && value !== undefined;
  if (isUnwanted) return atAction(result, run);
  const isEmpty = value === undefined || (Array.isArray(value) && value.length === 0);
  return (isEmpty ? atStop(step, undefined, run) : undefined) ?? atValue(result, run);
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
  if (graph.readsOf(at).every((read) => isConstant(read, graph))) return atAction(at, run);
  return { at, kind: 'value', guard: guardOf(at, run) };
}

/** For a message that waited in an outbox during the step: the code that put it there. Otherwise `send` itself. */
function queuedBy(send: Evaluation, { graph }: RecordedRun): Evaluation {
  const message = send.parts?.at(-1)?.value;
  if (!isData(message)) return send;
  const callers = stackOf(send).map(({ call }) => call);
  const hasQueued = (one: Evaluation): boolean => {
    const { holder, value } = graph.writes.ofState.get(one) ?? {};
    if (!Array.isArray(holder) || !isData(value) || one.begin > send.begin || callers.includes(one.call))
      return false;
    return value === message || Object.keys(value).some((key) => ownValue(value, key) === message);
  };
  return graph.evaluationsIn(send.call.step).find(hasQueued) ?? send;
}

/** The code that chose to send, emit or set something. A function that is told what to send has not chosen it. */
function atEffect(asked: Asked, by: Evaluation, run: RecordedRun): Focus {
  const { graph } = run;
  const payload = payloadOf(asked.effect);
  const { type: _, ...fields } = Object(payload);
  const isTold = (action: Evaluation): boolean => {
    const { call } = action;
    const args = call.caller?.parts?.filter(({ value }) => !graph.recorder.copies.has(value)) ?? [];
    const isArgument = (key: string): boolean => {
      const writer = graph.writerOf(payload, key, fields[key], END);
      return writer !== undefined && trailOf(writer, graph).some((one) => args.includes(one));
    };
    const keys = Object.keys(fields);
    const hasLabel = args.some(({ value }) => (ownValue(value, 'type') ?? value) === (labelOf(asked) ?? ''));
    const guard = guardOf(action, run);
    const testsArgument =
      guard && graph.readsOf(guard).some((read) => graph.originsOf(read).some((one) => args.includes(one)));
    return hasLabel || (!testsArgument && keys.length > 0 && keys.every(isArgument));
  };
  const isCallback = ({ call }: Evaluation): boolean =>
    call.caller !== undefined && isInside(call.routine, call.caller.site.node);
  const chooser = stackOf(by).find((one) => (isCallback(one) ? guardOf(one, run) : !isTold(one))) ?? by;
  return atAction(chooser, run);
}

/** The nearest condition on the way to some code. */
function atAction(action: Evaluation, run: RecordedRun): Focus {
  const guarded = stackOf(action).filter((one) => guardOf(one, run));
  const isAboutIt = (one: Evaluation): boolean => {
    const { parent, line } = (guardOf(one, run) ?? one).site;
    return isInside(one.site.node, parent) || one.site.line - line <= MAX_LINES_FROM_EXIT;
  };
  const at = guarded.find(isAboutIt) ?? guarded[0] ?? action;
  const guard = guardOf(at, run);
  const verdict = guard && verdictBehind(guard, run);
  if (verdict === undefined) return { at, kind: 'action', guard };
  // With `if (value !== undefined) this.decide(value)`, the function that returned the value has chosen.
  const { node } = at.site;
  const passesItOn =
    node.type === 'CallExpression' &&
    node.arguments.length === 1 &&
    at.parts?.at(-1)?.value === verdict.value;
  const inner = guardOf(verdict, run);
  if (passesItOn && inner !== undefined) return { at: verdict, kind: 'action', guard: inner };
  // Otherwise another class is not the place to look: it has checks of its own.
  if (verdict.site.owner !== undefined && verdict.site.owner !== at.site.owner) return { at, kind: 'action' };
  return typeof verdict.value === 'boolean'
    ? { at: verdict, kind: 'action', guard: inner }
    : { at, kind: 'action', guard };
}

/** For a condition such as `if (isAllowed)` or `if (answer !== undefined)`: the expression of the same step that made or returned its one value. */
function verdictBehind(test: Evaluation, { graph }: RecordedRun): Evaluation | undefined {
  const [read, other] = graph.readsOf(test).filter((one) => !isConstant(one, graph));
  if (read === undefined || other !== undefined) return undefined;
  const trail = trailOf(read, graph).slice(1);
  const own = trail.filter(({ call }) => call.step === test.call.step);
  if (own.length === trail.length) return own.at(-1);
  return own.findLast(({ site }) => site.parent.type === 'ReturnStatement');
}

/** For a step that left something out: the condition that stopped it, or else the last thing that it did. */
function atOmission(step: number, due: string | undefined, run: RecordedRun): Focus | undefined {
  const { graph } = run;
  const stop = atStop(step, due, run);
  if (stop !== undefined) return stop;
  const all = graph.evaluationsIn(step).toSorted((a, b) => a.end - b.end);
  const effects = new Set(graph.effectsIn(step).map(({ by }) => by));
  const last = all.findLast((one) => effects.has(one) || graph.writes.ofState.has(one));
  if (last === undefined) {
    // No branch was for this message or timer.
    const test = all.findLast(
      (one) => (!one.value && skippedBy(one, graph).length > 0) || one.site.parent.type === 'SwitchStatement',
    );
    return test && { at: test, kind: 'stop' };
  }
  // A function with one statement only dispatches.
  const isHandler = ({ call }: Evaluation): boolean =>
    call.evaluations.filter(({ site }) => site.parent.type === 'ExpressionStatement').length > 1;
  return { at: stackOf(last).findLast(isHandler) ?? last, kind: 'action' };
}

/** The last condition of a step that skipped code. One that skipped the code for what is `due` comes first. */
function atStop(step: number, due: string | undefined, run: RecordedRun): Focus | undefined {
  const { graph } = run;
  const all = graph.evaluationsIn(step).toSorted((a, b) => a.end - b.end);
  const lastTurns = new Set(new Map(all.map((one) => [one.site, one])).values());
  const stops = all.filter(
    (one) => lastTurns.has(one) && isDecision(one, run) && skippedBy(one, graph).length > 0,
  );
  const examples = graph.effects.filter((one) => due !== undefined && labelOf(one) === due);
  const ways = [
    ...new Set(examples.flatMap(({ during }) => (during ? stackOf(during) : [])).map(({ site }) => site)),
  ];
  ways.push(...graph.sites.all.filter(({ node }) => node.type === 'Literal' && node.value === due));
  const isOnWay = (test: Evaluation): boolean =>
    skippedBy(test, graph).some((skipped) => ways.some(({ node }) => isInside(node, skipped)));
  // Every loop ends at its condition, so that says least.
  const test =
    stops.findLast(isOnWay) ??
    stops.findLast(({ site }) => site.parent.type !== 'WhileStatement') ??
    stops.at(-1);
  if (test === undefined) return undefined;
  const verdict = verdictBehind(test, run);
  const inner =
    verdict?.call === test.call ? undefined : stops.findLast(({ call }) => call === verdict?.call);
  return { at: inner ?? (typeof verdict?.value === 'boolean' ? verdict : test), kind: 'stop' };
}
