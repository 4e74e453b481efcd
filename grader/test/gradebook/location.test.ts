import { dirname, join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { describe, expect, it, vi } from 'vitest';
import { privateFolderAt, privateFolderPath } from '../../src/term/gradebook/folder/location.ts';
import { UsageError } from '../../src/usage-error.ts';
import { folderWith } from './folders.ts';

describe('the private folder', () => {
  it('is given by --private, then by $LABS_PRIVATE', () => {
    const [option, variable] = [folderWith({}), folderWith({})];
    vi.stubEnv('LABS_PRIVATE', variable);
    expect(privateFolderAt(option)).toBe(option);
    expect(privateFolderAt(undefined)).toBe(variable);
  });

  it.each([undefined, ''])('is next to the checkout if $LABS_PRIVATE is %j', (variable) => {
    vi.stubEnv('LABS_PRIVATE', variable);
    expect(privateFolderPath(undefined)).toBe(
      join(dirname(courseRoot()), 'distributed-systems-labs-private'),
    );
  });

  it('must exist and be outside the repository', () => {
    const folder = folderWith({ 'roster.csv': 'x' });
    for (const find of [privateFolderAt, privateFolderPath]) {
      expect(() => find(import.meta.dirname)).toThrow(/inside the repository/);
      expect(() => find(join(folder, 'missing'))).toThrow(UsageError);
      expect(() => find(join(folder, 'roster.csv'))).toThrow(UsageError);
    }
  });
});
