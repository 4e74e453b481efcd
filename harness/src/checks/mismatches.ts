import { createProxy } from '#host/values';
import { type Contract, createContract, type Mismatch, type Returns } from '../node/contract.ts';
import { dispatched, HANDLERS, type HandledEvent } from '../node/handlers.ts';
import { formatValue } from './format-value.ts';

type Class = new (...args: unknown[]) => object;

const EVENT_TYPES = Object.keys(HANDLERS) as readonly HandledEvent['type'][];

/** Notices in one run where a submission lacks a method or returns the wrong kind of value, in case the run fails. */
export class Mismatches {
  readonly contract: Contract;
  /** Whether the check has called a missing method directly. */
  hasMissedMethod = false;
  #latest: Mismatch | undefined;
  /** What the check last read from an object without getting a function. It may have wanted a field. */
  #lastField: readonly [owner: string, key: string, instance: object] | undefined;
  /** One object of each class whose calls are not logged. */
  readonly #samples = new Map<string, object>();
  readonly #dispatchedBefore = { ...dispatched };
  readonly #subclasses = new WeakMap<object, Class>();

  constructor(private readonly returns: Returns = {}) {
    this.contract = createContract(returns, (mismatch) => this.add(mismatch), formatValue);
  }

  add(mismatch: Mismatch): void {
    this.#latest = mismatch;
  }

  noteField(owner: string, key: string, instance: object): void {
    if (`${owner}.${key}` in this.returns) {
      this.hasMissedMethod = true;
      this.add(this.contract.missingMethod(owner, key, instance));
    } else this.#lastField = [owner, key, instance];
  }

  /** An export for simulations and searches. Only the first `new` is watched, so they lose no speed. */
  sampled(value: unknown, name: string): unknown {
    this.contract.checkExport(name, value);
    if (typeof value !== 'function' || this.#samples.has(name)) return value;
    if (this.contract.methodsOf(name).length === 0) return value;
    const proxy: object = createProxy(value, {
      construct: (_target, args, subclass) => {
        const instance: object = Reflect.construct(value, args, subclass === proxy ? value : subclass);
        this.#samples.set(name, instance);
        return instance;
      },
    });
    return proxy;
  }

  /** An export whose methods check their results. It is a subclass, because the model checker can't copy proxies. */
  checking(value: unknown, name: string): unknown {
    const { checkResult, methodsOf } = this.contract;
    if (typeof value !== 'function' || methodsOf(name).length === 0) return value;
    const known = this.#subclasses.get(value);
    if (known !== undefined) return known;
    const subclass = class extends (value as Class) {};
    for (const key of methodsOf(name))
      Object.defineProperty(subclass.prototype, key, {
        writable: true,
        value(this: object, ...args: unknown[]): unknown {
          const result: unknown = Reflect.apply(value.prototype[key], this, args);
          checkResult(`${name}.${key}`, result);
          return result;
        },
      });
    this.#subclasses.set(value, subclass);
    return subclass;
  }

  /** The mismatch of a run that failed with `message`. It may call getters of the submission. */
  find(message: string): Mismatch | undefined {
    const { missingMethod, methodsOf } = this.contract;
    const uncallable = /\.(\w+) is not a function/.exec(message)?.[1];
    if (this.#lastField && this.#lastField[1] === uncallable) return missingMethod(...this.#lastField);
    if (this.#latest !== undefined) return this.#latest;
    const events = EVENT_TYPES.filter((type) => dispatched[type] > this.#dispatchedBefore[type]);
    const called = [uncallable, ...events.map((type) => HANDLERS[type])];
    for (const [owner, instance] of this.#samples) {
      const key = methodsOf(owner).find((one) => called.includes(one) && !hasMethod(instance, one));
      if (key !== undefined) return missingMethod(owner, key, instance);
    }
    return undefined;
  }
}

/** The empty handlers of `Node` don't count. Each submission has its own copy of that class. */
function hasMethod(instance: object, key: string): boolean {
  const method: unknown = Reflect.get(instance, key);
  for (let holder: object | null = instance; holder !== null; holder = Object.getPrototypeOf(holder))
    if (
      /^Node\d*$/.test(holder.constructor?.name) &&
      Object.getPrototypeOf(holder) === Object.prototype &&
      Reflect.get(holder, key) === method
    )
      return false;
  return typeof method === 'function';
}
