import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Rational } from '../../../src/course/policy/rational.ts';

const ratio = (a: bigint, b: bigint) => Rational.parse(`${a}`).over(Rational.parse(`${b}`));

describe('Rational', () => {
  it.each([
    [0.1, '1/10'],
    [2.5, '5/2'],
    [-0.04, '-1/25'],
    [1e21, '1000000000000000000000'],
    [1e-7, '1/10000000'],
    [60, '60'],
    [0.123456789012, '30864197253/250000000000'],
  ])('converts %s to %s', (value, text) => {
    expect(String(Rational.of(value))).toBe(text);
  });

  it('rejects NaN and a denominator of 0', () => {
    expect(() => Rational.of(Number.NaN)).toThrow(RangeError);
    expect(() => ratio(1n, 0n)).toThrow(/division by zero/i);
  });

  it.each([
    [59_999n, 1000n, '59.99'],
    [6100n, 90n, '67.77'],
    [5n, 1000n, '0.00'],
    [-1n, 3n, '-0.34'],
    [60_001n, 1000n, '60.00'],
  ])('rounds %s/%s down to %s', (numerator, denominator, text) => {
    expect(ratio(numerator, denominator).toFixed2()).toBe(text);
  });

  it('compares exact values', () => {
    expect(ratio(60_001n, 1000n).exceeds(Rational.of(60))).toBe(true);
  });

  it.each([
    [80n, 1n, '80'],
    [145n, 2n, '72.5'],
    [-1n, 40n, '-0.025'],
    [1n, 3n, '1/3'],
    [0n, 5n, '0'],
    [-300n, 4n, '-75'],
  ])('prints %s/%s as %s', (numerator, denominator, text) => {
    expect(ratio(numerator, denominator).toDecimal()).toBe(text);
  });

  it('follows the laws of arithmetic', () => {
    const fraction = fc
      .tuple(fc.integer({ min: -999, max: 999 }), fc.integer({ min: 1, max: 99 }))
      .map(([a, b]) => ratio(BigInt(a), BigInt(b)));
    fc.assert(
      fc.property(fraction, fraction, fraction, (a, b, c) => {
        const sum = a.times(c).plus(b.times(c));
        expect(a.plus(b).times(c).equals(sum)).toBe(true);
        expect(a.minus(b).plus(b).equals(a)).toBe(true);
        if (!b.equals(Rational.ZERO)) expect(a.over(b).times(b).equals(a)).toBe(true);
        expect(Math.sign(a.compare(b))).toBe(Math.sign(a.minus(b).compare(Rational.ZERO)));
        const lost = a.toNumber() - Number(a.toFixed2());
        expect(lost).toBeGreaterThan(-1e-9);
        expect(lost).toBeLessThan(0.01 + 1e-9);
      }),
    );
  });
});
