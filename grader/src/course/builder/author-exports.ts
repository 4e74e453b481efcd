/** Refuses a bundle that uses an export which `harness/author` lacks. That module stays outside the bundle, so esbuild can't tell. */
import { createRequire } from 'node:module';
import { builtFile, type DescribeChecks } from 'harness/runtime';

/** How esbuild writes the use of an imported name. */
const USE = /\bimport_author\d*\.(\w+)/g;

export function requireAuthorExports(name: string, code: string): void {
  const { author }: DescribeChecks = createRequire(import.meta.url)(builtFile('describe-checks.cjs'));
  for (const { 1: used = '', index } of code.matchAll(USE)) {
    if (used in author) continue;
    const lines = code.slice(0, index).split('\n');
    // `formatProblem` finds the lab's file and line from this frame.
    const stack = `${name}:${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}`;
    throw new Error(
      `harness/author has no export \`${used}\`. Check its spelling, and the tool's changelog.`,
      {
        cause: { stack },
      },
    );
  }
}
