import { isSameRepository, type RepositoryAccess } from '../../term/gradebook/gradebook.ts';
import { indexOf } from '../../term/lookup.ts';

type Named = Pick<RepositoryAccess, 'name' | 'id'>;

/** Returns a function that finds the rows about a repository, as `isSameRepository` decides, in their order. */
export function byRepository<T>(
  rows: readonly T[],
  repositoryOf: (row: T) => Named | undefined,
): (repository: Named) => T[] {
  const entries = rows.flatMap((row) => {
    const own = repositoryOf(row);
    return own === undefined ? [] : { row, own };
  });
  const find = indexOf(entries, ({ own }) => keysOf(own));
  return (repository) =>
    find(keysOf(repository))
      .filter(({ own }) => isSameRepository(own, repository))
      .map(({ row }) => row);
}

function keysOf({ name, id }: Named): string[] {
  return id === undefined ? [name.toLowerCase()] : [name.toLowerCase(), String(id)];
}
