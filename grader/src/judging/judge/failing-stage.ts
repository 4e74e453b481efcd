import type { LabManifest, Outcome } from 'harness/core';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import { positionOf } from '../points/next-failure.ts';

/** Follows the running checks, and knows the first stage that fails. Code that is still to be written is no failure, nor is what builds on it. */
export class FailingStage {
  readonly #manifest: Pick<LabManifest, 'parts' | 'stages'>;
  readonly #unwritten: ExpectedCheck[] = [];
  #position = Number.POSITIVE_INFINITY;

  constructor(manifest: Pick<LabManifest, 'parts' | 'stages'>) {
    this.#manifest = manifest;
  }

  /** Returns the name of the check's stage, if that is now the first to fail. Without a stage, it is the title of the check's part. */
  take(check: ExpectedCheck, { verdict, failure }: Outcome): string | undefined {
    if (verdict !== 'fail') return undefined;
    if (failure?.kind === 'not-implemented') {
      this.#unwritten.push(check);
      return undefined;
    }
    const position = positionOf(check, this.#manifest);
    if (position >= this.#position || this.#unwritten.some((one) => this.#buildsOn(check, one)))
      return undefined;
    this.#position = position;
    const { stages = [], parts } = this.#manifest;
    return position < stages.length ? `stage ${position + 1}` : parts[position - stages.length]?.title;
  }

  /** Stages build on earlier ones, and a stage or part on its basic scenario. */
  #buildsOn(check: ExpectedCheck, other: ExpectedCheck): boolean {
    const distance = positionOf(check, this.#manifest) - positionOf(other, this.#manifest);
    return distance === 0 ? other.isBasic === true : distance > 0 && this.#manifest.stages !== undefined;
  }
}
