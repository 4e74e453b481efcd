/** Most programs in the jail end before optimized code would pay off. Node refuses an unknown option, so later versions keep their defaults. */
const SHORT_RUN = process.version.startsWith('v20.') ? ['--interrupt-budget=1000000'] : [];

/** The options that Node starts our programs in a sandbox with. */
export const NODE_OPTIONS: readonly string[] = [
  '--no-warnings',
  '--max-old-space-size=1024',
  // Loading a program then needs hardly any garbage collection.
  '--min-semi-space-size=16',
  ...SHORT_RUN,
];
