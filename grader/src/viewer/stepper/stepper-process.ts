import { type ChildProcess, spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import {
  builtFile,
  CPU_LIMIT_MS,
  formatStall,
  StallSchema,
  StepAnswer,
  type StepRequest,
} from 'harness/runtime';
import { parseValidJson } from '../../files/json.ts';

/** A request without its id. */
export type Asked = StepRequest extends infer R ? (R extends { id: number } ? Omit<R, 'id'> : never) : never;

/** A process that doesn't answer within this time (ms) is stopped. A search can take a while. */
const GUARD_MS = 60_000;
const HEAP_MIB = 1024;

/** Runs the submission in a separate process, locked down and with limits. It is replaced when the code changes. */
export class StepperProcess {
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, (answer: StepAnswer) => void>();
  #last = 0;
  #text = '';
  #isOver = false;

  constructor() {
    this.#child = spawn(
      process.execPath,
      [`--max-old-space-size=${HEAP_MIB}`, '--no-warnings', builtFile('stepper.mjs')],
      {
        stdio: ['pipe', 'ignore', 'ignore', 'pipe'],
        // Pass no environment variables except the one that Windows requires.
        env: { TZ: 'UTC', SystemRoot: process.env.SystemRoot },
        windowsHide: true,
      },
    );
    this.#child.stdin?.on('error', () => {});
    const answers = this.#child.stdio[3] as Readable;
    answers.setEncoding('utf8').on('data', (chunk: string) => this.#take(chunk));
    this.#child.once('error', () => this.#over());
    this.#child.once('close', () => this.#over());
  }

  /** Sends a request. If the process dies or doesn't answer, the result is an error with `ended` set. */
  ask(asked: Asked): Promise<StepAnswer> {
    const id = ++this.#last;
    if (this.#isOver) return Promise.resolve({ id, error: 'the stepper process has ended', ended: true });
    return new Promise((resolve) => {
      const guard = setTimeout(() => this.stop(), GUARD_MS);
      this.#waiting.set(id, (answer) => {
        clearTimeout(guard);
        this.#waiting.delete(id);
        if (answer.ended === true) this.#isOver = true;
        resolve(answer);
      });
      this.#child.stdin?.write(`${JSON.stringify({ ...asked, id })}\n`);
    });
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }

  #take(chunk: string): void {
    const lines = (this.#text + chunk).split('\n');
    this.#text = lines.pop() ?? '';
    for (const line of lines) {
      const answer = parseValidJson(line, StepAnswer);
      if (answer !== undefined) this.#waiting.get(answer.id)?.(answer);
      const stall = answer === undefined ? parseValidJson(line, StallSchema) : undefined;
      if (stall !== undefined) this.#over(formatStall(CPU_LIMIT_MS), stall.frames);
    }
  }

  #over(
    error = 'the stepper process ended, because your code crashed or hung',
    frames: StepAnswer['frames'] = [],
  ): void {
    this.#isOver = true;
    for (const [id, answer] of this.#waiting) answer({ id, error, frames, ended: true });
  }
}
