/** The page's host gives the answers of Node's. */
import fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { CallLog } from '../../src/checks/call-log.ts';
import * as nodeHash from '../../src/host/node/hash.ts';
import * as nodeScripts from '../../src/host/node/scripts.ts';
import * as node from '../../src/host/node/values.ts';
import * as pageHash from '../../src/host/page/hash.ts';
import { hasExpired, limitTimeWithoutProgress, setMark } from '../../src/host/page/progress.ts';
import * as pageScripts from '../../src/host/page/scripts.ts';
import * as page from '../../src/host/page/values.ts';
import { submissionFrames } from '../../src/load/stack.ts';
import { describeFailure } from '../../src/run/describe-error.ts';

class Point {}
const SYMBOL = Symbol('key');

const fields = (values) => Object.fromEntries(values.map((value, at) => ['ab'[at], value]));
const HOLDERS = [
  (values) => values,
  (values) => Object.freeze(values),
  (values) => Object.assign(new Array(2), values),
  (values) => fields(values),
  (values) => Object.freeze(Object.fromEntries(Object.entries(fields(values)).reverse())),
  (values) => Object.assign(Object.create(null), fields(values)),
  (values) => Object.assign(new Point(), fields(values)),
  (values) => Object.assign([], fields(values)),
  (values) => new Set(values),
  (values) => new Set(values.toReversed()),
  (values) => new Map(values.map((value, at) => [value, at])),
  (values) => new Map(values.map((value, at) => [at, value]).reverse()),
  ([value]) => ({ [SYMBOL]: value }),
  ([value]) => Object.defineProperty({}, 'a', { value }),
];
const LEAVES = [
  ...[0, -0, Number.NaN, '0', 0n, null, undefined, Point].map((value) => () => value),
  ...[0, 1].flatMap((n) => [
    () => Object(n),
    () => new Error(String(n)),
    () => new RegExp(String(n)),
    () => Uint8Array.of(n),
    () => Uint8Array.of(n).buffer,
  ]),
];

const holder = fc.constantFrom(...HOLDERS);
/** Functions that build a new value at each call. There are few different ones, so that many pairs are equal or nearly so. */
const { recipe } = fc.letrec((tie) => ({
  recipe: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(...LEAVES),
    fc.tuple(holder, fc.array(tie('recipe'), { maxLength: 2 })).map(
      ([hold, parts]) =>
        () =>
          hold(parts.map((make) => make())),
    ),
  ),
}));

describe('deep equality', () => {
  it("has Node's answers", () => {
    const answers = new Set();
    const pairs = fc.array(
      fc.oneof(
        recipe.map((one) => [one, one]),
        fc.tuple(recipe, recipe),
      ),
      { maxLength: 2 },
    );
    const holders = fc.oneof(
      holder.map((one) => [one, one]),
      fc.tuple(holder, holder),
    );
    fc.assert(
      fc.property(holders, pairs, (hold, parts) => {
        const [a, b] = [0, 1].map((side) => hold[side](parts.map((pair) => pair[side]())));
        answers.add(node.isDeepStrictEqual(a, b));
        return page.isDeepStrictEqual(a, b) === node.isDeepStrictEqual(a, b);
      }),
      { seed: 1, numRuns: 10_000 },
    );
    expect(answers.size).toBe(2);
  });

  it('ends for values that contain themselves', () => {
    const cycle = (value) => {
      const list = [];
      list.push({ list }, value);
      return list;
    };
    expect([1, 2].map((value) => page.isDeepStrictEqual(cycle(1), cycle(value)))).toEqual([true, false]);
  });
});

it("the tests of values have Node's answers", () => {
  const values = [
    ...LEAVES.map((make) => make()),
    ...HOLDERS.map((hold) => hold([1])),
    Promise.resolve(),
    new DataView(new ArrayBuffer(1)),
    new (class extends Map {})(),
    Object.create(Map.prototype),
    Object.create(Set.prototype),
  ];
  const proxies = values
    .filter((value) => value === Object(value))
    .map((value) => page.createProxy(value, {}));
  for (const [name, test] of Object.entries(page.types))
    expect([...values, ...proxies].map(test), name).toEqual(
      [...values, ...proxies].map((value) => node.types[name](value)),
    );
});

it("SHA-256 has Node's bytes", () => {
  fc.assert(
    fc.property(
      fc.string({ unit: fc.nat(0xffff).map((code) => String.fromCharCode(code)), maxLength: 200 }),
      (text) => {
        expect(pageHash.sha256(text)).toBe(nodeHash.sha256(text));
        expect(pageHash.sha256Binary(text)).toBe(nodeHash.sha256Binary(text));
      },
    ),
    { seed: 1 },
  );
});

it('knows each global of the language', () => {
  expect(pageScripts.languageGlobals()).toEqual(expect.arrayContaining([...nodeScripts.languageGlobals()]));
});

it("finds the submission's frames in a stack of Firefox", () => {
  const stack = [
    'send@http://127.0.0.1:1/judge.js:1:20',
    'onMessage/<@submission.js:3:5',
    'onMessage/reply@submission.js:4:5',
    'async*run@submission.js:7:1',
    'submission:node.ts@submission.js:9:2',
  ].join('\n');
  expect(submissionFrames(stack).map(({ fn, line }) => `${fn}:${line}`)).toEqual([
    ':3',
    'reply:4',
    'run:7',
    ':9',
  ]);
});

describe('the time without progress', () => {
  afterEach(() => vi.restoreAllMocks());

  const answersAt = (times) => {
    limitTimeWithoutProgress(2000);
    setMark(1);
    return times.map((time) => {
      vi.spyOn(performance, 'now').mockReturnValue(time);
      return hasExpired(1);
    });
  };

  it('runs out in a slow loop, and begins again with progress', () => {
    expect(answersAt([0, 900, 1800, 2700])).toEqual([false, false, false, true]);
    expect(answersAt([2800])).toEqual([false]);
  });

  it('does not run out because the device slept once', () => {
    expect(answersAt([0, 1, 60_000, 60_001])).not.toContain(true);
  });
});

it.each(['', 'RangeError: too far\n'])(
  "begins the stack of a test's error with its message, once",
  (header) => {
    const error = Object.assign(new RangeError('too far'), { stack: `${header}run@a.test.ts:1:1` });
    expect(describeFailure(error, new CallLog()).stack).toBe('RangeError: too far\nrun@a.test.ts:1:1');
  },
);
