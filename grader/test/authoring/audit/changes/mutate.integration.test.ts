import fc from 'fast-check';
import { expect, it } from 'vitest';
import { MutationAudit } from '../../../../src/authoring/audit/changes/mutate.ts';
import { luckyCatches } from '../../../../src/authoring/audit/changes/vary.ts';
import { bundled } from '../../../../src/authoring/audit/runs/judge-many.ts';

const [[drawnInPublic]] = fc.sample(fc.tuple(fc.noBias(fc.nat())), { seed: 1, numRuns: 1 });
const code = `const { fc, labTest, property, simulate } = require('harness/author');
function play(student, kind, isBroken) {
  const run = simulate({ nodes: 1, node: (student, env) => new student.Faulty(env) });
  run.start();
  run.runFor(15);
  const faults = new student.Faulty().faults();
  const has = (fault) => faults.includes(fault);
  run.expectNow({ id: kind, title: kind, kind }, () => !isBroken(has, run) || 'broken');
}
labTest('basic', (student) => play(student, 'progress', (has) => has('stuck')));
labTest('random', property([fc.noBias(fc.nat())], (student, n) =>
  play(student, 'safety', (has, run) =>
    n === ${drawnInPublic} ? has('plain') || (has('timer') && run.last(0, 'fired')) : has('rare')),
  { runs: 1 }));`;
const common = { title: '', part: 'all', points: 50, requires: [], hidden: false };
const lab = {
  manifest: {
    seed: 1,
    folder: 'lab99-faulty',
    exports: { Faulty: 'faulty.ts' },
    parts: [{ id: 'all' }],
    guarantees: [{ id: 'safety' }],
  },
  requirements: [],
  expected: [
    { ...common, id: 'basic', kind: 'example', isBasic: true },
    { ...common, id: 'random', kind: 'property' },
  ],
  checks: [{ name: 'a.check.ts', code }],
};
const filesWith = (faults) => [
  {
    path: 'faulty.ts',
    text: `export class Faulty {
  constructor(readonly env) {}
  onStart() { this.env.setTimer('t', 10); }
  onMessage() {}
  onTimer() { if (this.env.now() >= 10) this.env.emit({ type: 'fired' }); }
  faults() { const all = [${faults}]; return all; }
}`,
  },
];
const base = (await bundled(lab, 'reference', filesWith(''))).get('simulated').code;
const changeOf = (name, i) => ({
  name,
  base: 'reference',
  bundleLines: [i],
  insertions: [{ at: base.indexOf('return all'), order: i, text: `all.push('${name}');` }],
});

async function audit(changes, options) {
  const sample = { bases: { reference: base }, changes };
  const defaults = { mark: { passAbove: 60 }, seed: 1, workers: 1, onProgress() {} };
  await new MutationAudit(lab, sample, { ...defaults, ...options }).run();
  return Object.fromEntries(changes.map(({ name, verdict }) => [name, verdict]));
}

it('finds the change whose harm only other seeds show', async () => {
  const changes = ["'", 'stuck', 'plain', 'harmless', 'rare'].map(changeOf);
  expect(await audit(changes, { effort: 1 })).toEqual({
    "'": 'invalid',
    stuck: 'stuck',
    plain: 'caught',
    harmless: 'survivor',
    rare: 'escape',
  });
  expect(changes.at(-1)).toMatchObject({ points: 100, harm: { check: 'random', seed: expect.any(Number) } });
});

it('scores a change with known harm without a search', async () => {
  const changes = ['plain', 'rare'].map((name, i) => ({ ...changeOf(name, i), harm: { check: 'deleted' } }));
  expect(await audit(changes, { effort: 0 })).toEqual({ plain: 'caught', rare: 'escape' });
});

it('lists the delays and seeds with which a bug is not limited', async () => {
  const bugs = [
    { name: 'lucky', kind: 'mutant', files: filesWith("'timer'") },
    { name: 'obvious', kind: 'mutant', files: filesWith("'plain', 'rare'") },
  ];
  const misses = [];
  for await (const miss of luckyCatches(lab, bugs, 1, 1)) misses.push(miss);
  expect(misses).toEqual([
    'the mutant lucky is not limited with its delays doubled',
    'the mutant lucky is not limited with the seed 2',
  ]);
});
