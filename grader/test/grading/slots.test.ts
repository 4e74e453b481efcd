import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Slots } from '../../src/term/grading/slots.ts';

type Part = 'none' | 'busy' | 'idle';

/** Runs tasks in an order that the scheduler draws. Some have a part that must run alone. */
async function run(slotCount: number, parts: readonly Part[], scheduler: fc.Scheduler) {
  const slots = new Slots(slotCount);
  const running: Part[] = [];
  const seen = { maxRunning: 0, overlaps: 0, aloneParts: 0, finished: 0 };
  const step = async (part: Part) => {
    running.push(part);
    seen.maxRunning = Math.max(seen.maxRunning, running.length);
    const mayShare = running.every((other) => other === part) && part !== 'busy';
    if (running.length > 1 && !mayShare) seen.overlaps++;
    await scheduler.schedule(Promise.resolve());
    running.splice(running.indexOf(part), 1);
  };
  const tasks = parts.map((part) =>
    slots.run(async () => {
      await step('none');
      if (part !== 'none') {
        await slots.alone(() => step(part), part === 'idle');
        seen.aloneParts++;
      }
      seen.finished++;
    }),
  );
  await scheduler.waitFor(Promise.all(tasks));
  return seen;
}

it('runs a limited number of tasks at once, and parts alone, or with other idle parts', async () => {
  const slotCount = fc.integer({ min: 1, max: 4 });
  const parts = fc.array(fc.constantFrom<Part>('none', 'busy', 'idle'), { maxLength: 8 });
  await fc.assert(
    fc.asyncProperty(slotCount, parts, fc.scheduler(), async (slotCount, parts, scheduler) => {
      expect(await run(slotCount, parts, scheduler)).toEqual({
        maxRunning: Math.min(slotCount, parts.length),
        overlaps: 0,
        aloneParts: parts.filter((part) => part !== 'none').length,
        finished: parts.length,
      });
    }),
  );
});

it('runs idle parts at the same time', async () => {
  const slots = new Slots(2);
  let count = 0;
  let resolveBoth = () => {};
  const both = new Promise<void>((resolve) => {
    resolveBoth = resolve;
  });
  const part = () => {
    if (++count === 2) resolveBoth();
    return both;
  };
  await Promise.all([1, 2].map(() => slots.run(() => slots.alone(part, true))));
  expect(count).toBe(2);
});

it('frees the slot of a task that throws', async () => {
  const slots = new Slots(1);
  const failed = slots.run(() => Promise.reject(new Error('one')));
  const failedAlone = slots.run(() => slots.alone(() => Promise.reject(new Error('two'))));
  const next = slots.run(() => Promise.resolve('three'));
  await expect(failed).rejects.toThrow('one');
  await expect(failedAlone).rejects.toThrow('two');
  await expect(next).resolves.toBe('three');
});

it('frees the slot of a task that waits for another task', async () => {
  const slots = new Slots(1);
  const log: string[] = [];
  let resolveOther = () => {};
  const other = new Promise<void>((resolve) => {
    resolveOther = resolve;
  });
  await Promise.all([
    slots.run(async () => {
      await slots.aside(other);
      log.push('waited');
    }),
    slots.run(async () => {
      // An exclusive part does not wait for tasks that wait for it.
      await slots.alone(() => Promise.resolve(log.push('alone')));
      resolveOther();
      await slots.aside(Promise.reject(new Error('failed')));
      log.push('continued after a failure');
    }),
  ]);
  expect(log[0]).toBe('alone');
  expect([...log].sort()).toEqual(['alone', 'continued after a failure', 'waited']);
});
