import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { git } from '../src/git.ts';
import { Progress } from './progress.ts';
import { scratchFolder } from './scratch-folder.ts';

let root = '';
let log = vi.fn();

const file = (name, state, ...tests) => ({
  moduleId: join(root, name),
  state: () => state,
  children: { allTests: () => tests.map((one) => ({ result: () => ({ state: one }) })) },
});

function run(isContinued, ...files) {
  const progress = new Progress(root, isContinued);
  progress.onTestRunStart(files);
  for (const one of files) progress.onTestModuleEnd(one);
  return progress;
}

beforeEach(() => {
  root = scratchFolder();
  git(root, ['init', '-q']);
  writeFileSync(join(root, '.gitignore'), '.lab\n');
  log = vi.spyOn(console, 'log').mockReturnValue();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  log.mockRestore();
});

it('continues after the files that passed whole', () => {
  run(
    false,
    file('a', 'passed', 'passed'),
    file('b', 'failed', 'passed'),
    file('c', 'passed', 'passed', 'skipped'),
  );
  expect(run(true, file('b', 'passed', 'passed')).passed).toEqual(['a']);
  expect(run(true).passed).toEqual(['a', 'b']);
  expect(run(false).passed).toEqual([]);
});

it('starts over after a change, and says so', () => {
  run(false, file('a', 'passed', 'passed'));
  writeFileSync(join(root, 'new.ts'), '');
  expect(run(true).passed).toEqual([]);
  expect(log).toHaveBeenCalledWith(expect.stringContaining('starting over'));
});

it('names the running files once a minute', () => {
  run(false, file('a', 'passed')).onTestModuleStart(file('b'));
  vi.advanceTimersByTime(60_000);
  expect(log).toHaveBeenCalledWith(expect.stringMatching(/1 of 1 files .* running b$/));
});
