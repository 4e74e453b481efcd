import fc, { type Arbitrary } from 'fast-check';

/** A check with random values. */
export interface Property<S> {
  readonly kind: 'property';
  /** One arbitrary for each value of `run`. */
  readonly arbitraries: readonly Arbitrary<unknown>[];
  /** Throws if the property does not hold for these values. */
  readonly run: (student: S, ...values: readonly unknown[]) => void | Promise<void>;
  readonly runs: number;
  /** Replaces the seeds of the job, in a student's test. */
  readonly seed?: number | undefined;
  /** The values of each run of a `series`, which draws none. */
  readonly fixedValues?: readonly (readonly unknown[])[];
}

export type Arbitraries<T extends readonly unknown[]> = {
  [K in keyof T]: Arbitrary<T[K]>;
};

/**
 * Creates a body for `labTest` that runs `options.runs` times, by default 100, with random values. The values of a failing run are shrunk
 * (QuickCheck: Claessen and Hughes 2000).
 */
export function property<S, T extends readonly [unknown, ...unknown[]]>(
  arbitraries: Arbitraries<T>,
  run: (student: S, ...values: T) => void | Promise<void>,
  options: { readonly runs?: number } = {},
): Property<S> {
  return {
    kind: 'property',
    arbitraries: arbitraries as unknown as readonly Arbitrary<unknown>[],
    run: run as unknown as Property<S>['run'],
    runs: options.runs ?? 100,
  };
}

/**
 * Creates a body that plays these scripts in order, until one fails. Its failure is then shrunk, recorded and replayed without the
 * others, which takes less time and memory than with one function that calls them all. It depends on no seed.
 */
export function series<S>(scripts: readonly ((student: S) => void)[]): Property<S> {
  if (scripts.length === 0) throw new Error('series() requires at least one script');
  return {
    kind: 'property',
    arbitraries: [fc.nat(scripts.length - 1)],
    run(student, index) {
      const script = typeof index === 'number' ? scripts[index] : undefined;
      // A failure that was saved before the check changed may name no script.
      for (const one of script === undefined ? scripts : [script]) one(student);
    },
    runs: scripts.length,
    fixedValues: scripts.map((_, index) => [index]),
  };
}
