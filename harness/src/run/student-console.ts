/**
 * The methods of Node's `console`, for submissions. Counts and times only appear in the output. No result and no call of the submission's
 * code depends on them, so nodes can't use them as a clock or as shared memory.
 */
import { countPrint } from '../node/counter.ts';

/** Deeper groups aren't indented further, because a forgotten `groupEnd` opens one in each step. */
const MAX_DEPTH = 8;

/** What `console` remembers for one node. */
export class ConsoleState {
  readonly counts = new Map<string, number>();
  readonly starts = new Map<string, number>();
  depth = 0;

  /** `now` is the time of the node's run in ms, if it has one. */
  constructor(readonly now?: () => number) {}

  indented(text: string): string {
    return this.depth === 0 ? text : text.replace(/^/gm, '  '.repeat(Math.min(this.depth, MAX_DEPTH)));
  }

  timeOf(label: string): string {
    if (this.now === undefined) return 'not timed, because this check has no clock';
    const start = this.starts.get(label);
    return start === undefined ? 'not started with console.time' : `${this.now() - start} ms`;
  }
}

/** Creates a `console` whose methods pass the arguments of a `console.log` to `print`. `stateOf` gives the state of the running node. */
export function makeConsole(print: (args: readonly unknown[]) => void, stateOf: () => ConsoleState): object {
  const log = (...args: unknown[]): void => {
    countPrint();
    print(args);
  };
  const logAfter = (title: string, args: readonly unknown[]): void => {
    if (typeof args[0] === 'string') log(`${title}: ${args[0]}`, ...args.slice(1));
    else log(args.length === 0 ? title : `${title}:`, ...args);
  };
  const logValue = (value: unknown): void => log(value);
  const group = (...args: unknown[]): void => {
    if (args.length > 0) log(...args);
    stateOf().depth++;
  };
  const labelled =
    (use: (label: string, state: ConsoleState, args: readonly unknown[]) => void) =>
    (label: unknown = 'default', ...args: unknown[]): void => {
      use(String(label), stateOf(), args);
    };
  const ignore = (): void => {};
  const methods = {
    ...{ log, info: log, warn: log, error: log, debug: log, dirxml: log },
    ...{ dir: logValue, table: logValue, group, groupCollapsed: group },
    groupEnd: (): void => {
      const state = stateOf();
      state.depth = Math.max(0, state.depth - 1);
    },
    trace: (...args: unknown[]): void => logAfter('Trace', args),
    assert: (condition: unknown, ...args: unknown[]): void => {
      if (!condition) logAfter('Assertion failed', args);
    },
    count: labelled((label, { counts }) => {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    }),
    countReset: labelled((label, { counts }) => counts.delete(label)),
    time: labelled((label, { starts, now }) => starts.set(label, starts.get(label) ?? now?.() ?? 0)),
    timeLog: labelled((label, state, args) => log('%s: %s', label, state.timeOf(label), ...args)),
    timeEnd: labelled((label, state) => {
      log(`${label}: ${state.timeOf(label)}`);
      state.starts.delete(label);
    }),
    // In Node, these matter only to a terminal or an inspector.
    ...{ clear: ignore, profile: ignore, profileEnd: ignore, timeStamp: ignore },
    context: (): object => methods,
    createTask: (): object => ({ run: (task: () => unknown): unknown => task() }),
  };
  for (const method of Object.values(methods)) Object.freeze(method);
  return Object.freeze(methods);
}
