/** `TERM_COUNT` and `TERM_SEED` choose other terms. */
import './mocks.ts';
import { rmSync } from 'node:fs';
import fc from 'fast-check';
import { afterAll, expect, test, vi } from 'vitest';
import { comparisonOf, SITUATIONS } from './comparison.ts';
import { reading } from './editions.ts';
import { FREQUENCIES, RARE_TERMS, terms } from './events.ts';
import { showWorld } from './fakes.ts';
import { play } from './play.ts';
import { Staff } from './staff.ts';
import { DAY, DUE, LABS, MINUTE, required, World } from './world.ts';

reading.overview = true;

afterAll(() => {
  vi.useRealTimers();
});

const { TERM_COUNT, TERM_SEED, TERM_SHRINK } = process.env;
const numRuns = Number(TERM_COUNT ?? 24);

test("each student has the model's score in every output, or is held back for an anomaly", {
  timeout: numRuns * 30_000,
}, async () => {
  const reached: Record<string, number> = {};
  const reach = (name: string) => {
    reached[name] = (reached[name] ?? 0) + 1;
  };
  const property = fc.asyncProperty(terms, async ({ rules, earlyPushes, events }) => {
    const world = new World(rules);
    showWorld(world);
    const staff = new Staff(world);
    const { deadline, deadlineWithRemedies, checkTerminal } = comparisonOf(world, staff, reach);
    try {
      for (const event of [...earlyPushes, ...events]) {
        const { kind, waitDays, choice, lab } = event;
        const day = Math.floor((world.now - DUE.lab3) / DAY);
        world.now = waitDays === 0 ? world.now + MINUTE : DUE.lab3 + (day + waitDays) * DAY;
        if (kind === 'deadline')
          await (choice < 9 ? deadline : deadlineWithRemedies)(choice % 2 === 0 ? LABS : [lab]);
        else if (!play(world, staff, event)) continue;
        reach(kind);
        // Most limits are lifted right after staff first see them.
        if (kind === 'deadline' && event.code % 2 === 0) play(world, staff, { ...event, kind: 'lift limit' });
      }
      // All extensions have ended.
      world.now = Math.max(world.now, DUE.lab4 + 13 * DAY);
      await deadlineWithRemedies(LABS);
      // No grade with an open request is final.
      const open = world.repositories.flatMap(({ requests }) => requests.filter(({ isOpen }) => isOpen));
      for (const request of open) Object.assign(request, { isOpen: false, isWithdrawn: true });
      if (play(world, staff, { ...required(earlyPushes[0]), kind: 'lift limit' }) || open.length > 0)
        await deadlineWithRemedies(LABS);
      checkTerminal();
      reach('term');
    } finally {
      rmSync(staff.folder, { recursive: true });
    }
  });
  await fc.assert(property, {
    numRuns: numRuns + RARE_TERMS.length,
    endOnFailure: TERM_SHRINK === undefined,
    examples: RARE_TERMS,
    seed: Number(TERM_SEED ?? 1),
  });
  if (TERM_COUNT !== undefined) console.log(reached);
  expect([...Object.keys(FREQUENCIES), ...SITUATIONS].filter((name) => !reached[name])).toEqual([]);
});
