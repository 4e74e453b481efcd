import { appendFileSync, cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { begunLabs } from '../../src/cli/student/changed-labs.ts';
import { PushResults } from '../../src/cli/student/push-results.ts';
import { readLab, skeletonFolder } from '../../src/course/catalogue.ts';
import { annotations } from '../../src/feedback/formats/annotations.ts';
import { classroom50 } from '../../src/feedback/formats/classroom50.ts';
import { sha256 } from '../../src/files/hash.ts';
import { listFiles } from '../../src/files/list.ts';
import { writeTree } from '../../src/files/write.ts';
import { git } from '../handout/handout.ts';
import { failed, resultOf } from '../reports/results.ts';
import { scratchFolder } from '../scratch-folder.ts';

const lab = readLab(4);
const LAB = 'skeletons/lab4-paxos';
const SHARED = ['dist/cli.cjs', 'harness/src/student.ts', 'labs/course.json', 'package-lock.json'];
const manifest = (files) => ['handout.json', JSON.stringify({ schema: 'lab-handout/1', files })];

function assignment() {
  const root = scratchFolder();
  cpSync(skeletonFolder(lab), join(root, LAB), { recursive: true });
  const hashes = listFiles(root).map((path) => [path, sha256(readFileSync(join(root, path)))]);
  writeTree(root, [manifest(Object.fromEntries(hashes)), ...SHARED.map((path) => [path, ''])]);
  return root;
}

describe('a lab', () => {
  it.each([
    ['acceptor.ts', 1],
    ['helper.ts', 1],
    ['notes.txt', 0],
    ['scenarios.test.ts', 0],
  ])('is begun only by a graded file: %s', (name, count) => {
    const root = assignment();
    appendFileSync(join(root, LAB, name), 'edit');
    expect(begunLabs(root, [lab])).toHaveLength(count);
  });

  it('is not begun by an update of the starter code, or by deleting it', async () => {
    const root = assignment();
    await git(root, 'init', '-q');
    await git(root, 'add', 'handout.json');
    await git(root, 'commit', '-qm', 'Add labs');
    writeTree(root, [manifest({ [`${LAB}/acceptor.ts`]: sha256('newer') })]);
    expect(begunLabs(root, [lab])).toHaveLength(0);
    rmSync(join(root, LAB), { recursive: true });
    expect(begunLabs(root, [lab])).toHaveLength(0);
  });
});

describe('the result of the last push', () => {
  const result = resultOf([failed(0, 3)]);
  function afterEditing(path, saved = result, next = lab) {
    const root = assignment();
    const before = new PushResults(root, root);
    before.write(lab, before.keyOf(lab), saved);
    appendFileSync(join(root, path), 'edit');
    const after = new PushResults(root, root);
    return after.read(next, after.keyOf(next));
  }

  it('stands after an edit of the README, unless it is provisional or the checks changed', () => {
    expect(afterEditing('README.md')).toEqual(result);
    expect(afterEditing('README.md', { ...result, provisional: true })).toBeUndefined();
    expect(afterEditing('README.md', result, { ...lab, hash: 'other' })).toBeUndefined();
  });

  it('brings its saved runs and pages to a new runner, without those of earlier results', () => {
    const [first, second] = [assignment(), assignment()];
    const names = ['lab4-a.html', 'lab4-a.json', 'lab4-b.json', 'lab4-fixed.json', 'lab3-a.json'];
    writeTree(
      join(first, '.lab'),
      names.map((name) => [name, name]),
    );
    const kept = new PushResults(first, first);
    kept.write(lab, 'earlier', result);
    rmSync(join(first, '.lab/lab4-fixed.json'));
    kept.write(lab, 'last', result);
    cpSync(join(first, '.lab/pushes'), join(second, '.lab/pushes'), { recursive: true });
    new PushResults(second, second).restoreFailures(lab);
    expect(listFiles(join(second, '.lab')).filter((path) => !path.includes('/'))).toEqual(names.slice(0, 3));
  });

  it.each([...SHARED, `${LAB}/acceptor.ts`, '.lab/pushes/lab4.json'])(
    'is dropped after an edit of %s',
    (path) => {
      expect(afterEditing(path)).toBeUndefined();
    },
  );
});

it('annotates the line that the report ranks first', () => {
  const lines = [1, 0].map((rank) => ({ path: 'b.ts', line: 20 - rank, code: '', values: [], rank }));
  const failure = { ...failed(0, 3).failure, chain: [{ text: 'It ran:', lines }] };
  expect(annotations([resultOf([failed(0, 3, { failure })])], () => 'lab')[0]).toContain(
    'file=lab/b.ts,line=20,',
  );
});

it('gives Classroom 50 no percentage above the limit, and no pass without its points', () => {
  const checks = [failed(0, 5), failed(1, 70, { verdict: 'pass', earned: 70, failure: undefined })];
  const result = resultOf(checks, {
    points: 60,
    hiddenNotRun: 25,
    limit: { points: 60, check: 'check-0', text: 'harm' },
  });
  const shown = JSON.parse(classroom50(result, {}, { submittedAt: '', gradedAt: '' }));
  expect([shown.score, shown['max-score'], shown.tests.some(({ passed }) => passed)]).toEqual([
    60,
    100,
    false,
  ]);
});
