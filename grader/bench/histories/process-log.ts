/** Pairs the calls and returns of a log into a history. */
import type { History, Operation } from 'harness/runtime';
import { LogError } from './log-error.ts';

/** A call without a return. */
interface Call<Input> {
  readonly process: number;
  readonly input: Input;
  readonly line: number;
  timedOut: boolean;
}

/**
 * Builds a history from the events that Jepsen records. Each process does one operation at a time. The id of an operation is the
 * line of its call, and times are line numbers.
 */
export class ProcessLog<Input, Output> {
  readonly #operations: Operation<Input, Output>[] = [];
  readonly #pending = new Map<number, Call<Input>>();

  call(line: number, process: number, input: Input): void {
    const before = this.#pending.get(process);
    if (before !== undefined) {
      const status = before.timedOut ? 'timed out' : 'is pending';
      throw new LogError(line, `process ${process} calls, but its call in line ${before.line} ${status}`);
    }
    this.#pending.set(process, { process, input, line, timedOut: false });
  }

  /** Returns the input of the process's pending call. */
  pending(line: number, process: number): Input {
    return this.#callOf(line, process).input;
  }

  /** Records a return. `output` is `undefined` if it is unknown. */
  return(line: number, process: number, output: Output | undefined): void {
    const call = this.#callOf(line, process);
    this.#pending.delete(process);
    this.#operations.push(operationOf(call, line, output));
  }

  /** Records that the pending call never returns. */
  timeOut(line: number, process: number): void {
    this.#callOf(line, process).timedOut = true;
  }

  /** Drops the pending call, because it definitely failed. */
  fail(line: number, process: number): void {
    this.#callOf(line, process);
    this.#pending.delete(process);
  }

  /** Returns the history in the order of the calls. Pending calls never returned. */
  history(): History<Input, Output> {
    const open = Array.from(this.#pending.values(), (call) => operationOf<Input, Output>(call));
    return [...this.#operations, ...open].sort((a, b) => a.call - b.call);
  }

  #callOf(line: number, process: number): Call<Input> {
    const call = this.#pending.get(process);
    if (call === undefined) throw new LogError(line, `process ${process} returns, but has no pending call`);
    if (call.timedOut) {
      throw new LogError(line, `process ${process} returns, but its call in line ${call.line} timed out`);
    }
    return call;
  }
}

function operationOf<Input, Output>(
  { process, input, line }: Call<Input>,
  end?: number,
  output?: Output,
): Operation<Input, Output> {
  return { id: line, client: process, input, call: line, return: end, output };
}
