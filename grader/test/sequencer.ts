import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Vitest starts with the largest files. These are small files that take longest. */
const LONG =
  /\/(attacks-\d+|install|new-lab|terms|laws?|lazy|staff-commands|shared-modules|lab\d+(-screens)?)\.(guard|guard-isolated|audit)\./;

/** Starts the longest files first, and spreads them over the shards, so that no core waits for one of them at the end. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return longFirst(await super.sort(files));
  }

  /** Each shard runs on its own machine, so the choice may depend only on the paths. */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? { index: 1, count: 1 };
    const byPath = files.toSorted((a, b) => (a.moduleId < b.moduleId ? -1 : 1));
    return longFirst(byPath).filter((_, i) => i % count === index - 1);
  }
}

function longFirst(files: readonly TestSpecification[]): TestSpecification[] {
  const isLong = ({ moduleId }: TestSpecification): boolean => LONG.test(moduleId);
  return [...files.filter(isLong), ...files.filter((file) => !isLong(file))];
}
