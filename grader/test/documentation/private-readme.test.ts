import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readPages, root } from './pages.ts';

/** Folders end with a slash. The entries of `test/` are included, apart from code. */
function entriesOf(folder: string): string[] {
  return readdirSync(join(root, 'solutions-private', folder), { withFileTypes: true })
    .filter(({ name }) => !/^\.|^README\.md$|\.ts(\.txt)?$/.test(name))
    .map((entry) => entry.name + (entry.isDirectory() ? '/' : ''))
    .flatMap((name) =>
      name === 'test/' ? [name, ...entriesOf(folder + name).map((one) => name + one)] : name,
    );
}

it('solutions-private/README.md has a row for each kind of entry', () => {
  const [{ text }] = readPages('solutions-private/README.md');
  const kinds = entriesOf('').flatMap((name) => (/^lab\d+-.*\/$/.test(name) ? entriesOf(name) : name));
  expect(kinds).toContain('solution/');
  expect(kinds.filter((kind) => !text.includes(`\n| \`${kind}\` |`))).toEqual([]);
});
