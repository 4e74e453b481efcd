/**
 * What each value of a recorded run depends on: a dynamic slice (Korel and Laski 1988).
 *
 * `readsOf` splits an expression into its reads, and `originsOf` takes each read one step back:
 * - a variable, a field or an entry to its last write, but only if that wrote this very value
 * - a parameter to its argument, and a call to what it returned
 * - a part of a message or of a stored value to the object that was sent or put
 *
 * A part without a write of its own has the origins of the object around it.
 */

import type { AnyNode } from 'acorn';
import { isDeepStrictEqual } from '#host/values';
import { type TraceStep, toJson } from '../../sim/traces/trace.ts';
import { type Sites, variablesIn } from '../sites.ts';
import { isCollection, isData } from './brief.ts';
import { Past } from './past.ts';
import type { Asked, Call, Evaluation, Recorder } from './recorder.ts';
import { isRoutine, lastName, nameOfRoutine, targetOf, testsOf, withoutChain } from './syntax.ts';
import { ALL, append, GONE, keyOf, PART, parametersOf, partAt, type Write, Writes } from './writes.ts';

export class Graph {
  readonly sites: Sites;
  readonly recorder: Recorder;
  readonly writes: Writes;
  readonly past: Past;
  /** Those of `run` that no crash prevented. */
  readonly effects: readonly Asked[];
  readonly #steps: readonly TraceStep[];
  readonly #puts = new Map<unknown, Asked[]>();
  readonly #calls = new Map<number, Call[]>();
  readonly #effects = new Map<number, Asked[]>();

  /** Numbers of steps are those of `run`. */
  constructor(recorder: Recorder, sites: Sites, run: object | undefined, steps: readonly TraceStep[]) {
    this.recorder = recorder;
    this.sites = sites;
    this.#steps = steps;
    this.writes = new Writes(recorder, sites);
    this.past = new Past(recorder.snapshots, this.writes);
    for (const call of recorder.calls) if (call.run === run) append(this.#calls, call.step, call);
    for (const asked of recorder.effects) if (asked.run === run) append(this.#effects, asked.step, asked);
    for (const { step, undone = 0 } of run ? steps : [])
      if (undone > 0) this.#effects.get(step)?.splice(-undone);
    this.effects = [...this.#effects.values()].flat();
    for (const one of this.effects) if (one.effect.type === 'put') append(this.#puts, one.effect.key, one);
  }

  callsIn(step: number): readonly Call[] {
    return this.#calls.get(step) ?? [];
  }

  evaluationsIn(step: number): readonly Evaluation[] {
    return this.callsIn(step).flatMap(({ evaluations }) => evaluations);
  }

  /** The first time after the code of a step has run. */
  endOf(step: number): number {
    const ends = this.evaluationsIn(step).map(({ begin, end }) => (Number.isFinite(end) ? end : begin));
    return ends.reduce((last, end) => Math.max(last, end), this.callsIn(step).at(-1)?.begin ?? 0) + 1;
  }

  effectsIn(step: number): readonly Asked[] {
    return this.#effects.get(step) ?? [];
  }

  /** The variables, fields, entries and results that decided the value of an expression. `isWhole`: also the others that it read. */
  readsOf(one: Evaluation, isWhole = false): readonly Evaluation[] {
    const node = withoutChain(one.site.node);
    const within = (except?: AnyNode): readonly Evaluation[] =>
      (isWhole ? (one.parts ?? []) : decidingParts(one)).flatMap((part) =>
        part.site.node === except ? [] : this.readsOf(part, isWhole),
      );
    const target = targetOf(node);
    if (target?.type === 'MemberExpression') return within(target.object);
    if (target?.type.endsWith('Pattern'))
      return one.parts?.slice(0, 1).flatMap((part) => this.readsOf(part, isWhole)) ?? [];
    if (one.end === Number.POSITIVE_INFINITY) return within();
    if (node.type === 'Identifier') return /^(Math|JSON)$/.test(node.name) ? [] : [one];
    if (node.type === 'MemberExpression') return [one, ...within(node.object)];
    if (node.type !== 'CallExpression') return within();
    const receiver = node.callee.type === 'MemberExpression' ? node.callee.object : undefined;
    if (one.site.parent.type === 'ExpressionStatement') return within(receiver);
    if (this.#calleeOf(one) !== undefined) return isWhole ? [...within(receiver), one] : [one];
    const isLookup = /^(get|has)$/.test(lastName(node) ?? '');
    // The result of code that isn't the student's, such as the leader or the time.
    const holder = partAt(one, receiver)?.value;
    const isForeign =
      Object(holder) === holder &&
      !isCollection(holder) &&
      !/^(Math|Object|Array|Number|JSON)$/.test(receiver ? this.sites.textOf(receiver) : '');
    if (isLookup || isForeign) return [one, ...within(receiver)];
    return one.callees === undefined ? within() : [...within(), one];
  }

  /** The expressions that made a value which was read. The first one wrote it, and the others filled it or led to it. */
  originsOf(read: Evaluation): readonly Evaluation[] {
    const { value, begin } = read;
    const own = this.#ownOrigins(read).filter((one) => one !== undefined);
    return isCollection(value) ? [...this.#contentsOf(value, begin), ...own] : own;
  }

  /** The write that an update such as `x += 1` built on. */
  updatedBy(one: Evaluation): Write | undefined {
    const { node } = one.site;
    const target = Reflect.get(node, 'operator') === '=' ? undefined : targetOf(node);
    if (target?.type === 'Identifier')
      return this.writes.last(this.writes.scopeOf(target.name, one.call), target.name, one.begin);
    if (target?.type !== 'MemberExpression') return undefined;
    return this.writes.last(partAt(one, target.object)?.value, keyOf(one, target), one.begin);
  }

  /** The conditions in its own call that let an expression run, the innermost first. */
  conditionsOf({ site, call, begin }: Evaluation): readonly Evaluation[] {
    return testsOf(site.node, this.sites)
      .flatMap((test) => call.evaluations.findLast((one) => one.site.node === test && one.end < begin) ?? [])
      .reverse();
  }

  /** The expression that gave a property of an object the value that it had at a time. */
  writerOf(holder: unknown, key: unknown, value: unknown, time: number): Evaluation | undefined {
    const write = this.writes.last(holder, key, time);
    if (write?.key === ALL && value !== undefined) return this.#entryOf(holder, value, time);
    if (write !== undefined)
      return Object.is(write.value === GONE ? undefined : write.value, value) ? write.by : undefined;
    const { copies } = this.recorder;
    const copy = copies.get(holder);
    if (copy !== undefined)
      return this.writerOf(copy.original, key, copies.get(value)?.original ?? value, copy.by.end) ?? copy.by;
    const literal = this.writes.literals.get(holder);
    for (const part of literal?.parts?.toReversed() ?? []) {
      const { parent, node } = part.site;
      const name =
        parent.type === 'ArrayExpression' ? String(parent.elements.indexOf(node as never)) : undefined;
      const isOwn = (parent.type === 'Property' && !parent.computed ? lastName(parent.key) : name) === key;
      if (isOwn) return Object.is(part.value, value) ? part : undefined;
      const spread =
        parent.type === 'SpreadElement' ? this.writerOf(part.value, key, value, part.end) : undefined;
      if (spread !== undefined) return spread;
    }
    return Array.isArray(holder) || value !== undefined ? undefined : literal;
  }

  /** The puts of a node under a key, before a time. */
  #putsOf({ node }: Call, key: unknown, time: number): readonly Asked[] {
    return this.#puts.get(key)?.filter((one) => one.node === node && one.by && one.by.end < time) ?? [];
  }

  /** The expression that a call returned, or else the last one that it evaluated. */
  resultOf({ evaluations }: Call): Evaluation | undefined {
    return evaluations.findLast(({ parent }) => parent === undefined);
  }

  #ownOrigins(read: Evaluation): readonly (Evaluation | undefined)[] {
    const { value, begin, end } = read;
    const node = withoutChain(read.site.node);
    const callee = this.#calleeOf(read);
    if (callee !== undefined) return [this.resultOf(callee)];
    if (node.type === 'Identifier') return [this.#variable(node.name, read)];
    const access = node.type === 'CallExpression' ? node.callee : node;
    const holder = access.type === 'MemberExpression' ? partAt(read, access.object) : undefined;
    if (node.type === 'MemberExpression') {
      if (holder === undefined) return (read.parts?.slice(0, 1) ?? []).flatMap((one) => this.#through(one));
      const writer = this.writerOf(holder.value, keyOf(read, node), value, end);
      // It also matters how an entry got into its collection.
      return writer && !this.recorder.copies.has(holder.value)
        ? [writer]
        : [writer, ...this.#through(holder)];
    }
    if (node.type !== 'CallExpression') return [];
    const results = read.callees?.flatMap((call) => this.resultOf(call) ?? []) ?? [];
    const [method, key] = [lastName(node), partAt(read, node.arguments[0])?.value];
    if (holder === undefined || (method !== 'get' && method !== 'has'))
      return isCollection(holder?.value)
        ? [results.findLast((one) => one.value === value) ?? results.at(-1)]
        : [];
    if (!isCollection(holder.value))
      return [
        this.#putsOf(read.call, key, begin).findLast(({ effect }) =>
          Object.is(Reflect.get(effect, 'value'), value),
        )?.by,
      ];
    const write = this.writes.last(holder.value, key, end);
    const isTrue = write?.value === GONE ? !value : method === 'has' ? value : Object.is(write?.value, value);
    return write !== undefined && isTrue ? [write.by] : this.#through(holder);
  }

  /** The origins of an object, for a part of it that has none of its own. */
  #through(holder: Evaluation): readonly Evaluation[] {
    return isData(holder.value) ? this.readsOf(holder).flatMap((one) => this.originsOf(one)) : [];
  }

  #variable(name: string, { call, value, begin }: Evaluation): Evaluation | undefined {
    const scope = this.writes.scopeOf(name, call);
    const write = this.writes.last(scope, name, begin);
    if (write !== undefined && write.value !== PART)
      return Object.is(write.value, value) ? write.by : undefined;
    if (write !== undefined) {
      const { parent } = write.by.site;
      const part =
        parent.type === 'VariableDeclarator' ? this.#inPattern(parent.id, name, write.by, value) : undefined;
      return part ?? this.#entryOf(write.by.value, value, begin) ?? write.by;
    }
    const { caller, routine } = scope ?? {};
    const node = caller && withoutChain(caller.site.node);
    if (caller === undefined || routine === undefined || node === undefined || !('arguments' in node))
      return (scope && this.#inMessage(scope, name, value)) ?? this.recorder.copies.get(value)?.by;
    if (!this.#isCallee(caller, routine)) {
      const holder = caller.parts?.[0];
      return isCollection(holder?.value) ? (this.#entryOf(holder.value, value, begin) ?? holder) : undefined;
    }
    const index = parametersOf(routine).findIndex((one) => variablesIn(one).includes(name));
    const [pattern, argument] = [parametersOf(routine)[index], partAt(caller, node.arguments[index])];
    if (pattern === undefined || argument === undefined || Object.is(argument.value, value)) return argument;
    return pattern.type === 'ObjectPattern'
      ? (this.#inPattern(pattern, name, argument, value) ?? argument)
      : undefined;
  }

  /** For a handler that destructures its message: the expression that the sender wrote this field with. */
  #inMessage(
    { routine, run, step, node, begin }: Call,
    name: string,
    value: unknown,
  ): Evaluation | undefined {
    const [event, pattern] = [run && this.#steps[step - 1]?.event, parametersOf(routine).at(-1)];
    if (event?.type !== 'deliver' || pattern === undefined) return undefined;
    const message = this.effectsIn(event.send ?? 0)
      .flatMap(({ effect }) => (effect.type === 'send' && effect.to === node ? effect.message : []))
      .find((one) => isDeepStrictEqual(toJson(one), event.message));
    return this.#inPattern(pattern, name, { value: message, end: begin }, value);
  }

  #inPattern(
    pattern: AnyNode,
    name: string,
    whole: Pick<Evaluation, 'value' | 'end'>,
    value: unknown,
  ): Evaluation | undefined {
    const property =
      pattern.type === 'ObjectPattern'
        ? pattern.properties.find((one) => one.type === 'Property' && lastName(one.value) === name)
        : undefined;
    return property?.type === 'Property'
      ? this.writerOf(whole.value, lastName(property.key), value, whole.end)
      : undefined;
  }

  /** The last write that put this object into a collection. Equal numbers say nothing about their origin. */
  #entryOf(holder: unknown, value: unknown, time: number): Evaluation | undefined {
    if (Object(value) !== value) return undefined;
    return this.writes.before(holder, time).findLast((one) => one.value === value)?.by;
  }

  /** The last change of a collection by each line, the latest first. */
  #contentsOf(holder: unknown, time: number): readonly Evaluation[] {
    const bySite = new Map(this.writes.before(holder, time).map(({ by }) => [by.site, by]));
    return [...bySite.values()].sort((a, b) => b.end - a.end);
  }

  /** The student's function or getter that an expression names. Others are callbacks. */
  #calleeOf(one: Evaluation): Call | undefined {
    return one.callees?.findLast(({ routine }) => this.#isCallee(one, routine));
  }

  #isCallee({ site, parts = [], callees = [], value }: Evaluation, routine: AnyNode): boolean {
    const node = withoutChain(site.node);
    const name = nameOfRoutine(routine, this.sites);
    if (node.type === 'NewExpression') return name === 'constructor';
    if ((name ?? '') === lastName(node)) return true;
    if (node.type !== 'CallExpression') return false;
    if (node.callee.type !== 'MemberExpression') return true;
    // A bound method or an entry of a table runs under another name.
    const hasCallback =
      node.arguments.some(isRoutine) || parts.some((one) => typeof one.value === 'function');
    const result = callees[0] && this.resultOf(callees[0]);
    return !hasCallback && callees.length === 1 && (value === undefined || Object.is(value, result?.value));
  }
}

/** Of `a && b` that is false, or `a || b` that is true, only the last operand matters. Of a maximum, only the largest does. */
function decidingParts({ site: { node, text }, parts = [], value }: Evaluation): readonly Evaluation[] {
  if (node.type === 'LogicalExpression' && node.operator === (value ? '||' : '&&')) return parts.slice(-1);
  const isExtreme =
    node.type === 'CallExpression' &&
    /^Math\.m(in|ax)\(/.test(text) &&
    parts.some((one) => one.value === value);
  return isExtreme ? parts.filter((one) => one.value === value) : parts;
}
