/** Follows Raft's handout through stage 2, with a replica that has only the requirements up to each step. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { beforeAll, expect, it } from 'vitest';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../src/course/catalogue.ts';

const lab = readLab(6);
const read = (path) => readFileSync(join(courseRoot(), path), 'utf8');
const stage = read('labs/lab6-raft/README.md').split(/^## /m)[2];
const steps = stage
  .split(/^### /m)
  .slice(1)
  .map((text) => ({
    requirements: text.match(/(?<=^- \*\*)6\.\d+/gm),
    commands: text.match(/(?<=^npm run lab6 -- --check --only ).+/gm),
  }));

const checksOf = (only) =>
  lab.expected.filter((check) =>
    only === 'stage2' ? check.stage === 'replication' && !check.hidden : check.id === only,
  );

/** A student who has finished `done` steps runs the commands of `step`. */
const attemptsOf = (step, done, choices = []) =>
  (steps[step - 1]?.commands ?? []).map((only) => ({ step, done, choices, only }));

const CHOICES = ['appends a no-op', 'waits for the heartbeat', 'sends the whole log'];
const finished = [
  ...[1, 2, 3, 4].flatMap((step) => attemptsOf(step, step)),
  // The later commands are slow, and the audit runs them on other designs.
  ...CHOICES.flatMap((choice) => [1, 2].flatMap((step) => attemptsOf(step, step, [choice]))),
];
const early = [1, 2, 3, 4].flatMap((step) => attemptsOf(step, step - 1));

async function entryOf(attempt) {
  const known = steps.slice(0, attempt.done).flatMap(({ requirements }) => requirements);
  const progress = `export const KNOWN = ${JSON.stringify(known)}, CHOICES = ${JSON.stringify(attempt.choices)};`;
  const bundles = await bundled(lab, 'unfinished', [
    { path: 'replica.ts', text: read('solutions-private/lab6-raft/test/unfinished-replica.ts.txt') },
    { path: 'progress.ts', text: progress },
  ]);
  return { attempt, bundles, checks: checksOf(attempt.only), stopAt: () => 'wrong-step' };
}

let results = [];
const outcomesOf = (attempt) => [...results.find((one) => one.attempt === attempt).outcomes.values()];

beforeAll(async () => {
  const entries = await Promise.all([...finished, ...early].map(entryOf));
  results = await judgeMany(lab, entries, { skipsExplaining: true }, 1);
});

it('has four steps, and ends with the whole stage', () => {
  expect(steps).toHaveLength(4);
  for (const { commands } of steps) expect(commands).not.toBeNull();
  expect(steps[3].commands).toEqual(['stage2']);
});

it.each(finished)('$only passes after step $step, with the choices $choices', (attempt) => {
  expect(outcomesOf(attempt)).not.toEqual([]);
  expect(
    outcomesOf(attempt).filter(({ verdict, wrongSteps }) => verdict !== 'pass' || wrongSteps?.length > 0),
  ).toEqual([]);
});

it.each(early)('$only fails before step $step', (attempt) => {
  expect(outcomesOf(attempt).map(({ verdict }) => verdict)).toContain('fail');
});
