import { isSameRepository, type RepositoryAccess } from '../../term/gradebook/tables/collected.ts';
import { groupBy } from '../../term/lookup.ts';

type Named = Pick<RepositoryAccess, 'name' | 'id'>;

/** Returns a function that finds the rows about a repository, as `isSameRepository` decides, in their order. */
export function byRepository<T>(
  rows: readonly T[],
  repositoryOf: (row: T) => Named | undefined,
): (repository: Named) => T[] {
  const entries = rows.flatMap((row, index) => {
    const own = repositoryOf(row);
    return own === undefined ? [] : { row, index, own };
  });
  const byId = groupBy(entries, ({ own }) => String(own.id));
  const byName = groupBy(entries, ({ own }) => own.name.toLowerCase());
  return (repository) => {
    const withId = repository.id === undefined ? [] : (byId.get(String(repository.id)) ?? []);
    return [...new Set([...withId, ...(byName.get(repository.name.toLowerCase()) ?? [])])]
      .filter(({ own }) => isSameRepository(own, repository))
      .sort((a, b) => a.index - b.index)
      .map(({ row }) => row);
  };
}
