import type { Reporter, TestModule } from 'vitest/node';
import type { Obstacle, Obstacles } from './needs.ts';

/** Skips the tests that this system can't run, and says so in one closing line. With `LAB_NO_SKIPS=1`, the run then fails. */
export class SkippedTests implements Reporter {
  /** For Vitest's option `tags`. */
  readonly tags: { name: string; skip?: true }[];
  readonly #obstacles: Obstacles;

  constructor(obstacles: Obstacles) {
    this.#obstacles = obstacles;
    // `skip: false` would override another tag of the same test.
    this.tags = Object.entries(obstacles).map(([name, obstacle]) =>
      obstacle ? { name, skip: true } : { name },
    );
  }

  onTestRunEnd(files: readonly TestModule[]): void {
    const skipped = files
      .flatMap((file) => [...file.children.allTests('skipped')])
      .map(({ tags }) => tags.flatMap((tag) => this.#obstacles[tag] ?? []))
      .filter((obstacles) => obstacles.length > 0);
    if (skipped.length === 0) return;
    const list = (field: keyof Obstacle): string =>
      new Intl.ListFormat('en-US').format(
        new Set(
          skipped
            .flat()
            .map((obstacle) => obstacle[field])
            .sort(),
        ),
      );
    const [tests, them] = skipped.length === 1 ? ['1 test', 'it'] : [`${skipped.length} tests`, 'them'];
    const line = `Skipped ${tests}, because ${list('reason')}. To run ${them}, ${list('remedy')}.`;
    if (process.env.LAB_NO_SKIPS === '1') {
      console.error(`${line} With LAB_NO_SKIPS=1, this is a failure.`);
      process.exitCode = 1;
    } else console.log(line);
  }
}
