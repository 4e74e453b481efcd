/** Finds the changes of published types after which a program that compiled no longer does. */
import type { Arity, Foreign, Shape, Signature, Slot, Structure, Type, TypeGraph } from './graph.ts';

/** Whether a program reads a value that it gets from the harness, or writes one for it. */
type Use = 'read' | 'write';

export interface Break {
  /** Such as `Violation.named: is removed`. */
  readonly text: string;
  /** Identifies the place in the old types, whichever way leads to it. */
  readonly id: string;
}

/**
 * A union may gain members other than `null` and `undefined`. The types at the `exempt` places aren't compared. A place is written
 * `Type.field`, `function(parameter)`, or `function()` for a result.
 */
export function breaksBetween(
  old: TypeGraph,
  now: TypeGraph,
  exempt: readonly string[] = [],
): readonly Break[] {
  const comparison = new Comparison(old, now, exempt);
  for (const [key, type] of Object.entries(old.values)) {
    const current = now.values[key];
    if (current === undefined) comparison.report(key, 'is no longer exported');
    else comparison.compare(type, current, 'read', nameIn(key));
  }
  for (const [key, named] of Object.entries(old.types)) {
    const current = now.types[key];
    if (current === undefined) comparison.report(key, 'is no longer exported');
    else {
      comparison.compareArities(named, current, nameIn(key));
      comparison.compare(named.type, current.type, 'read', nameIn(key));
    }
  }
  return comparison.breaks;
}

const nameIn = (key: string): string => key.slice(key.indexOf(' ') + 1);
const opposite = (use: Use): Use => (use === 'read' ? 'write' : 'read');
const isNothing = (type: Type): boolean => type === 'undefined' || type === 'null' || type === 'void';
const isLiteral = (type: Type): boolean => typeof type === 'string' && /^(["\d-]|true$|false$)/.test(type);

/** Whether a type without parts can be assigned to another. */
function isAssignable(source: string, target: string): boolean {
  if (source === target || source === 'never' || (source === 'undefined' && target === 'void')) return true;
  return target === 'string' ? /^["`]/.test(source) : target === 'number' && /^-?\d/.test(source);
}

function shapeIn({ shapes }: TypeGraph, type: Type): Shape | undefined {
  return typeof type === 'number' ? shapes[type] : undefined;
}

function membersIn(graph: TypeGraph, type: Type): readonly Type[] {
  const shape = shapeIn(graph, type);
  return shape?.kind === 'union' ? shape.members : [type];
}

function formatType(graph: TypeGraph, type: Type): string {
  const shape = shapeIn(graph, type);
  if (shape?.kind === 'union') return shape.members.map((one) => formatType(graph, one)).join(' | ');
  if (shape?.kind !== 'structure') return shape?.name ?? String(type);
  const fields = shape.fields.map((one) => (isLiteral(one.type) ? `${one.name}: ${one.type}` : one.name));
  return shape.name ?? (shape.calls.length > 0 ? 'a function' : `{ ${fields.join(', ')} }`);
}

class Comparison {
  readonly breaks: Break[] = [];
  readonly #old: TypeGraph;
  readonly #now: TypeGraph;
  readonly #exempt: readonly string[];
  readonly #compared = new Set<string>();
  /** The innermost old structure that is being compared. */
  #owner: { readonly type: Type; readonly place: string } = { type: '', place: '' };

  constructor(old: TypeGraph, now: TypeGraph, exempt: readonly string[]) {
    this.#old = old;
    this.#now = now;
    this.#exempt = exempt;
  }

  report(place: string, change: string): void {
    const text = `${place}: ${change}`;
    const id = `${this.#owner.type} ${place.slice(this.#owner.place.length)}`;
    if (!this.breaks.some((one) => one.id === id && one.text === text)) this.breaks.push({ text, id });
  }

  compare(old: Type, now: Type, use: Use, place: string): void {
    if (this.#exempt.includes(place) || now === 'any') return;
    if (use === 'read' ? old === 'unknown' || old === 'void' : now === 'unknown' || now === 'void') return;
    const oldMembers = membersIn(this.#old, old);
    const members = membersIn(this.#now, now);
    const report = (): void =>
      this.report(place, `was ${formatType(this.#old, old)}, and is ${formatType(this.#now, now)}`);
    const unmatched = new Set(members);
    for (const oldMember of oldMembers) {
      const match = this.#closest(oldMember, members, use);
      if (match !== undefined) {
        unmatched.delete(match);
        this.#compareMembers(oldMember, match, use, place);
      } else if (oldMember !== 'never' && (use === 'write' || !isNothing(oldMember))) report();
    }
    if (use === 'write') return;
    const choices = oldMembers
      .filter((one) => !isNothing(one))
      .map((one) => (one === 'false' ? 'true' : one));
    const isUnion = new Set(choices).size > 1;
    for (const member of unmatched) {
      if (isUnion && !isNothing(member)) continue;
      const [only] = oldMembers.filter((one) => this.#likeness(one, member, use) > 0);
      if (only === undefined || !this.#hasFieldsOf(only, member)) report();
      else this.#compareMembers(only, member, use, place);
    }
  }

  compareArities(old: Arity, now: Arity, place: string): void {
    if (now.minTypeArguments > old.minTypeArguments) this.report(place, 'needs more type arguments');
    if (now.maxTypeArguments < old.maxTypeArguments) this.report(place, 'takes fewer type arguments');
  }

  #hasFieldsOf(old: Type, now: Type): boolean {
    const before = shapeIn(this.#old, old);
    const after = shapeIn(this.#now, now);
    if (before?.kind !== 'structure' || after?.kind !== 'structure') return true;
    return before.fields.every(({ name }) => after.fields.some((one) => one.name === name));
  }

  /** The member of today's union that stands for a member of the old one. */
  #closest(old: Type, members: readonly Type[], use: Use): Type | undefined {
    const likenesses = members.map((one) => this.#likeness(old, one, use));
    const best = Math.max(...likenesses);
    return best > 0 ? members[likenesses.indexOf(best)] : undefined;
  }

  /** It is 0 for types that can't stand for each other, and grows with the share of fields that they have in common. */
  #likeness(old: Type, now: Type, use: Use): number {
    if (typeof old === 'string' && typeof now === 'string')
      return Number(use === 'read' ? isAssignable(now, old) : isAssignable(old, now));
    const before = shapeIn(this.#old, old);
    const after = shapeIn(this.#now, now);
    if (before?.kind === 'foreign' && after?.kind === 'foreign') {
      const [source, target] = use === 'read' ? [after.name, before.name] : [before.name, after.name];
      return Number(source === target || `Readonly${source}` === target);
    }
    if (before?.kind !== 'structure' || after?.kind !== 'structure') return 0;
    let common = 0;
    for (const { name, type } of before.fields) {
      const field = after.fields.find((one) => one.name === name);
      if (field === undefined) continue;
      const tags = membersIn(this.#old, type).filter(isLiteral);
      const newTags = membersIn(this.#now, field.type).filter(isLiteral);
      // Objects with different tags, such as `type: 'send'` and `type: 'crash'`, are different members.
      if (tags.length > 0 && newTags.length > 0 && !newTags.some((one) => tags.includes(one))) return 0;
      common++;
    }
    return (1 + common) / (1 + before.fields.length + after.fields.length - common);
  }

  #compareMembers(old: Type, now: Type, use: Use, place: string): void {
    const key = `${old} ${now} ${use}`;
    if (this.#compared.has(key)) return;
    const before = shapeIn(this.#old, old);
    const after = shapeIn(this.#now, now);
    if (before !== undefined) this.#compared.add(key);
    if (before?.kind === 'foreign' && after?.kind === 'foreign')
      this.#compareForeign(before, after, use, place);
    if (before?.kind !== 'structure' || after?.kind !== 'structure') return;
    const outer = this.#owner;
    this.#owner = { type: old, place: before.name ?? place };
    this.#compareStructures(before, after, before.isNominal ? 'read' : use, this.#owner.place);
    this.#owner = outer;
  }

  #compareForeign(old: Foreign, now: Foreign, use: Use, place: string): void {
    for (const [i, before] of old.typeArguments.entries()) {
      const after = now.typeArguments[i];
      if (after === undefined || now.typeArguments.length > old.typeArguments.length)
        this.report(place, 'has another length');
      else this.compare(before, after, use, place);
    }
  }

  #compareStructures(old: Structure, now: Structure, use: Use, place: string): void {
    for (const { name, type, isOptional } of old.fields) {
      const field = now.fields.find((one) => one.name === name);
      if (field === undefined) this.report(`${place}.${name}`, 'is removed');
      else if (use === 'write' && isOptional && !field.isOptional)
        this.report(`${place}.${name}`, 'is now required');
      else this.compare(type, field.type, use, `${place}.${name}`);
    }
    if (use === 'write') {
      for (const { name, isOptional } of now.fields) {
        if (!isOptional && !old.fields.some((one) => one.name === name))
          this.report(`${place}.${name}`, 'is new and required');
      }
    }
    for (const kind of ['calls', 'constructors'] as const) {
      old[kind].forEach((signature, i) => {
        const current = now[kind][i];
        if (current === undefined) this.report(place, 'has lost a signature');
        else this.#compareSignatures(signature, current, use, place);
      });
    }
  }

  #compareSignatures(old: Signature, now: Signature, use: Use, place: string): void {
    const placeOf = ({ name }: Slot, i: number): string => `${place}(${name || i + 1})`;
    if (use === 'read' && old.maxTypeArguments > 0) this.compareArities(old, now, place);
    for (const [i, before] of old.parameters.entries()) {
      const after = now.parameters[i];
      if (after === undefined) {
        this.report(placeOf(before, i), 'is removed');
        continue;
      }
      const isRenamed = before.name !== '' && after.name !== '' && before.name !== after.name;
      if (isRenamed) this.report(placeOf(before, i), `is renamed to ${after.name}`);
      this.compare(before.type, after.type, opposite(use), placeOf(before, i));
    }
    now.parameters.forEach((after, i) => {
      if (use === 'read' && !after.isOptional && old.parameters[i]?.isOptional !== false)
        this.report(placeOf(after, i), 'is now required');
    });
    this.compare(old.result, now.result, use, `${place}()`);
  }
}
