import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { learnCommand } from '../../src/cli/staff/authoring/learn.ts';
import { scratchFolder } from '../scratch-folder.ts';

// Words of the learner's README stand for a secret.
vi.mock('../../src/authoring/handout/secrets.ts', () => ({
  readSecrets: () => ({
    sequences: new Map(),
    files: new Map(),
    phrases: new Map([['publish your solutions', 'a hint of a hidden check']]),
  }),
}));

it('writes nothing if the files contain a secret', () => {
  const home = scratchFolder();
  expect(() => learnCommand(join(home, 'my-labs'))).toThrow('README.md: a hint of a hidden check');
  expect(readdirSync(home)).toEqual([]);
});
