/** Scores go only to private repositories. Any other one needs a person at once, because it shows the work and all earlier pages. */

import type { Book } from '../../term/gradebook/gradebook.ts';
import { printNeed } from '../../term/status/staff/need.ts';
import type { Repositories, Repository } from './client.ts';

export function visibilityOf(repository: Repository): 'private' | 'internal' | 'public' {
  if (repository.visibility === 'internal') return 'internal';
  return repository.private === false ? 'public' : 'private';
}

export function reportPublic({ searches }: Book, repositories: Repositories): void {
  for (const name of new Set(searches.flatMap(({ repository }) => repository?.name ?? []))) {
    const repository = repositories.get(name);
    if (repository === undefined || visibilityOf(repository) === 'private') continue;
    // A refused page has the same key, so it causes no second mail.
    printNeed(
      `publish ${name} public`,
      `${name} is ${visibilityOf(repository)}, so others can read its code and scores. Make it private.`,
    );
  }
}
