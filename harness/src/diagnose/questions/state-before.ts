/** What a step of a node depends on: each value once, as it was before the step. */

import type { AnyNode } from 'acorn';
import { types } from '#host/values';
import { ownValue } from '../../sim/engine/own-value.ts';
import { brief, isCollection, isData } from '../graph/brief.ts';
import type { Graph } from '../graph/graph.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { lastName, ownNodes, withoutChain, withPrivateNames } from '../graph/syntax.ts';
import { parametersOf, partAt } from '../graph/writes.ts';
import type { Prediction } from '../records.ts';

type Field = Prediction['fields'][number];
type Entry = readonly [key: unknown, value: unknown];

/** A record with a longer text is shown by the fields that are read. */
const MAX_RECORD = 80;
const MAX_RESULT = 200;
/** The key that is read only by code that reads all. */
const WHOLE = '';

export class StateBefore {
  readonly #root: unknown;
  /** A copy of each object of the node. */
  readonly #entries = new Map<unknown, readonly Entry[]>();
  /** The shortest way to each object, such as `proposer.promises`. */
  readonly #paths = new Map<unknown, string>();

  constructor(root: unknown) {
    this.#root = root;
    this.#paths.set(root, '');
    for (const [value, path] of this.#paths) {
      if (typeof value !== 'object' || value === null || types.isProxy(value)) continue;
      const entries = entriesOf(value);
      this.#entries.set(value, entries);
      for (const entry of entries)
        for (const one of entry)
          if (!this.#paths.has(one))
            this.#paths.set(
              one,
              isCollection(value) ? `${path}[${brief(entry[0])}]` : `${path}${path && '.'}${entry[0]}`,
            );
    }
  }

  /** Undefined if the step depends on something that can't be shown. */
  readIn(graph: Graph, step: number): readonly Field[] | undefined {
    const evaluations = graph.evaluationsIn(step);
    const foreign = evaluations.filter((one) => isForeignCall(one, graph));
    const effects = graph.effectsIn(step);
    // Then code that the student hasn't written decides what happens.
    if (effects.some(({ by, effect }) => !by && effect.type !== 'log')) return undefined;
    if (foreign.some(({ callees }) => callees !== undefined)) return undefined;
    const variables = evaluations.filter(({ site: { node }, value, call }) => {
      if (node.type !== 'Identifier') return false;
      const scope = graph.writes.scopeOf(node.name, call);
      // One of a closure, or a constant of a module, which a printed function doesn't show.
      return scope === undefined ? Number.isFinite(value) : scope.step < step && !isForeign(value, graph);
    });
    const results = [
      ...foreign.filter((one) => canMatter(one) && !effects.some(({ by }) => by === one)),
      ...variables,
    ]
      .filter((one) => !graph.originsOf(one).some(({ call }) => call.step === step))
      .map(({ site, value, text }) => ({
        name: site.text.replace(/^this\./, ''),
        value: text ?? brief(value, MAX_RESULT).replace(/(?<=^[\d.]+)…/, ''),
      }));
    const once = new Map(results.map(({ name, value }) => [name, value]));
    if (results.some(({ name, value }) => once.get(name) !== value || /…|\d items?\b/.test(value)))
      return undefined;
    const fields = [
      ...this.#fields(graph, evaluations),
      ...[...once].map(([name, value]) => ({ name, value })),
    ];
    return fields.map(({ name, value }) => ({ name: withPrivateNames(name), value }));
  }

  #fields(graph: Graph, evaluations: readonly Evaluation[]): readonly Field[] {
    const isRead = readsIn(evaluations, graph);
    const names = new Map([[this.#root, 'this']]);
    const leaves: (readonly [string, unknown])[] = [];
    // A bound method reaches its object without reading a field.
    for (const { site, value } of evaluations) {
      const path = this.#paths.get(value);
      if (site.node.type === 'ThisExpression' && path && !isData(value)) names.set(value, path);
    }
    for (const [holder, path] of names) {
      for (const [key, value] of this.#entries.get(holder) ?? []) {
        const isMethod = typeof value === 'function' && ownValue(value, 'name') === key;
        if (!isRead(holder, String(key)) || isMethod || names.has(value) || isForeign(value, graph)) continue;
        const name = holder === this.#root ? String(key) : `${path}.${key}`;
        const isOpened = isData(value)
          ? !isCollection(value) && !isRead(value, WHOLE) && this.#text(value, names).length > MAX_RECORD
          : this.#entries.has(value);
        if (isOpened) names.set(value, this.#paths.get(value) ?? name);
        else leaves.push([name, value]);
      }
    }
    // It can still matter that such an object exists.
    const unread = [...names].filter(
      ([one]) => one !== this.#root && !this.#entries.get(one)?.some(([key]) => isRead(one, String(key))),
    );
    return [
      ...leaves.map(([name, value]) => ({ name, value: this.#text(value, names) })),
      ...unread.map(([, name]) => ({ name, value: '{…}' })),
    ];
  }

  #text(value: unknown, names: ReadonlyMap<unknown, string>): string {
    const entries = this.#entries.get(value);
    if (typeof value === 'function') return String(ownValue(value, 'name') || 'a function');
    if (entries === undefined) return typeof value === 'string' ? JSON.stringify(value) : brief(value);
    const name = names.get(value);
    if (name !== undefined) return name;
    const outer = new Map(names).set(value, '(itself)');
    const items = entries.map(([key, item]) => {
      const text = this.#text(item, outer);
      if (types.isMap(value)) return `${this.#text(key, outer)} => ${text}`;
      return isCollection(value) ? text : `${isData(value) ? key : withPrivateNames(String(key))}: ${text}`;
    });
    return Array.isArray(value) ? `[${items.join(', ')}]` : `{${items.join(', ')}}`;
  }
}

function entriesOf(value: object): readonly Entry[] {
  if (types.isMap(value)) return [...Map.prototype.entries.call(value)];
  if (types.isSet(value)) return [...Set.prototype.entries.call(value)];
  const keys = Array.isArray(value)
    ? Array.from({ length: value.length }, (_, i) => `${i}`)
    : Object.keys(value);
  return keys.map((key) => [key, ownValue(value, key)]);
}

/** An object with code that isn't the student's, such as the `Env`. */
function isForeign(value: unknown, { writes }: Graph): boolean {
  if (
    typeof value !== 'object' ||
    value === null ||
    isCollection(value) ||
    writes.instances.has(value) ||
    writes.literals.has(value)
  )
    return false;
  if (writes.before(value, Number.POSITIVE_INFINITY).length > 0) return false;
  return !isData(value) || entriesOf(value).some(([, one]) => typeof one === 'function');
}

/** Whether a result is used for more than the delay of a timer. */
function canMatter(one: Evaluation): boolean {
  for (let at = one.parent; at !== undefined; at = at.parent ?? at.call.caller)
    if (lastName(at.site.node) === 'setTimer') return false;
  return one.site.parent.type !== 'ExpressionStatement';
}

function isForeignCall(one: Evaluation, graph: Graph): boolean {
  const node = withoutChain(one.site.node);
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false;
  const holder = partAt(one, node.callee.object);
  // Such as `Math`, or a regular expression.
  return holder !== undefined && !/^[A-Z/]/.test(holder.site.text) && isForeign(holder.value, graph);
}

/** Whether these evaluations can have read a field. The graph doesn't know the object in a pattern or after `?.`, so there the name decides. */
function readsIn(
  evaluations: readonly Evaluation[],
  graph: Graph,
): (holder: unknown, key: string) => boolean {
  const { sites } = graph;
  const unplaced = evaluations.flatMap(({ site: { node, parent }, call }): readonly AnyNode[] => [
    ...parametersOf(call.routine),
    ...(node.type === 'ChainExpression' ? [node] : []),
    ...[Reflect.get(parent, 'id') ?? Reflect.get(parent, 'left')].filter(
      (one) => one?.type === 'ObjectPattern',
    ),
  ]);
  const names = [...new Set(unplaced)].flatMap(ownNodes).map(lastNameOfRead);
  const reads = ({ site: { node, parent }, parent: user, call }: Evaluation, key: string): boolean => {
    if (parent.type === 'MemberExpression') {
      const outer = sites.parentOf(parent);
      const isWrite =
        outer?.type === 'AssignmentExpression' && outer.operator === '=' && outer.left === parent;
      return !isWrite && (parent.computed || lastName(parent) === key);
    }
    // Unless the student's code gets the object and goes on with it, all of it is used.
    const isPassedOn =
      parent.type === 'CallExpression' ? user?.callees !== undefined : PASSING.test(parent.type);
    return (
      Reflect.get(parent, 'operator') === 'in' || (!isPassedOn && node !== Reflect.get(call.routine, 'body'))
    );
  };
  return (holder, key) =>
    names.includes(key) || evaluations.some((one) => one.value === holder && reads(one, key));
}

const PASSING =
  /^(VariableDeclarator|(If|Return|Expression)Statement|(Assignment|Binary|Unary|Logical|Conditional|Sequence)Expression)$/;

function lastNameOfRead(node: AnyNode): string | undefined {
  if (node.type === 'Property') return lastName(node.key);
  return node.type === 'MemberExpression' ? lastName(node) : undefined;
}
