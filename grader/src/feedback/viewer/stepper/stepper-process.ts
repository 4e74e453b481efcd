import {
  BARE_ENV,
  builtFile,
  Child,
  type ChildEnd,
  CPU_LIMIT_MS,
  formatSilence,
  formatStall,
  StallSchema,
  StepAnswer,
  type StepRequest,
} from 'harness/runtime';
import { GUARD_MS } from '../../../judging/judge/job.ts';

/** A request without its id. */
export type Asked = StepRequest extends infer R ? (R extends { id: number } ? Omit<R, 'id'> : never) : never;

const HEAP_MIB = 1024;

/** Runs the submission in a separate process, locked down and with limits. It is replaced when the code changes. */
export class StepperProcess {
  readonly #child: Child;
  readonly #waiting = new Map<number, (answer: StepAnswer) => void>();
  #last = 0;
  /** The answer to all requests, once the process has ended. */
  #end: Omit<StepAnswer, 'id'> | undefined;

  constructor(program: string = builtFile('stepper.mjs')) {
    const options = [`--max-old-space-size=${HEAP_MIB}`, '--no-warnings'];
    this.#child = new Child([process.execPath, ...options, program], { env: BARE_ENV, group: 'shared' });
    this.#child.onRecord = (record) => {
      const answer = StepAnswer.safeParse(record).data;
      if (answer !== undefined) this.#waiting.get(answer.id)?.(answer);
      const stall = StallSchema.safeParse(record).data;
      if (stall !== undefined) this.#endWith(formatStall(CPU_LIMIT_MS), stall.frames);
    };
    void this.#child.ended.then((end) => this.#endWith(formatEnd(end)));
  }

  /** Sends a request. If the process dies or doesn't answer, the result is an error with `ended` set. */
  ask(asked: Asked): Promise<StepAnswer> {
    const id = ++this.#last;
    if (this.#end !== undefined) return Promise.resolve({ id, ...this.#end });
    return new Promise((resolve) => {
      this.#waiting.set(id, (answer) => {
        this.#waiting.delete(id);
        if (this.#waiting.size === 0) this.#child.guard(undefined);
        resolve(answer);
      });
      this.#child.guard(GUARD_MS);
      this.#child.send({ ...asked, id });
    });
  }

  stop(): void {
    this.#child.stop();
  }

  #endWith(error: string, frames: StepAnswer['frames'] = []): void {
    this.#end ??= { error, frames, ended: true };
    for (const [id, answer] of this.#waiting) answer({ id, ...this.#end });
  }
}

function formatEnd(end: ChildEnd): string {
  if (!end.hasStarted) return `the stepper ${end.exit}`;
  if (end.ending === 'silent') return `the stepper ${formatSilence(GUARD_MS)}`;
  if (end.ending === 'stopped') return 'the stepper was stopped';
  if (end.isOutOfMemory) return `ran out of memory (the limit is ${HEAP_MIB} MiB)`;
  return `the stepper process ended (${end.exit}): try again`;
}
