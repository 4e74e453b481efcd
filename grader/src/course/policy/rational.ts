/**
 * Exact numbers for grades, so that 60 1/3 passes and 59.999… is never rounded to 60. `Fraction` does the arithmetic. It stays
 * private, because its methods also accept floating-point numbers, and approximate them.
 */
import Fraction from 'fraction.js';

/** More decimals than these are shown as a fraction. */
const MAX_DECIMALS = 12n;

export class Rational {
  static readonly ZERO = Rational.of(0);

  private constructor(private readonly value: Fraction) {}

  /** Converts a number by its decimal notation, so 0.1 is exactly 1/10. Throws `RangeError` if it isn't finite. */
  static of(value: number): Rational {
    return Number.isSafeInteger(value) ? new Rational(new Fraction(value)) : Rational.parse(String(value));
  }

  /** Parses a decimal number such as `-7.25`, without loss of precision. Throws `RangeError` for any other text. */
  static parse(text: string): Rational {
    const [, decimal, exponent = '0'] = /^(-?\d+(?:\.\d+)?)(?:e([+-]\d+))?$/.exec(text) ?? [];
    if (decimal === undefined) throw new RangeError(`not a finite number: ${text}`);
    return new Rational(new Fraction(10).pow(exponent).mul(decimal));
  }

  static sum(values: readonly Rational[]): Rational {
    return values.reduce((total, value) => total.plus(value), Rational.ZERO);
  }

  static max(a: Rational, b: Rational): Rational {
    return a.compare(b) >= 0 ? a : b;
  }

  static min(a: Rational, b: Rational): Rational {
    return a.compare(b) <= 0 ? a : b;
  }

  plus(other: Rational): Rational {
    return new Rational(this.value.add(other.value));
  }

  minus(other: Rational): Rational {
    return new Rational(this.value.sub(other.value));
  }

  times(other: Rational): Rational {
    return new Rational(this.value.mul(other.value));
  }

  /** Division. Throws if `other` is 0. */
  over(other: Rational): Rational {
    return new Rational(this.value.div(other.value));
  }

  /** A comparator for sorting. */
  compare(other: Rational): number {
    return this.value.compare(other.value);
  }

  exceeds(other: Rational): boolean {
    return this.value.gt(other.value);
  }

  equals(other: Rational): boolean {
    return this.value.equals(other.value);
  }

  isWhole(): boolean {
    return this.value.d === 1n;
  }

  /** Two decimals, rounded down. For display only. */
  toFixed2(): string {
    const [whole, decimals = ''] = this.value.floor(2).toString().split('.');
    return `${whole}.${decimals.padEnd(2, '0')}`;
  }

  /** `47/3`, or `80` for a whole number. */
  toString(): string {
    return this.value.toFraction();
  }

  /** The exact decimal number without trailing zeros, such as `72.5`, or a fraction if there is none. */
  toDecimal(): string {
    return 10n ** MAX_DECIMALS % this.value.d === 0n ? this.value.toString() : String(this);
  }

  /** Inexact. For plots and sorting only. */
  toNumber(): number {
    return this.value.valueOf();
  }
}
