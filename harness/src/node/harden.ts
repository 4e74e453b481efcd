/**
 * A submission must not store data in objects that it gets from the harness. Otherwise nodes could share memory that survives
 * crashes, and runs could exchange information. The locked realm freezes the built-in objects; these functions freeze ours.
 */

import { unwrappers } from './state/behind-facade.ts';

const { freeze, getOwnPropertyDescriptors } = Object;

/** Freezes a class whose instances a submission gets or catches: its constructor, prototype and methods. */
export function hardenClass(closed: abstract new (...args: never) => object): void {
  for (const part of [closed, closed.prototype as object]) {
    for (const { value, get, set } of Object.values(getOwnPropertyDescriptors(part))) {
      for (const method of [value, get, set]) if (typeof method === 'function') freeze(method);
    }
    freeze(part);
  }
}

/**
 * A frozen object with only these methods of `behind`. A submission can call them, but can't access `behind` itself. The model
 * checker can't see the state of `behind` either, so a facade makes its search less complete.
 */
export function facade<T extends object, M extends keyof T & string>(
  behind: T,
  methods: readonly M[],
): Pick<T, M> {
  let wrap = wrappers.get(methods);
  if (wrap === undefined) {
    wrap = wrapperFor(methods);
    wrappers.set(methods, wrap);
  }
  return wrap(behind) as Pick<T, M>;
}

type Wrapper = (behind: object) => object;
type Methods = Record<string, (...args: readonly unknown[]) => unknown>;

/** By list of methods: the engine optimizes code for few classes better than for one per object. */
const wrappers = new WeakMap<readonly string[], Wrapper>();

function wrapperFor(methods: readonly string[]): Wrapper {
  let wrap!: Wrapper;
  class Facade {
    /** A submission can reach the constructor, so that doesn't set it. A WeakMap would keep whole runs alive until a full collection. */
    #behind: Methods | undefined;

    static {
      wrap = (behind) => {
        const made = new Facade();
        made.#behind = behind as Methods;
        return freeze(made);
      };
      unwrappers.set(Facade.prototype, (value) => (#behind in value ? value.#behind : undefined));
      for (const method of methods) {
        // Unlike a function, a method has no `prototype` that a submission could change.
        const { value } = {
          value(this: unknown, ...args: readonly unknown[]): unknown {
            // If the method was detached from its object, the error should name it, and not the private field.
            const behind =
              typeof this === 'object' && this !== null && #behind in this ? this.#behind : undefined;
            return (behind as Methods)[method]?.(...args);
          },
        };
        Object.defineProperty(Facade.prototype, method, { value });
      }
    }
  }
  hardenClass(Facade);
  return wrap;
}
