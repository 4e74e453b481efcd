import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { bundled, judgeMany } from '../../../../src/authoring/audit/runs/judge-many.ts';
import { OutcomeStore } from '../../../../src/authoring/audit/runs/outcome-store.ts';
import { builtPart } from '../../../../src/course/built-labs.ts';
import { writeFile } from '../../../../src/files/write.ts';
import { createJob } from '../../../../src/judging/judge/job.ts';
import { scratchFolder } from '../../../scratch-folder.ts';

const declare = (id, max) =>
  `check('${id}', { title: 'A number', points: 1 }, ({ get }) => { expect(get()).toBeLessThan(${max}); });`;
const FILES = {
  'README.md': '# Numbers',
  'lab.ts': `import { defineLab } from 'harness/author';
    export default defineLab({
      id: 'lab7', title: 'Numbers', folder: 'lab7-numbers', files: ['*.ts'], exports: { get: 'a.ts' }, seed: 1,
      example: { title: 'One', text: 'It is 1.' }, parts: [{ id: 'all', title: 'All' }],
    });`,
  'checks/rule.ts': 'export const max = () => 2;',
  'checks/a.check.ts': `import { checksOf, expect } from 'harness/author';
    import { max } from './rule.ts';
    const check = checksOf('all');
    ${declare('first', 'max()')}
    ${declare('second', 3)}`,
};
let root: string;
const pathOf = (name) => join(root, 'labs/lab7-numbers', name);
const edit = (name, find, replace) =>
  writeFile(pathOf(name), readFileSync(pathOf(name), 'utf8').replace(find, replace));
const readLab = () => JSON.parse(builtPart('lab7-numbers', 'lab'));

beforeEach(() => {
  root = scratchFolder();
  vi.stubEnv('DS_LABS_COURSE', root);
  for (const [name, text] of Object.entries(FILES)) writeFile(pathOf(name), text);
});

/** Returns the verdicts, and how many of them came from the store. */
async function judge({ answer = 1, job = {}, engine = undefined, stopAt = undefined, lab = readLab() } = {}) {
  const store = new OutcomeStore(lab, engine);
  const bundles = await bundled(lab, 'a', [{ path: 'a.ts', text: `export const get = () => ${answer};` }]);
  const [{ outcomes }] = await judgeMany(lab, [{ bundles, checks: lab.expected, stopAt }], job, 1, store);
  return [[...outcomes.values()].map(({ verdict }) => verdict).join(), store.reusedCount];
}

it('never answers for another submission, seed, rule or engine', async () => {
  expect(await judge()).toEqual(['pass,pass', 0]);
  expect(await judge()).toEqual(['pass,pass', 2]);
  expect(await judge({ answer: 2 })).toEqual(['fail,pass', 0]);
  expect(await judge({ job: { seeds: [2] } })).toEqual(['pass,pass', 0]);

  const before = readLab();
  edit('checks/rule.ts', '2', '1');
  // An audit that began before the edit must not store its outcomes as those of the new rule.
  expect(await judge({ lab: before })).toEqual(['pass,pass', 0]);
  expect(await judge()).toEqual(['fail,pass', 0]);

  const engine = join(root, 'judge.cjs');
  writeFile(engine, 'another engine');
  expect(await judge({ engine: [engine] })).toEqual(['fail,pass', 0]);
  expect(readdirSync(join(root, '.lab/built/outcomes/lab7-numbers'))).toHaveLength(1);
});

it('runs only a new or edited check, and stops where a first audit would', async () => {
  await judge();
  edit(
    'checks/a.check.ts',
    "check('second'",
    `const zero = () => 0; ${declare('new', 'zero()')} check('second'`,
  );
  const stopAt = () => 'failure';
  expect(await judge({ stopAt })).toEqual(['pass,fail', 1]);
  expect(await judge({ stopAt })).toEqual(['pass,fail', 2]);
  expect(await judge()).toEqual(['pass,fail,pass', 3]);
  edit('checks/a.check.ts', 'toBeLessThan(3)', 'toBeLessThan(1)');
  expect(await judge()).toEqual(['pass,fail,fail', 2]);
});

it('keeps nothing that the machine may have caused', () => {
  const lab = readLab();
  const store = new OutcomeStore(lab);
  const kept = (mode, outcome) => {
    const job = createJob(lab, mode, '', {});
    store.add(job, [{ id: 'first', ...outcome }]);
    return store.read(job).size;
  };
  expect(kept('processes', { verdict: 'pass' })).toBe(0);
  expect(kept('simulated', { verdict: 'inconclusive', cause: 'busy' })).toBe(0);
  expect(kept('simulated', { verdict: 'fail', failure: { cause: 'memory' } })).toBe(0);
  expect(kept('simulated', { verdict: 'pass' })).toBe(1);
});
