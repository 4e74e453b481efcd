import type { JudgeChannel } from '../host/contract.ts';

/**
 * Holds a judge process between jobs, so that each goes on where the last one ended: V8 has optimized the simulator by then, and the
 * process knows which runs have passed. All jobs must have the same code and limits. Their outcomes are those of a new process.
 */
export class KeptJudge {
  #child: JudgeChannel | undefined;

  get hasProcess(): boolean {
    return this.#child !== undefined;
  }

  /** Takes out the process that waits for a job, if there is one. */
  take(): JudgeChannel | undefined {
    const child = this.#child;
    this.#child = undefined;
    return child;
  }

  keep(child: JudgeChannel): void {
    this.#child = child;
  }

  /** Ends the process. It exits by itself, so that it saves its compiled code, and is killed if that takes more than `guardMs`. */
  async close(guardMs: number): Promise<void> {
    const child = this.take();
    child?.guard(guardMs);
    child?.endInput();
    await child?.ended;
  }
}
