/** Globals that submissions may use besides the language. The result of a check shows its output. */
declare const console: {
  log(...values: unknown[]): void;
  info(...values: unknown[]): void;
  warn(...values: unknown[]): void;
  error(...values: unknown[]): void;
  debug(...values: unknown[]): void;
  trace(...values: unknown[]): void;
  table(...values: unknown[]): void;
  dir(...values: unknown[]): void;
  group(...values: unknown[]): void;
  groupCollapsed(...values: unknown[]): void;
  groupEnd(): void;
  dirxml(...values: unknown[]): void;
  count(label?: string): void;
  countReset(label?: string): void;
  /** In checks, this measures simulated time, which stands still during a handler. */
  time(label?: string): void;
  timeLog(label?: string, ...values: unknown[]): void;
  timeEnd(label?: string): void;
  timeStamp(label?: string): void;
  profile(label?: string): void;
  profileEnd(label?: string): void;
  clear(): void;
  assert(condition?: unknown, ...values: unknown[]): void;
};

/** A deep copy of plain data, Maps and Sets. */
declare function structuredClone<T>(value: T): T;

/** For `using`, which the bundler turns into `try` and `finally`. */
interface SymbolConstructor {
  readonly dispose: unique symbol;
  readonly asyncDispose: unique symbol;
}

interface Disposable {
  [Symbol.dispose](): void;
}

interface AsyncDisposable {
  [Symbol.asyncDispose](): PromiseLike<void>;
}
