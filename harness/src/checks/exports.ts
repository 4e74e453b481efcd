import { createProxy } from '#host/values';
import type { Exports } from '../load/realm.ts';
import type { CallLog } from './call-log.ts';
import { formatLoggedValue, nameInLog } from './format-value.ts';

/** Thrown when a check uses a name that the submission does not export. */
export class MissingExport extends Error {
  constructor(
    readonly missing: string,
    file: string | undefined,
  ) {
    super(
      file === undefined
        ? `the submission does not export ${missing}`
        : `${file} does not export ${missing}: write \`export\` before its declaration, and keep its name`,
    );
    this.name = 'MissingExport';
  }
}

const NOTHING: object = Object.freeze(Object.create(null));

/**
 * The exports of a submission as an object. `files` maps each name to the file that should export it. Reading a missing export throws
 * `MissingExport`.
 */
export function exportsObject(
  exports: Exports,
  files: Readonly<Record<string, string>>,
  wrap: (value: unknown, name: string) => unknown = (value) => value,
): object {
  return createProxy(NOTHING, {
    get(_target, name) {
      if (typeof name !== 'string') return undefined;
      const value = exports(name);
      if (value === undefined) throw new MissingExport(name, files[name]);
      return wrap(value, name);
    },
    has: (_target, name) => typeof name === 'string' && exports(name) !== undefined,
  });
}

/** The same, with all calls logged. */
export function loggedExports(
  exports: Exports,
  files: Readonly<Record<string, string>>,
  log: CallLog,
): object {
  return exportsObject(exports, files, (value, name) => {
    log.mismatches.contract.checkExport(name, value);
    return typeof value === 'function' ? loggedFunction(value as Callable, name, log) : value;
  });
}

type Callable = ((...args: unknown[]) => unknown) & (new (...args: unknown[]) => object);

function loggedFunction(fn: Callable, name: string, log: CallLog): unknown {
  return createProxy(fn, {
    apply: (_target, _self, args) =>
      log.call(
        name,
        () => `${name}(${formatArguments(args)})`,
        () => Reflect.apply(fn, undefined, unwrap(args)),
      ),
    construct(_target, args) {
      const label = log.newName(name);
      const instance = log.call(
        name,
        () => `const ${label} = new ${name}(${formatArguments(args)})`,
        () => Reflect.construct(fn, unwrap(args)),
      );
      log.objects.add(label, instance);
      return loggedInstance(instance, name, label, log);
    },
  });
}

const instances = new WeakMap<object, object>();

function loggedInstance(instance: object, className: string, label: string, log: CallLog): object {
  // A proxy can't wrap the functions in the fields of a frozen target.
  const target: object = Object.isExtensible(instance) ? instance : Object.create(instance);
  const proxy: object = createProxy(target, {
    get(_target, key) {
      log.lastRead = label;
      const value: unknown = Reflect.get(instance, key);
      if (typeof value !== 'function')
        log.mismatches.noteField(className, typeof key === 'symbol' ? `[${key.description}]` : key, instance);
      if (key === 'constructor' || typeof value !== 'function') return value;
      // Methods called by the language, such as iterators, are not logged. They too need the real instance for private members.
      if (typeof key === 'symbol')
        return (...args: unknown[]) => Reflect.apply(value, instance, unwrap(args));
      log.objects.add(label, instance);
      return (...args: unknown[]) =>
        log.call(
          `${className}.${key}`,
          () => `${label}.${key}(${formatArguments(args)})`,
          () => Reflect.apply(value, instance, unwrap(args)),
        );
    },
    set(_target, key, value) {
      if (typeof key === 'string') log.add(() => `${label}.${key} = ${formatLoggedValue(value)}`);
      return Reflect.set(instance, key, value);
    },
  });
  nameInLog(proxy, label);
  nameInLog(instance, label);
  instances.set(proxy, instance);
  return proxy;
}

function formatArguments(args: readonly unknown[]): string {
  return args.map(formatLoggedValue).join(', ');
}

/** The submission gets its own objects back, not the proxies. */
function unwrap(args: readonly unknown[]): unknown[] {
  return args.map((arg) => (typeof arg === 'object' && arg !== null ? (instances.get(arg) ?? arg) : arg));
}
