/** Notes where each value came from while a run is repeated: a dynamic slice (Korel and Laski 1988), across handlers, messages and restarts. */
import type { AnyNode } from 'acorn';
import { callNumber } from '../node/counter.ts';
import { ownValue } from '../sim/engine/own-value.ts';
import { type Site, type Sites, variablesIn } from './sites.ts';
import { kindOf } from './vocabulary.ts';

/** A step of a simulation or, without one, a call of the check. */
interface Moment {
  readonly simulation: object | undefined;
  readonly step: number;
}

/** One execution of a statement. */
export interface Use extends Moment {
  readonly site: Site;
  /** The statements that made the values which it read, that decided to run it, and that called it. */
  readonly sources: Set<Use>;
  /** The statement that called its function. */
  readonly caller: Use | undefined;
  /** Its expressions, with the values that they had. */
  readonly values: Map<Site, unknown>;
  /** Its change to a field, a collection or the storage. */
  write?: { readonly site: Site; readonly target: string; readonly method?: string; readonly value: unknown };
  hasEffect?: true;
  /** Its assignment made a number smaller. */
  hasLowered?: true;
  /** The statement that removed an entry which this one looked for. */
  missed?: Use;
  /** The type of the message that it sent. */
  sent?: unknown;
}

/** An expression in one execution of its statement. */
export interface Evaluation {
  readonly use: Use;
  readonly site: Site;
}

/** One call of a function. */
interface Frame {
  readonly fn: AnyNode | undefined;
  readonly caller: Use | undefined;
  readonly locals: Map<string, Use>;
  /** The last execution of each `if` and `switch`. */
  readonly guards: Map<Site, Use>;
  current: Use | undefined;
}

const KEYED_WRITE = /^(set|add|delete|put)$/;
const WRITE = /^(set|add|delete|put|clear|push|pop|shift|unshift|splice|sort|reverse|fill)$/;
const KEYED_READ = /^(get|has)$/;
const EFFECT = /^(send|broadcast|emit|put|setTimer|cancelTimer)$/;
const EXIT = /\b(return|continue|break|throw)\b/;
/** The key of any change to a collection. */
const ANY = Symbol('any');

export class Flow {
  /** In the order in which they began. */
  readonly uses: Use[] = [];
  /** The expression that got its value last. */
  last: Evaluation | undefined;
  readonly #sites: Sites;
  readonly #now: () => Moment;
  readonly #latest = new Map<AnyNode, unknown>();
  readonly #writers = new WeakMap<object, Map<unknown, Use>>();
  /** By the name of the field. Its object is not visible there. */
  readonly #initializers = new Map<unknown, Use>();
  /** By collection and key: the statement that removed an entry. */
  readonly #removers = new WeakMap<object, Map<unknown, Use>>();
  #frames: Frame[] = [];
  #call = 0;

  constructor(sites: Sites, now: () => Moment) {
    this.#sites = sites;
    this.#now = now;
  }

  /** Called before a statement, and after an expression. */
  see(site: Site, value: unknown): void {
    const frame = this.#frameOf(site);
    if (site.isStatement) this.#begin(site, frame);
    else this.#evaluate(site, value, frame, (site.fn && frame.current) || this.#begin(site, frame));
  }

  #frameOf(site: Site): Frame {
    if (this.#call !== callNumber()) this.#frames = [];
    this.#call = callNumber();
    // No site marks the end of a function. It has returned when its caller goes on.
    const index = site.isEntry ? -1 : this.#frames.findLastIndex(({ fn }) => fn === site.fn);
    const known = this.#frames[index];
    if (known !== undefined) {
      const [callee] = this.#frames.splice(index + 1);
      if (callee?.current?.site.node.type === 'ReturnStatement' && !site.isStatement)
        known.current?.sources.add(callee.current);
      return known;
    }
    const caller = this.#frames.at(-1)?.current;
    const frame = { fn: site.fn, caller, locals: new Map(), guards: new Map(), current: undefined };
    this.#frames.push(frame);
    return frame;
  }

  #begin(site: Site, frame: Frame): Use {
    const use: Use = { ...this.#now(), site, caller: frame.caller, sources: new Set(), values: new Map() };
    if (frame.caller !== undefined) use.sources.add(frame.caller);
    for (const [{ node, text }, guard] of frame.guards)
      if (node.start < site.node.start && (site.node.end <= node.end || EXIT.test(text)))
        use.sources.add(guard);
    const { node } = site;
    if (node.type === 'IfStatement' || node.type === 'SwitchStatement') frame.guards.set(site, use);
    if (node.type === 'VariableDeclaration')
      for (const name of node.declarations.flatMap(({ id }) => variablesIn(id))) frame.locals.set(name, use);
    this.uses.push(use);
    frame.current = use;
    return use;
  }

  #evaluate(site: Site, value: unknown, frame: Frame, use: Use): void {
    const { node, parent } = site;
    this.#latest.set(node, value);
    use.values.set(site, value);
    this.last = { use, site };
    const dependOn = (source: Use | undefined): void => void (source && use.sources.add(source));
    if (parent.type === 'PropertyDefinition') {
      use.write = { site, target: `this.${this.#sites.textOf(parent.key)}`, value };
      this.#initializers.set(this.#sites.textOf(parent.key), use);
    }
    if (node.type === 'Identifier') dependOn(frame.locals.get(node.name));
    const isIndexed =
      parent.type === 'MemberExpression' && KEYED_READ.test(this.#sites.textOf(parent.property));
    if (isCollection(value) && !isIndexed) dependOn(this.#writerOf(value, ANY));
    if (node.type === 'MemberExpression') {
      const key = this.#keyOf(node);
      dependOn(this.#writerOf(this.#latest.get(node.object), key) ?? this.#initializers.get(key));
    } else if (node.type === 'AssignmentExpression' || node.type === 'UpdateExpression') {
      const target = node.type === 'UpdateExpression' ? node.argument : node.left;
      if (target.type === 'Identifier') frame.locals.set(target.name, use);
      if (target.type !== 'MemberExpression') return;
      const step = node.type === 'UpdateExpression' && !node.prefix ? Number(`${node.operator[0]}1`) : 0;
      use.write = {
        site,
        target: this.#sites.textOf(target),
        value: step && typeof value === 'number' ? value + step : value,
      };
      this.#write(this.#latest.get(target.object), this.#keyOf(target), use);
    } else if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
      const object = this.#latest.get(node.callee.object);
      const method = this.#sites.textOf(node.callee.property);
      const args = node.arguments.map((one) => this.#latest.get(one));
      // The `Env` and its storage are frozen.
      const isOurs = kindOf(object) === 'object' && Object.isFrozen(object);
      if (isOurs && EFFECT.test(method)) use.hasEffect = true;
      if (isOurs && /^(send|broadcast)$/.test(method)) use.sent = ownValue(args.at(-1), 'type');
      if (!isOurs && !isCollection(object)) return;
      if (KEYED_READ.test(method)) dependOn(this.#writerOf(object, args[0]) ?? this.#writerOf(object, ANY));
      const isMissing = KEYED_READ.test(method) && value === (method === 'has' ? false : undefined);
      const remover = isMissing ? this.#removers.get(Object(object))?.get(args[0]) : undefined;
      if (remover !== undefined) use.missed = remover;
      if (!WRITE.test(method)) return;
      this.#noteRemovals(object, method, args, value, use);
      use.write = { site, target: this.#sites.textOf(node.callee.object), method, value: args[0] };
      if (method === 'clear') this.#writers.delete(Object(object));
      this.#write(object, KEYED_WRITE.test(method) ? args[0] : ANY, use);
    }
  }

  #noteRemovals(object: unknown, method: string, [key, held]: unknown[], result: unknown, use: Use): void {
    const removers = this.#removers.get(Object(object)) ?? new Map<unknown, Use>();
    this.#removers.set(Object(object), removers);
    const isRemoval =
      method === 'delete'
        ? result === true
        : method === 'put' && held === undefined && this.#writerOf(object, key) !== undefined;
    if (isRemoval) removers.set(key, removers.get(key) ?? use);
    else if (method !== 'delete') removers.delete(key);
  }

  #keyOf({ computed, property }: Extract<AnyNode, { type: 'MemberExpression' }>): unknown {
    return computed ? this.#latest.get(property) : this.#sites.textOf(property);
  }

  #writerOf(object: unknown, key: unknown): Use | undefined {
    return this.#writers.get(Object(object))?.get(key);
  }

  #write(object: unknown, key: unknown, use: Use): void {
    const writers = this.#writers.get(Object(object)) ?? new Map<unknown, Use>();
    const [old, now] = [writers.get(key)?.write, use.write];
    // An assignment that changes nothing is not where the value came from.
    if (old !== undefined && now?.method === undefined && Object.is(old.value, now?.value)) return;
    const [from, to] = [old?.value, now?.method === undefined && now?.value];
    if (typeof from === 'number' && typeof to === 'number' && to < from) use.hasLowered = true;
    this.#writers.set(Object(object), writers.set(key, use).set(ANY, use));
  }
}

function isCollection(value: unknown): boolean {
  return ['array', 'set', 'map'].includes(kindOf(value));
}
