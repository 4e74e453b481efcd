import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CheckQueue, MAX_BREAKDOWNS } from '../../src/judge/check-queue.ts';

const ids = Array.from({ length: 12 }, (_, i) => `check-${i}`);

/**
 * Runs all checks in workers, which take them from either end. `pick` chooses the worker whose check ends next. Returns the checks that ran and
 * count.
 */
function runAll(broken: ReadonlySet<string>, workers: number, pick: (count: number) => number) {
  const queue = new CheckQueue(ids);
  const ended = new Set<string>();
  const running: string[] = [];
  for (;;) {
    while (running.length < workers) {
      const id = queue.take(pick(2) === 0 ? 'start' : 'end');
      if (id === undefined) break;
      running.push(id);
    }
    const [id] = running.splice(pick(running.length), 1);
    if (id === undefined) break;
    ended.add(id);
    if (broken.has(id)) queue.breakDown(id);
  }
  return ids.filter((id) => ended.has(id) && !queue.isSkipped(id));
}

describe('a queue of checks', () => {
  it('skips the same checks after breakdowns, whatever the speed of each judge process', () => {
    const speeds = fc.infiniteStream(fc.nat());
    fc.assert(
      fc.property(fc.subarray(ids), fc.integer({ min: 1, max: 4 }), speeds, (broken, workers, speed) => {
        const end = ids.indexOf(broken[MAX_BREAKDOWNS - 1] ?? ids.at(-1) ?? '') + 1;
        const pick = (count: number) => speed.next().value % Math.max(1, count);
        expect(runAll(new Set(broken), workers, pick)).toEqual(ids.slice(0, end));
      }),
    );
  });

  it('gives a restricted process only its own checks, and leaves the others', () => {
    const queue = new CheckQueue(ids);
    const own = [ids[3], ids[7]];
    expect([queue.take('end', own), queue.has(own), queue.take('end', own)]).toEqual([ids[7], true, ids[3]]);
    expect([queue.has(own), queue.take('end', own)]).toEqual([false, undefined]);
    expect([queue.has(), queue.take('end')]).toEqual([true, ids[11]]);
  });

  it('hands over many checks at once, as if they were taken one by one', () => {
    fc.assert(
      fc.property(fc.subarray(ids), fc.shuffledSubarray(ids), (gone, wanted) => {
        const [atOnce, oneByOne] = [new CheckQueue(ids), new CheckQueue(ids)];
        const drain = (queue, some) => ids.flatMap(() => queue.take('start', some) ?? []);
        for (const some of [gone, wanted, ids]) expect(atOnce.takeAll(some)).toEqual(drain(oneByOne, some));
        expect(atOnce.has()).toBe(false);
      }),
    );
  });

  it('returns checks that did not start in their old order', () => {
    const queue = new CheckQueue(ids);
    const takeThree = () => [queue.take('start'), queue.take('end'), queue.take('start')];
    const taken = takeThree().flatMap((id) => id ?? []);
    queue.putBack(taken.slice(1));
    expect(takeThree()).toEqual([ids[1], ids[11], ids[2]]);
  });
});
