/** The memory limit of a judge process in `--check` and in grading. */
export const JUDGE_HEAP_MIB = 512;

/**
 * Checks run for seconds, and most of their code runs rarely. By default, V8 spends a quarter of the time optimizing it. Node refuses to
 * start with an option that it doesn't know, so later versions keep their defaults.
 */
const SHORT_RUN = process.version.startsWith('v20.')
  ? ['--max-inlined-bytecode-size-cumulative=200', '--no-turbo-loop-peeling']
  : [];

/** The options that Node starts a judge process with. */
export function nodeOptions(heapMiB: number): string[] {
  return [
    `--max-old-space-size=${heapMiB}`,
    // Simulations allocate much and keep little: with room for more short-lived objects, garbage collection takes half the time.
    '--min-semi-space-size=8',
    '--max-semi-space-size=32',
    // Once a few long runs have survived a collection, V8 would allocate all later ones as old objects, which keep the rest alive.
    '--no-allocation-site-pretenuring',
    '--no-warnings',
    ...SHORT_RUN,
  ];
}
