/** The longer search of a batch, with a judge that reads its outcomes from the submission's text. */

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { readLab, skeletonFolder } from '../../src/course/catalogue.ts';
import { forStudent } from '../../src/judging/result/audience.ts';
import { groupFailures } from '../../src/term/grade-report/failures.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { batch } from '../../src/term/grading/batch.ts';
import { merge } from '../../src/term/grading/merge.ts';
import { rowsToGrade } from '../../src/term/grading/outdated.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { oslo } from '../gradebook/records.ts';
import { course, findingsIn, roster, rows, termIn } from '../remedies/cases.ts';
import { scratchFolder } from '../scratch-folder.ts';

const searches = vi.hoisted(() => []);
vi.mock('../../src/jail/open.ts', () => ({ withSandbox: (kind, use) => use({ kind }) }));
vi.mock('../../src/jail/permissions.ts', () => ({ checkPermissions() {} }));
vi.mock('../../src/term/grading/judge-in-sandbox.ts', async (original) => ({
  ...(await original()),
  async judgeInSandbox(_sandbox, _lab, files, { checks, seeds, searchFactor }) {
    const [, name] = /\/\/ is (\S+)/.exec(files.map(({ text }) => text).join());
    if (searchFactor !== undefined) searches.push(`${name} ${searchFactor} ${seeds.length}`);
    if (searchFactor !== undefined && name === 'slow')
      return { outcomes: [], declared: undefined, starts: 1, cut: 'stopped', isExhausted: true };
    const guarantee = { id: 'agreement', kind: 'safety', text: 'two values' };
    const failure = { kind: 'property', message: 'wrong', counterexample: ['the run'], seed: seeds[0] };
    const outcomes = checks.map(({ id }, index) => ({
      ...{ id, verdict: 'pass', runs: 1, steps: 10, ms: 0, output: '' },
      ...(name === 'failing' && { verdict: 'fail', failure }),
      ...(name === 'unsafe' &&
        searchFactor &&
        index === 0 && { verdict: 'fail', failure: { ...failure, guarantee } }),
    }));
    return { outcomes, declared: checks.map(({ id }) => id), starts: 1 };
  },
}));

beforeEach(() => {
  searches.length = 0;
  vi.spyOn(console, 'log').mockImplementation(() => {});
});

/** Each upload is `owner name`, and they come an hour apart. */
function termWith(uploads, settings = {}) {
  const folder = folderWith({
    ...course(settings),
    ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
    ...rows(
      ...uploads.map(
        (upload, i) => `4,${upload.split(' ')[0]},work/${i},,${oslo(`2020-02-01T1${i}:00`)},staff,${i}`,
      ),
    ),
    'seeds.json': '{ "lab4": [7] }',
  });
  for (const [i, upload] of uploads.entries()) {
    const work = join(folder, 'work', `${i}`);
    cpSync(skeletonFolder(readLab(4)), work, { recursive: true });
    writeInto(work, {
      'learner.ts': `// is ${upload.split(' ')[1]}\nexport const name = '${upload.split(' ')[1]}';\n`,
    });
  }
  return folder;
}

const grade = (folder, more = {}) =>
  batch(readPolicy(folder).course, {
    private: folder,
    labs: '4',
    sandbox: 'bubblewrap',
    pseudonyms: false,
    ...more,
  });
const resultsOf = (folder, owner) =>
  termIn(folder).book.work.find((one) => one.lab === 'lab4' && one.owner === owner).graded;

it('searches only the submission that counts, only if it would pass, and only once', async () => {
  const folder = termWith(['ada first', 'ada last', 'bob passing', 'bob failing']);
  expect(await grade(folder)).toBe(0);
  await grade(folder);
  expect(searches).toEqual(['last 10 2']);
  expect(findingsIn(folder, 'not-searched')).toEqual([]);
});

it('holds a score for review with the run, and changes no points', async () => {
  const folder = termWith(['ada unsafe']);
  await grade(folder);
  const [{ result, load }] = resultsOf(folder, 'ada');
  expect([result.points, result.limit]).toEqual([100, undefined]);
  const [{ text, check }] = termIn(folder).students[0].labs.find(({ graded }) => graded).findings;
  expect(text).toContain('only the longer search finds a safety violation');
  const [group] = groupFailures(load());
  expect(check).toBe(group.anchor);
  expect(group.checks[0].failure.counterexample).toEqual(['the run']);
  expect(JSON.stringify(forStudent(load()))).not.toMatch(/two values|searchFactor/);
});

it('searches the same files once for all their owners', async () => {
  const folder = termWith(['ada unsafe', 'bob unsafe']);
  await grade(folder);
  expect(searches).toHaveLength(1);
  expect(findingsIn(folder, 'hidden-violation')).toHaveLength(2);
});

it('holds a student back when the course asks for a longer search, until it is made', async () => {
  const folder = termWith(['ada good'], { searchFactor: 1 });
  await grade(folder);
  expect([searches, findingsIn(folder, 'not-searched')]).toEqual([[], []]);
  writeInto(folder, course({ searchFactor: 3 }));
  expect(findingsIn(folder, 'not-searched')).toHaveLength(1);
  await grade(folder, { counted: true });
  expect([searches, findingsIn(folder, 'not-searched')]).toEqual([['good 3 2'], []]);
});

it('leaves a search that was stopped open, and keeps the points', async () => {
  const folder = termWith(['ada slow']);
  expect(await grade(folder)).toBe(1);
  expect(resultsOf(folder, 'ada')[0].result.points).toBe(100);
  expect(findingsIn(folder, 'not-searched')).toHaveLength(1);
});

it('gives the same results in shards', async () => {
  const folder = termWith(['ada first', 'ada unsafe', 'bob early', 'bob good']);
  const outs = [scratchFolder(), scratchFolder()];
  for (const [i, out] of outs.entries()) await grade(folder, { shard: `${i + 1}/2`, out });
  expect(searches).toEqual(['unsafe 10 2', 'good 10 2']);
  merge(outs, { private: folder });
  expect(findingsIn(folder, 'not-searched')).toEqual([]);
  expect(findingsIn(folder, 'hidden-violation')).toHaveLength(1);
  expect(readFileSync(join(folder, resultsOf(folder, 'ada')[0].path), 'utf8')).not.toContain('the run');
});

it('grades in shards what deadline would, which keeps and searches results of another Node', async () => {
  const folder = termWith(['ada first', 'ada second', 'ada last'], { searchFactor: 1 });
  const needed = () => rowsToGrade(termIn(folder).book, ['lab4'], 'bubblewrap');
  const out = scratchFolder();
  expect(needed().size).toBe(1);
  const node = vi.spyOn(process, 'version', 'get').mockReturnValue('v99.0.0');
  await grade(folder, { shard: '1/1', out });
  node.mockRestore();
  merge([out], { private: folder });
  expect(needed().size).toBe(0);
  writeInto(folder, course({ searchFactor: 3 }));
  await grade(folder, { only: needed() });
  expect(resultsOf(folder, 'ada').map(({ result }) => result.tool.node)).toEqual(['v99.0.0']);
  expect(searches).toEqual(['last 3 2']);

  writeInto(folder, { 'seeds.json': '{ "lab4": [8] }' });
  await grade(folder);
  expect(console.log).toHaveBeenCalledWith('Grading 1 submission again, because the seeds changed.');
});

it('grades all rows of a shard despite an invalid table, and prints no name or random pseudonym', async () => {
  const folder = termWith(['ada first', 'ada last']);
  writeInto(folder, { 'groups.csv': 'lab,group,login\n4,north,ada\n4,south,ada\n' });
  vi.mocked(console.log).mockClear();
  expect(await grade(folder, { shard: '1/1', out: scratchFolder(), pseudonyms: true })).toBe(0);
  const printed = vi.mocked(console.log).mock.calls.join('\n');
  expect(printed).toMatch(/has errors.*no key for pseudonyms.*2 submissions/s);
  expect(printed).not.toMatch(/\bada\b|\bs-[0-9a-f]{8}/);
});
