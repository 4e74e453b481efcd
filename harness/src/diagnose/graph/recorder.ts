/** Records each expression that a run evaluates, with its value. All dependencies are derived from this list afterwards. */
import type { AnyNode } from 'acorn';
import { childrenOf } from '../../load/bundle-tree.ts';
import { callNumber } from '../../node/counter.ts';
import type { Effect } from '../../node/effect.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import type { Insertion } from '../records.ts';
import { isExit, isInChain, isInside, type Site, type Sites, withInsertions } from '../sites.ts';
import { brief, isData } from './brief.ts';
import { Snapshots } from './snapshots.ts';
import { lastName } from './syntax.ts';

/** A step of a node in a run. If `run` and `node` are absent, the check called the student's code directly. */
export interface Moment {
  readonly run?: object | undefined;
  readonly node?: number | undefined;
  readonly step: number;
}

/** The `run` of a copy that a check restarts beside its simulation. No report shows it, so it isn't recorded. */
export const ASIDE: object = Object.freeze({});

/** One execution of a function. */
export interface Call extends Moment {
  readonly routine: AnyNode;
  /** The call of the enclosing function, whose variables this call can see. */
  readonly outer: Call | undefined;
  readonly caller: Evaluation | undefined;
  /** The object that is being initialized, if the routine is the initial value of a field. */
  readonly self: unknown;
  readonly begin: number;
  /** The evaluations of this call, in the order in which they began. */
  readonly evaluations: Evaluation[];
}

/** One evaluation of an expression, or of an exit such as `break`. `begin` and `end` come from one clock for the whole recording. */
export interface Evaluation {
  readonly site: Site;
  readonly call: Call;
  /** The evaluation of the enclosing expression. */
  readonly parent: Evaluation | undefined;
  readonly begin: number;
  /** The time at which the evaluation ended, or infinity if it threw. */
  end: number;
  value: unknown;
  /** A description of a mutable value, as it was when the evaluation ended. */
  text: string | undefined;
  parts: Evaluation[] | undefined;
  callees: Call[] | undefined;
}

/** An effect of a node. `by` is the call of the `Env` that asked for it, if that call is in the student's code. */
export interface Asked extends Moment {
  readonly effect: Effect;
  readonly by: Evaluation | undefined;
  /** The student's expression during which the effect happened. It may be a call of given code, or of a callback of the check. */
  readonly during: Evaluation | undefined;
}

interface StorageUse extends Moment {
  readonly type: 'get' | 'put';
  readonly key: string;
}

/** A part of a message or of a stored value, which the `Env` has copied. */
export interface Copy {
  readonly original: object;
  readonly by: Evaluation;
}

/** Texts to insert at the offset `at` and at the end of a node. */
interface Wrapper {
  readonly at: number;
  readonly before: string;
  readonly after: string;
}

type Insert = (at: number, text: string) => void;

/** Each takes about 300 bytes with its part of the graph, so a recording adds at most 75 MB to its process. */
const MAX_EVALUATIONS = 250_000;
const MAX_COPIED_ITEMS = 8;
const TOO_LONG = Object.freeze(new Error('the run is too long to record'));
const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//g;
const CAN_CALL = /^(Call|New|Member|Chain)Expression$/;

export class Recorder {
  /** The instrumented bundle. It calls the `hooks` as methods of its counter, so they must be added to the counter. */
  readonly code: string;
  readonly calls: Call[] = [];
  /** All evaluations, in the order in which they ended. */
  readonly evaluations: Evaluation[] = [];
  readonly effects: Asked[] = [];
  readonly storageUses: StorageUse[] = [];
  readonly copies = new Map<unknown, Copy>();
  readonly snapshots = new Snapshots();
  /** The expression that is being evaluated, or that threw. */
  open: Evaluation | undefined;
  readonly #sites: Sites;
  readonly #routines: AnyNode[] = [];
  /** All recorded sites by id: those of `#sites`, followed by those that `#holderSite` adds. */
  readonly #recorded: Site[];
  /** By the id of a site: whether `snapshots` needs its evaluations. */
  readonly #isWatched: readonly boolean[];
  readonly #now: () => Moment;
  readonly #texts = new Map<string, string>();
  #clock = 0;
  #callNumber = 0;

  constructor(sites: Sites, now: () => Moment) {
    this.#sites = sites;
    this.#recorded = [...sites.all];
    this.#now = now;
    const insertions: Insertion[] = [];
    this.#instrument(sites.tree, 0, (at, text) => insertions.push({ at, text, order: insertions.length }));
    this.code = withInsertions(sites.textOf(sites.tree), insertions);
    this.#isWatched = this.#recorded.map((site) => this.snapshots.watch(site, sites));
  }

  get isComplete(): boolean {
    return this.evaluations.length <= MAX_EVALUATIONS;
  }

  /** Drops what is recorded so far, unless it takes little room. */
  makeRoom(): void {
    if (this.evaluations.length < MAX_EVALUATIONS / 10) return;
    for (const list of [this.calls, this.evaluations, this.effects, this.storageUses]) list.length = 0;
    this.copies.clear();
    this.snapshots.clear();
  }

  readonly hooks = {
    frame: (id: number, outer: Call | undefined, self: unknown): Call => {
      if (!this.isComplete) throw TOO_LONG;
      const { open } = this;
      // An exception or an `await` can leave an expression open.
      const isCalling = this.#callNumber === callNumber() && open?.end === Number.POSITIVE_INFINITY;
      const caller = isCalling && CAN_CALL.test(open.site.node.type) ? open : undefined;
      const { run, node, step } = caller?.call ?? this.#now();
      const routine = this.#routines[id] as AnyNode;
      const call = { run, node, step, routine, outer, caller, self, begin: this.#clock++, evaluations: [] };
      if (caller !== undefined) caller.callees = appended(caller.callees, call);
      this.open = caller;
      this.#callNumber = callNumber();
      if (run !== ASIDE) this.calls.push(call);
      return call;
    },
    begin: (call: Call, id: number): Evaluation => {
      const site = this.#recorded[id] as Site;
      let parent = call.evaluations.at(-1);
      while (parent !== undefined && !isAround(parent, site)) parent = parent.parent;
      const one = {
        site,
        call,
        parent,
        begin: this.#clock++,
        end: Number.POSITIVE_INFINITY,
        value: undefined,
        text: undefined,
        parts: undefined,
        callees: undefined,
      };
      if (parent !== undefined) parent.parts = appended(parent.parts, one);
      call.evaluations.push(one);
      this.open = one;
      return one;
    },
    end: (one: Evaluation, value: unknown): unknown => {
      one.end = this.#clock++;
      one.value = value;
      if (one.call.run !== ASIDE) {
        if (isData(value) && !Object.isFrozen(value)) one.text = this.#shared(brief(value));
        this.evaluations.push(one);
        if (this.#isWatched[one.site.id]) this.snapshots.note(one);
      }
      this.open = one.parent ?? one.call.caller;
      return value;
    },
    /** `a?.b.c` runs as `link(a?.b)?.c`. It must still throw if `a` exists and `b` doesn't. */
    link: (one: Evaluation, value: unknown): unknown => {
      this.hooks.end(one, value);
      const isMissing = (part: unknown): boolean => part === undefined || part === null;
      if (isMissing(value) && !isMissing(one.parts?.[0]?.value))
        throw new TypeError(`Cannot read properties of ${value}`);
      return value;
    },
  };

  readonly noteEffect = (effect: Effect): void => {
    const { open } = this;
    const by = open !== undefined && asksFor(open, effect) ? open : undefined;
    const moment = this.#now();
    if (moment.run === ASIDE) return;
    this.effects.push({ ...moment, effect, by, during: open });
    if (effect.type === 'put') this.storageUses.push({ type: 'put', key: effect.key, ...moment });
    if (by !== undefined) this.#noteCopy(payloadOf(effect), by.parts?.at(-1)?.value, by);
  };

  readonly noteRead = (key: string): void => {
    const moment = this.#now();
    if (moment.run !== ASIDE) this.storageUses.push({ type: 'get', key, ...moment });
  };

  /** A long run describes the same values again and again, so equal texts are stored once. */
  #shared(text: string): string {
    const known = this.#texts.get(text);
    if (known === undefined) this.#texts.set(text, text);
    return known ?? text;
  }

  #noteCopy(copy: unknown, original: unknown, by: Evaluation): void {
    if (!isData(copy) || !isData(original) || this.copies.has(copy)) return;
    this.copies.set(copy, { original, by });
    for (const [key, part] of Object.entries(copy))
      if (isData(part)) this.#noteCopy(part, ownValue(original, key), by);
  }

  /** Optional chains and the targets of a pattern have no sites in them, but the graph needs the objects that they access. */
  #holderSite(node: AnyNode, parent: AnyNode, around: Site | undefined): Site | undefined {
    if (around === undefined || parent.type !== 'MemberExpression' || node.type === 'Super') return undefined;
    const text = this.#sites.textOf(node);
    const isInPattern = this.#sites.parentOf(node) === undefined && !text.startsWith(this.#sites.counter);
    const isNeeded = isInPattern
      ? (parent.object === node || parent.computed) && !isInChain(node)
      : parent.object === node && isInChain(node) && !text.includes('?.(');
    if (!isNeeded) return undefined;
    const site = { ...around, id: this.#recorded.length, node, parent, text };
    this.#recorded.push(site);
    return site;
  }

  /** Inserts calls of the hooks into a node and its children. `depth` counts the routines around it, and `around` is the nearest site. */
  #instrument(node: AnyNode, depth: number, insert: Insert, parent = node, around?: Site): void {
    const sites = this.#sites;
    if (node.type === 'PropertyDefinition' && node.value && sites.at(node.value)) {
      const frame = this.#addRoutine(node, depth);
      insert(node.value.start, `(${this.#callVariable(depth + 1)}=>`);
      this.#instrument(node.value, depth + 1, insert);
      insert(node.value.end, `)(${frame},this))`);
      return;
    }
    const site = depth === 0 ? undefined : (sites.at(node) ?? this.#holderSite(node, parent, around));
    const isFunction = sites.functions.has(node);
    const wrapper = isFunction ? this.#functionWrapper(node, depth) : site && this.#siteWrapper(site, depth);
    const innerDepth = isFunction ? depth + 1 : depth;
    const isApart = isFunction || site?.isStatement || node.type === 'NewExpression';
    const innerAround = isApart ? undefined : (site ?? around);
    if (wrapper) insert(wrapper.at, wrapper.before);
    for (const child of childrenOf(node)) this.#instrument(child, innerDepth, insert, node, innerAround);
    if (wrapper?.after) insert(node.end, wrapper.after);
  }

  /** Makes a function begin by calling the hook `frame`. An arrow function without a block gets one. */
  #functionWrapper(node: AnyNode, depth: number): Wrapper {
    const declaration = `const ${this.#callVariable(depth + 1)}=${this.#addRoutine(node, depth)});`;
    const { body, params } = node as { body: AnyNode; params: AnyNode[] };
    if (body.type === 'BlockStatement') return { at: body.start + 1, before: declaration, after: '' };
    const start = params.at(-1)?.end ?? node.start;
    const gap = this.#sites.textOf({ start, end: body.start });
    const arrow = gap.replace(COMMENT, (text) => ' '.repeat(text.length)).indexOf('=>');
    return { at: start + arrow + 2, before: `{${declaration}return(`, after: ')}' };
  }

  /**
   * Makes an expression, or an exit without a value, call the hooks `begin` and `end`. A link of an optional chain calls `link` instead
   * of `end`. Other statements aren't recorded.
   */
  #siteWrapper({ id, node, parent, text, isStatement }: Site, depth: number): Wrapper | undefined {
    const { counter } = this.#sites;
    const begin = `${counter}.begin(${this.#callVariable(depth)},${id})`;
    const at = node.start;
    if (isStatement) {
      const isBareExit = isExit(node) && !Reflect.get(node, 'argument');
      return isBareExit ? { at, before: `{${counter}.end(${begin});`, after: '}' } : undefined;
    }
    if (parent.type === 'MemberExpression' && !parent.optional && isInChain(node))
      return { at, before: `${counter}.link(${begin},`, after: parent.computed ? ')?.' : ')?' };
    const key = parent.type === 'Property' && parent.shorthand ? `${text}:` : '';
    return { at, before: `${key}${counter}.end(${begin},`, after: ')' };
  }

  /** Gives a routine its id. Returns its call of the hook `frame`, without the closing parenthesis. */
  #addRoutine(routine: AnyNode, depth: number): string {
    const id = this.#routines.push(routine) - 1;
    return `${this.#sites.counter}.frame(${id},${this.#callVariable(depth)}`;
  }

  /** The variable in which a routine at this depth keeps its `Call`. Code outside of all routines has none. */
  #callVariable(depth: number): string {
    return depth === 0 ? 'void 0' : `${this.#sites.counter}f${depth}`;
  }
}

export function payloadOf(effect: Effect): unknown {
  if (effect.type === 'put') return effect.value;
  return effect.type === 'send' ? effect.message : effect.type === 'emit' ? effect.indication : undefined;
}

/** Whether an evaluation calls the `Env` for this effect, under any name. Otherwise it calls given code, which has effects of its own. */
function asksFor({ site, parts = [] }: Evaluation, effect: Effect): boolean {
  if (lastName(site.node) === effect.type) return true;
  const last = parts.at(-1)?.value;
  const previous = parts.at(-2)?.value;
  if (effect.type === 'put') return previous === effect.key;
  if (effect.type === 'setTimer') return previous === effect.name;
  const type = ownValue(payloadOf(effect), 'type');
  return type !== undefined && ownValue(last, 'type') === type;
}

function isAround({ site: outer, end }: Evaluation, site: Site): boolean {
  return end === Number.POSITIVE_INFINITY && outer !== site && isInside(site.node, outer.node);
}

/** `push` reserves room for 16 more items, and most of these lists end with two or three. */
function appended<T>(list: T[] | undefined, item: T): T[] {
  if (list === undefined) return [item];
  if (list.length < MAX_COPIED_ITEMS) return list.concat([item]);
  list.push(item);
  return list;
}

/** The type of a message or an indication, or the name of a timer. */
export function labelOf({ effect }: Asked): string | undefined {
  if (effect.type === 'put') return undefined;
  return 'name' in effect ? effect.name : Reflect.get(Object(payloadOf(effect)), 'type');
}
