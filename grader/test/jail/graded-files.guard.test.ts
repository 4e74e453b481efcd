// @module-tag jail
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../src/jail/sandbox.ts';
import { readGradedFiles } from '../../src/submissions/graded-files.ts';
import { readFolder } from '../../src/submissions/read-folder.ts';
import { readRepository } from '../../src/submissions/read-repository.ts';
import { runInSandbox } from '../../src/term/exam/runs.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { reference, repository, submission } from '../term/exam/term.ts';

const lab = readLab(4);
const folder = scratchFolder();
let sandbox: Sandbox;
beforeAll(() => {
  sandbox = openJail();
});
afterAll(() => sandbox.remove());

/** The reference solution in this folder, with some files replaced. */
const solutionIn = (path: string, changes: Record<string, string> = {}) =>
  Object.fromEntries(submission(changes).map((file) => [`${path}/${file.path}`, file.text]));

/** Creates a repository with the starter code in `lab4-paxos/` and a commit of these files. */
function commit(files: Record<string, string>) {
  const path = mkdtempSync(join(folder, 'repository-'));
  chmodSync(path, 0o755);
  const author = { author: 'Ada Lovelace', email: 'ada@example.org', at: '2020-03-10T10:00:00Z' };
  return { path, id: repository(path, [{ ...author, files }]) };
}

describe('oral exams and similarity reports read the graded files', () => {
  const editedMessages = reference('messages.ts').replace('NO_ROUND: Round = -1', 'NO_ROUND: Round = -7');

  it.each([
    ['of a solution next to the starter code', solutionIn('skeletons/lab4-paxos')],
    ['of a solution in place of the starter code', solutionIn('lab4-paxos')],
    ['next to a folder with notes', { ...solutionIn('lab4-paxos'), 'skeletons/lab4-paxos/notes.md': 'x' }],
    ['and replace an edited given file', solutionIn('lab4-paxos', { 'messages.ts': editedMessages })],
  ])('%s', async (_, files) => {
    const { path, id } = commit(files);
    const graded = (await readRepository(sandbox, path, id, [lab])).labs.get('lab4');
    if (graded === undefined || graded instanceof Error) throw new Error(graded?.message);
    const work = await readGradedFiles(sandbox, path, id, lab);
    expect(work).toMatchObject({ prefix: graded.prefix, judged: graded.files });
    expect(work.judged).toContainEqual({ path: 'messages.ts', text: reference('messages.ts') });
    expect(work.files).toEqual(submission().filter((file) => file.path !== 'messages.ts'));

    // The same without a repository.
    const plain = `${path}-plain`;
    execFileSync('git', ['clone', '-q', path, plain]);
    rmSync(join(plain, '.git'), { recursive: true });
    expect(readFolder(plain, [lab]).labs.get('lab4')).toMatchObject({ files: graded.files });
    expect((await readGradedFiles(sandbox, plain, id, lab)).judged).toEqual(graded.files);
  });
});

it('two different solutions in one repository are rejected', async () => {
  const { path, id } = commit({
    ...solutionIn('lab4-paxos'),
    'skeletons/lab4-paxos/acceptor.ts': 'export {};\n',
  });
  await expect(readGradedFiles(sandbox, path, id, lab)).rejects.toThrow(/different work in/);
});

it('an invalid edit of a given file does not prevent runs', async () => {
  const { path, id } = commit(solutionIn('lab4-paxos', { 'messages.ts': 'import "node:fs";\n' }));
  const { judged } = await readGradedFiles(sandbox, path, id, lab);
  const { problem, runs } = await runInSandbox(sandbox, lab, judged, [{ id: 'pn-undisturbed', failing: {} }]);
  expect(problem).toBeUndefined();
  expect(runs).toMatchObject([{ verdict: 'pass' }]);
});
