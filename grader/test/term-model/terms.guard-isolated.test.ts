/** `TERM_COUNT` and `TERM_SEED` choose other terms. */
import { rmSync } from 'node:fs';
import fc from 'fast-check';
import { afterAll, expect, test, vi } from 'vitest';
import type { Lab } from '../../src/course/catalogue.ts';
import { comparisonOf, SITUATIONS } from './comparison.ts';
import { FREQUENCIES, RARE_TERMS, terms } from './events.ts';
import { showWorld } from './fakes.ts';
import { play } from './play.ts';
import { Staff } from './staff.ts';
import { DAY, DUE, LABS, MINUTE, required, World } from './world.ts';

vi.mock('../../src/platforms/github/client.ts', async (original) => {
  const { github } = await import('./fakes.ts');
  class GitHub {}
  Object.assign(GitHub.prototype, github);
  return { ...(await original<object>()), GitHub };
});
vi.mock('../../src/platforms/github/clone.ts', async () => ({
  Clone: (await import('./fakes.ts')).FakeClone,
}));
vi.mock('../../src/platforms/github/feedback-branch.ts', async (original) => ({
  ...(await original<object>()),
  pushPages: (await import('./fakes.ts')).pushPages,
}));
vi.mock('../../src/jail/open.ts', () => ({
  withSandbox: (kind: string, use: (sandbox: object) => unknown) => use({ kind }),
}));
vi.mock('../../src/jail/permissions.ts', () => ({ checkPermissions() {} }));
vi.mock('../../src/submissions/read-repository.ts', async () => ({
  readRepository: (await import('./fakes.ts')).readRepository,
}));
vi.mock('../../src/term/grading/judge-in-sandbox.ts', async () => ({
  judgeInSandbox: (await import('./fakes.ts')).judge,
}));

// For speed, the tool isn't hashed, labs have three checks, each file is parsed once, and the report has only its first page.
vi.mock('../../src/term/grading/tool-hash.ts', () => ({
  toolHash: () => 'a'.repeat(64),
  checksHash: () => 'b'.repeat(64),
}));
vi.mock(import('../../src/course/catalogue.ts'), async (original) => {
  const real = await original();
  const shorten = (lab: Lab): Lab => ({
    ...lab,
    hiddenPoints: 0,
    manifest: { ...lab.manifest, guarantees: [{ id: 'agreement', title: 'Agreement', kind: 'safety' }] },
    expected: lab.expected
      .slice(0, 3)
      .map((check, i) => ({ ...check, hidden: false, isBasic: false, points: i === 0 ? 60 : 20 })),
  });
  const labs = new Map([3, 4].map((number) => [number, shorten(real.readLab(number))]));
  const readLab = (number: number) => labs.get(number) ?? real.readLab(number);
  return { ...real, readLab, readLabOf: (_, number) => readLab(number) };
});

vi.mock(import('../../src/term/grading/syntax-hash.ts'), async (original) => {
  const real = await original();
  const known = new Map<string, string>();
  const hashSyntax: typeof real.hashSyntax = (file) => {
    const hash = known.get(file.path + file.text) ?? real.hashSyntax(file);
    known.set(file.path + file.text, hash);
    return hash;
  };
  return { ...real, hashSyntax };
});
vi.mock(import('../../src/term/pages/site.ts'), async (original) => {
  const real = await original();
  const siteOf: typeof real.siteOf = (...args) =>
    new Map([...real.siteOf(...args)].filter(([path]) => path === 'index.html'));
  return { ...real, siteOf };
});

afterAll(() => {
  vi.useRealTimers();
});

const { TERM_COUNT, TERM_SEED } = process.env;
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
      await deadlineWithRemedies(LABS);
      if (play(world, staff, { ...required(earlyPushes[0]), kind: 'lift limit' }))
        await deadlineWithRemedies(LABS);
      checkTerminal();
      reach('term');
    } finally {
      rmSync(staff.folder, { recursive: true });
    }
  });
  await fc.assert(property, {
    numRuns: numRuns + RARE_TERMS.length,
    examples: RARE_TERMS,
    seed: Number(TERM_SEED ?? 1),
  });
  if (TERM_COUNT !== undefined) console.log(reached);
  expect([...Object.keys(FREQUENCIES), ...SITUATIONS].filter((name) => !reached[name])).toEqual([]);
});
