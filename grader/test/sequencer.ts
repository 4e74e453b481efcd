import { relative, sep } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { secondsOf } from './slow-files.ts';

/** What protects a grade: the attacks, the released data, the laws of terms, and each lab's reference. */
const FIXED_PART =
  /^grader\/test\/(attacks\/|formats\/|gradebook\/migrate|term-model\/(?!transcripts)|labs\/references).*\.guard(-isolated)?\.test\.ts$/;

/** Starts the longest files first, and spreads them over the shards, so that no core waits for one of them at the end. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return this.#longestFirst(await super.sort(files));
  }

  /**
   * Shard 1 of the guard is the fixed part, which `.ci/run` always runs. The other shards share the rest.
   * Each shard runs on its own machine, so the choice may depend only on the paths.
   */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? { index: 1, count: 1 };
    const fixed = count === 1 ? [] : files.filter((file) => FIXED_PART.test(this.#pathOf(file)));
    const rest = files.filter((file) => !fixed.includes(file));
    const shards = fixed.length === 0 ? this.#spread(rest, count) : [fixed, ...this.#spread(rest, count - 1)];
    return shards[index - 1] ?? [];
  }

  /** Each file goes to the shard that is shortest so far. */
  #spread(files: readonly TestSpecification[], count: number): TestSpecification[][] {
    const shards = Array.from({ length: count }, () => ({ seconds: 0, files: [] as TestSpecification[] }));
    const byPath = files.toSorted((a, b) => (a.moduleId < b.moduleId ? -1 : 1));
    for (const file of this.#longestFirst(byPath)) {
      const shortest = shards.reduce((best, one) => (one.seconds < best.seconds ? one : best));
      shortest.seconds += secondsOf(this.#pathOf(file));
      shortest.files.push(file);
    }
    return shards.map((shard) => shard.files);
  }

  #longestFirst(files: readonly TestSpecification[]): TestSpecification[] {
    return files.toSorted((a, b) => secondsOf(this.#pathOf(b)) - secondsOf(this.#pathOf(a)));
  }

  #pathOf({ moduleId }: TestSpecification): string {
    return relative(this.ctx.config.root, moduleId).replaceAll(sep, '/');
  }
}
