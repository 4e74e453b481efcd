import { renderPath, type Step } from './path.ts';
import { ACCESSOR, ARRAY_FIELD, type Refused, type Shape, SYMBOL_FIELD, shapeOf, TOO_DEEP } from './shape.ts';
import { StateError } from './state-error.ts';

/** How deep a state may be nested; a third of what the stack of a process holds. */
const MAX_DEPTH = 1_000;

const { getOwnPropertyDescriptor, getOwnPropertyNames, getOwnPropertySymbols } = Object;

/** Visits a genuine Map in insertion order, whatever the submission did to iterators. */
export const forEachEntry: (
  map: ReadonlyMap<unknown, unknown>,
  visit: (value: unknown, key: unknown) => void,
) => void = Function.prototype.call.bind(Map.prototype.forEach);

/** Visits a genuine Set in insertion order, whatever the submission did to iterators. */
export const forEachElement: (set: ReadonlySet<unknown>, visit: (element: unknown) => void) => void =
  Function.prototype.call.bind(Set.prototype.forEach);

/** A property without getter and setter. */
export interface DataProperty {
  readonly value: unknown;
  readonly writable: boolean;
  readonly enumerable: boolean;
  readonly configurable: boolean;
}

/**
 * A position in a node's state. It reads properties by their descriptors, so that it never runs code of the submission.
 */
export class Walk {
  readonly #where: string;
  readonly #steps: Step[] = [];

  /** `where` names the root in errors. */
  constructor(where: string) {
    this.#where = where;
  }

  /** Moves to a part of the current object. */
  down(step: Step): void {
    if (this.#steps.push(step) > MAX_DEPTH) this.refuse(TOO_DEEP);
  }

  up(): void {
    this.#steps.pop();
  }

  shapeOf(object: object): Exclude<Shape, Refused> {
    const shape = shapeOf(object);
    if (shape.kind === 'refused') this.refuse(shape);
    return shape;
  }

  /** All own field names of the current object in their order, including those that are not enumerable. */
  namesOf(object: object): string[] {
    if (getOwnPropertySymbols(object).length > 0) this.refuse(SYMBOL_FIELD);
    return getOwnPropertyNames(object);
  }

  /**
   * The existing indices of an array with holes, ascending; `undefined` if it has no holes. The names of an array are its indices,
   * then `length`, then invalid extra fields.
   */
  presentIndices(array: readonly unknown[]): readonly string[] | undefined {
    const names = this.namesOf(array);
    const present = names.length - 1;
    if (present === array.length && names[present] === 'length') return undefined;
    const last = names[present];
    if (last === undefined || last === 'length') return names.slice(0, present);
    this.down(last);
    return this.refuse(ARRAY_FIELD);
  }

  /** Reads the property `name` of `object`, which is the current object. */
  property(object: object, name: string | number): DataProperty {
    const property = getOwnPropertyDescriptor(object, name);
    if (!isData(property)) {
      this.down(name);
      this.refuse(ACCESSOR);
    }
    return property;
  }

  /** Throws a `StateError` for the current position. */
  refuse({ what, instead }: Pick<Refused, 'what' | 'instead'>): never {
    throw new StateError(renderPath(this.#where, this.#steps), what, instead);
  }
}

/** Whether an assignment would create the same property. */
export function isOrdinary(property: DataProperty): boolean {
  return property.writable && property.enumerable && property.configurable;
}

function isData(property: PropertyDescriptor | undefined): property is DataProperty & PropertyDescriptor {
  return property?.writable !== undefined;
}

/** Whether a value has no parts and is never refused. */
export function isPrimitive(value: unknown): boolean {
  const type = typeof value;
  return type === 'object' ? value === null : type !== 'function' && type !== 'symbol';
}
