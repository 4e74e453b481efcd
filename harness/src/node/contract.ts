/** For each function or `Class.method` that checks call, what it returns: `number`, `object or undefined`, `promise of object`. */
export type Returns = Readonly<Record<string, string>>;

/** A function or method that is missing, or that returned the wrong kind of value. */
export interface Mismatch {
  /** Such as `Proposer.increaseCrnd`. */
  readonly name: string;
  /** One sentence, without its period. */
  readonly text: string;
}

export interface Contract {
  /** Reports a declared export that can't be called. */
  checkExport(name: string, value: unknown): void;
  /** Reports a value that the function or method `name` must not return. */
  checkResult(name: string, value: unknown): void;
  /** The same for the value of its promise. */
  checkFulfilled(name: string, value: unknown): void;
  /** Describes a method that `instance` lacks. */
  missingMethod(owner: string, key: string, instance: object): Mismatch;
  /** The declared methods of a class. */
  methodsOf(owner: string): readonly string[];
  /** An export that checks all calls of itself and of its objects. */
  watched(name: string, value: unknown): unknown;
}

/**
 * Compares a submission with `returns`. It only reports, and changes no verdict. Its source text also runs in the student's processes,
 * so it uses only its parameters and the language.
 */
export function createContract(
  returns: Returns,
  report: (mismatch: Mismatch) => void,
  format?: (value: unknown) => string,
): Contract {
  const PROMISE_OF = 'promise of ';
  const MAX_TEXT = 80;
  const declared = (name: string): string | undefined =>
    Object.hasOwn(returns, name) ? returns[name] : undefined;

  function kindOf(value: unknown): string {
    if (value === null) return 'null';
    if (typeof value !== 'object') return typeof value;
    if (Array.isArray(value)) return 'array';
    if (ArrayBuffer.isView(value)) return 'bytes';
    if ('then' in value) return 'promise';
    return Symbol.iterator in value ? 'collection' : 'object';
  }

  function withArticle(kind: string): string {
    return /^(undefined|null|bytes)$/.test(kind) ? kind : `${/^[ao]/.test(kind) ? 'an' : 'a'} ${kind}`;
  }

  function shown(value: unknown): string {
    const kind = kindOf(value);
    if (kind === 'promise' || kind === 'function') return withArticle(kind);
    if (format === undefined && Object(value) === value) return withArticle(kind);
    const text = format?.(value) ?? (kind === 'string' ? JSON.stringify(value) : String(value));
    return text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text;
  }

  function compare(name: string, value: unknown, expected: string, around: string): void {
    if (expected === 'anything' || expected.includes(kindOf(value))) return;
    const kinds = expected.split(' or ').map(withArticle).join(' or ');
    report({
      name,
      text: `${name}() returned ${around}${shown(value)}, but the check expected ${around}${kinds}`,
    });
  }

  function checkResult(name: string, value: unknown): void {
    const expected = declared(name) ?? 'anything';
    compare(name, value, expected.startsWith(PROMISE_OF) ? 'promise' : expected, '');
  }

  function checkFulfilled(name: string, value: unknown): void {
    const expected = declared(name);
    if (expected?.startsWith(PROMISE_OF))
      compare(name, value, expected.slice(PROMISE_OF.length), `a ${PROMISE_OF}`);
  }

  function methodsOf(owner: string): readonly string[] {
    return Object.keys(returns).flatMap((name) =>
      name.startsWith(`${owner}.`) ? name.slice(owner.length + 1) : [],
    );
  }

  function checkExport(name: string, value: unknown): void {
    if (typeof value === 'function' || (declared(name) === undefined && methodsOf(name).length === 0)) return;
    const expected = declared(name) === undefined ? 'class' : 'function';
    report({ name, text: `the export ${name} is ${shown(value)}, but the check expected a ${expected}` });
  }

  function missingMethod(owner: string, key: string, instance: object): Mismatch {
    const name = `${owner}.${key}`;
    const whose = declared(owner) === undefined ? owner : `the result of ${owner}()`;
    const instead = Object.hasOwn(Object(instance.constructor), key)
      ? 'static'
      : insteadOfMethod(instance, key);
    const text = `${whose} has no method ${key}, which the check calls`;
    return { name, text: instead === undefined ? text : `${text}: yours is ${instead}` };
  }

  function insteadOfMethod(holder: object | null, key: string): string | undefined {
    if (holder === null) return undefined;
    const property = Object.getOwnPropertyDescriptor(holder, key);
    if (property === undefined) return insteadOfMethod(Object.getPrototypeOf(holder), key);
    if (property.get !== undefined) return 'a getter';
    return typeof property.value === 'function' ? undefined : 'a field';
  }

  function watchedResult(name: string, result: unknown): unknown {
    checkResult(name, result);
    if (!declared(name)?.startsWith(PROMISE_OF) || kindOf(result) !== 'promise') return result;
    return (async () => {
      const value: unknown = await result;
      checkFulfilled(name, value);
      return watchedObject(name, value);
    })();
  }

  function watchedObject(owner: string, instance: unknown): unknown {
    if (typeof instance !== 'object' || instance === null || methodsOf(owner).length === 0) return instance;
    // A proxy can't wrap the functions in the fields of a frozen target.
    return new Proxy(Object.isExtensible(instance) ? instance : Object.create(instance), {
      set: (_target, key, value) => Reflect.set(instance, key, value),
      get(_target, key) {
        const value: unknown = Reflect.get(instance, key);
        const name = `${owner}.${String(key)}`;
        if (typeof value === 'function' && key !== 'constructor')
          return (...args: unknown[]) => watchedResult(name, Reflect.apply(value, instance, args));
        if (declared(name) !== undefined) report(missingMethod(owner, String(key), instance));
        return value;
      },
    });
  }

  function watched(name: string, value: unknown): unknown {
    checkExport(name, value);
    if (typeof value !== 'function' || (declared(name) === undefined && methodsOf(name).length === 0))
      return value;
    return new Proxy(value, {
      apply: (_target, _self, args) => watchedResult(name, Reflect.apply(value, undefined, args)),
      construct: (_target, args) => Object(watchedObject(name, Reflect.construct(value, args))),
    });
  }

  return { checkExport, checkResult, checkFulfilled, missingMethod, methodsOf, watched };
}
