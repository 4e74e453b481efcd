import fc, { type Arbitrary, type Random, type Stream, type Value } from 'fast-check';

/** See `optionalFeature`. */
export class OptionalFeature<T> extends fc.Arbitrary<T> {
  constructor(
    private readonly used: Arbitrary<T>,
    readonly unused: T,
  ) {
    super();
  }

  override generate(random: Random, biasFactor: number | undefined): Value<T> {
    return this.used.generate(random, biasFactor);
  }

  override canShrinkWithoutContext(value: unknown): value is T {
    return this.used.canShrinkWithoutContext(value);
  }

  override shrink(value: T, context: unknown): Stream<Value<T>> {
    return this.used.shrink(value, context);
  }
}

/**
 * The value of a property that sets off the feature of an optional part, such as the distance between snapshots. If a run breaks a safety
 * guarantee, the judge tries the check again with `unused`. Harm that shows then counts as harm in a required part.
 */
export function optionalFeature<T>(used: Arbitrary<T>, unused: T): Arbitrary<T> {
  return new OptionalFeature(used, unused);
}
