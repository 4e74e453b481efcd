/**
 * Runs that are drawn as a list of leaders. The worst bugs of consensus need several leaders in a row that each get only so far, and faults
 * at random times rarely cause that. A lab says what a reign can do; this file draws, shrinks and continues such lists.
 */

import fc, { type Random, type Stream as Shrinks, type Value } from 'fast-check';
import { isDeepStrictEqual } from '#host/values';
import type { NodeId } from '../../node/node.ts';
import { Dice } from '../random/dice.ts';
import { type Stream, stream } from '../random/random.ts';

/** What every reign has, besides the lab's fields. */
export interface Reign {
  /** All nodes of the run, in a random order. */
  readonly order: readonly NodeId[];
  /** For `diceOf`, to make further choices while the reign is played. */
  readonly seed: number;
}

export interface ReignsOptions<Fields> {
  /** Each run has one of these numbers of nodes. By default 3, 4 or 5. */
  readonly nodes?: readonly number[];
  /** The most reigns in a run. */
  readonly maxLength: number;
  /**
   * Draws the fields of one reign, as plain JSON. Shrinking tries the first option of each choice, so that one should do least. If that
   * option is `undefined`, saved runs without the field still replay.
   */
  readonly draw: (dice: ReignDice) => Fields;
}

/** What the reigns of one run share. */
interface Run {
  readonly nodeCount: number;
  readonly styles: Map<string, unknown>;
  readonly numbersInCode: readonly number[];
}

/** Three nodes find most bugs soonest. */
const NODE_COUNTS = [3, 3, 3, 4, 5, 5];
const SIZES = [20, 25, 35, 50, 65, 100, 130, 150];
const MIN_NUMBER = 5;
const MAX_NUMBER = 300;
const MAX_ADDED_REIGNS = 4;
const ZEROS: Stream = { next: () => 0 };

/** The dice for the fields of one reign. */
export class ReignDice extends Dice {
  readonly ids: readonly NodeId[];
  /** The position of the reign, from 0. */
  readonly index: number;
  readonly #run: Run;

  /** @internal */
  constructor(numbers: Stream, run: Run, index: number) {
    super(numbers);
    this.ids = Array.from({ length: run.nodeCount }, (_, id) => id);
    this.index = index;
    this.#run = run;
  }

  /** Like `pick`, but all reigns of the run get the same option. */
  style<const T>(name: string, ...options: readonly T[]): T {
    const { styles } = this.#run;
    if (!styles.has(name)) styles.set(name, this.pick(...options));
    return styles.get(name) as T;
  }

  /** Like `chance`, but half of the runs have no such fault at all: one kind of fault can hide the harm of another. */
  fault(kind: string, probability: number): boolean {
    return this.style(kind, false, true) && this.chance(probability);
  }

  /** A number of requests that reaches the limits of batches, caches and tables: 20 to 150, or just more than a number in the code. */
  size(): number {
    const limits = this.#run.numbersInCode.filter((one) => one >= MIN_NUMBER && one <= MAX_NUMBER);
    return limits.length > 0 && this.chance(2 / 3)
      ? this.pick(...limits) + this.pick(1, 2, 3)
      : this.pick(...SIZES);
  }
}

type List = readonly Reign[];

export class Reigns<Fields extends object = object> extends fc.Arbitrary<readonly (Reign & Fields)[]> {
  readonly #options: ReignsOptions<Fields>;
  readonly #numbersInCode: readonly number[];

  constructor(options: ReignsOptions<Fields>, numbersInCode: readonly number[] = []) {
    super();
    this.#options = options;
    this.#numbersInCode = numbersInCode;
  }

  /** The same reigns, with sizes that suit a submission. */
  forCode(numbers: readonly number[]): Reigns<Fields> {
    return new Reigns(this.#options, numbers);
  }

  override generate(random: Random): Value<readonly (Reign & Fields)[]> {
    const { nodes = NODE_COUNTS, maxLength } = this.#options;
    const numbers = stream(random.nextInt(0, 2 ** 31 - 1), 'reigns');
    const dice = new Dice(numbers);
    const length = Math.min(maxLength, 2 + dice.below(Math.max(1, maxLength - 1)));
    return new fc.Value(this.#draw(numbers, dice.pick(...nodes), length), undefined);
  }

  /** The same run up to the reign with this index, which may change a little, and new reigns after it. */
  branchAt(all: List, index: number, seed: number): List {
    const numbers = stream(seed, 'branch');
    const dice = new Dice(numbers);
    const wanted = index + 1 + dice.below(MAX_ADDED_REIGNS + 1);
    const length = Math.max(index + 1, Math.min(wanted, this.#options.maxLength + MAX_ADDED_REIGNS));
    const [other, ...added] = this.#draw(numbers, nodeCountOf(all), length, index);
    const changes = Object.entries(other ?? {}).filter(
      ([name]) => name !== 'order' && dice.chance(name === 'seed' ? 0.5 : 0.2),
    );
    const last = all.slice(index, index + 1).map((reign) => ({ ...reign, ...Object.fromEntries(changes) }));
    return [...all.slice(0, index), ...last, ...added];
  }

  /** Whether a saved value has the fields that are drawn today. */
  fits(value: unknown): boolean {
    const fields = Object.keys(
      this.#draw(ZEROS, Math.min(...(this.#options.nodes ?? NODE_COUNTS)), 1)[0] ?? {},
    );
    return Array.isArray(value) && value.every((reign) => fields.every((name) => name in Object(reign)));
  }

  override canShrinkWithoutContext(value: unknown): value is readonly (Reign & Fields)[] {
    return Array.isArray(value);
  }

  /** `context` is the kind of change that worked last. The kinds before it have been tried, so they come last. */
  override shrink(all: List, context: unknown): Shrinks<Value<readonly (Reign & Fields)[]>> {
    const [plain = {}] = this.#draw(ZEROS, nodeCountOf(all), 1);
    const changes = smallerLists(all, plain, this.#options.nodes ?? NODE_COUNTS);
    const start = typeof context === 'number' ? context : 0;
    function* values(): Generator<Value<readonly (Reign & Fields)[]>> {
      for (const offset of changes.keys()) {
        const kind = (start + offset) % changes.length;
        for (const changed of changes[kind]?.() ?? []) {
          const list: List = changed.map(withoutUndefined);
          if (list.length > 0 && !isDeepStrictEqual(list, all))
            yield new fc.Value(list as readonly (Reign & Fields)[], kind);
        }
      }
    }
    return new fc.Stream(values());
  }

  #draw(numbers: Stream, nodeCount: number, length: number, from = 0): readonly (Reign & Fields)[] {
    const run: Run = { nodeCount, styles: new Map(), numbersInCode: this.#numbersInCode };
    return Array.from({ length: length - from }, (_, i) => {
      const dice = new ReignDice(numbers, run, from + i);
      return withoutUndefined({
        order: dice.shuffle(dice.ids),
        seed: dice.below(2 ** 31),
        ...this.#options.draw(dice),
      });
    });
  }
}

/** Random lists of reigns, for a `property` that plays them with `run.playReigns`. The judge searches them for harm, as with an adversary. */
export function reigns<Fields extends object>(
  options: ReignsOptions<Fields>,
): fc.Arbitrary<readonly (Reign & Fields)[]> {
  return new Reigns(options);
}

export function nodeCountOf(all: readonly Pick<Reign, 'order'>[]): number {
  return all[0]?.order.length ?? Math.min(...NODE_COUNTS);
}

/** Only plain JSON can be saved. */
function withoutUndefined<R extends Reign>(reign: R): R {
  return Object.fromEntries(Object.entries(reign).filter(([, value]) => value !== undefined)) as R;
}

function isOwn(field: string): boolean {
  return field !== 'order' && field !== 'seed';
}

/** The kinds of change that make a list smaller, those that save most first. */
function smallerLists(all: List, plain: object, nodeCounts: readonly number[]): (() => readonly List[])[] {
  const names = [...new Set([plain, ...all].flatMap(Object.keys))].filter(isOwn);
  const fields = names.map((name): [string, unknown] => [name, Reflect.get(plain, name)]);
  const changed = (change: (name: string, value: unknown, plain: unknown) => unknown) => (): List[] =>
    all.flatMap((reign, i) =>
      fields.map(([name, value]) =>
        all.with(i, { ...reign, [name]: change(name, Reflect.get(reign, name), value) }),
      ),
    );
  const isLarge = (value: unknown): value is number => typeof value === 'number' && value >= MIN_NUMBER;
  return [
    changed((_, value, least) => (isLarge(value) ? least : value)),
    () => [...all.keys()].reverse().map((i) => all.toSpliced(i, 1)),
    () =>
      [...new Set(nodeCounts)]
        .filter((count) => count < nodeCountOf(all))
        .map((count) => all.map((reign) => ({ ...reign, order: reign.order.filter((id) => id < count) }))),
    ...fields.map(([name, value]) => (): List[] => [all.map((reign) => ({ ...reign, [name]: value }))]),
    ...fields.map(
      ([name, value]) =>
        (): List[] =>
          all.map((reign, i) => all.with(i, { ...reign, [name]: value })),
    ),
    changed((_, value) => (isLarge(value) ? Math.floor(value / 2) : value)),
  ];
}
