import { setFlagsFromString } from 'node:v8';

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

/**
 * For work that keeps most of what it allocates, such as a recording. V8 would react by growing its space for young objects to the
 * maximum, which takes memory and saves no time. Other versions of Node may not know the option.
 */
export async function withSmallYoungSpace<T>(work: () => Promise<T>): Promise<T> {
  if (!process.version.startsWith('v20.')) return work();
  setFlagsFromString('--semi-space-growth-factor=1');
  try {
    return await work();
  } finally {
    // The code cache is valid only for the options that the process started with.
    setFlagsFromString('--semi-space-growth-factor=2');
  }
}
