/** Who was in which group when its work was collected. */

import { readUploads } from '../tables/uploads.ts';
import type { Facts } from './facts.ts';
/** The login is today's, or in lowercase that of a student who left. */
export interface Authorship {
  readonly lab: string;
  readonly owner: string;
  readonly login: string;
}

type Known = Pick<Facts, 'folder' | 'enrollment' | 'searches' | 'withOwnerNow'>;

export function authorsOfUploads(facts: Known): Authorship[] {
  return readUploads(facts.folder).uploads.flatMap(({ lab, repository, authors, unassigned }) => {
    // `collect` copies an upload to uploads/LAB/OWNER/.
    const { owner } = facts.withOwnerNow({ lab, owner: repository.split('/')[2] ?? '' });
    return unassigned === undefined
      ? authors.map((name) => ({ lab, owner, login: loginOf(facts, name) }))
      : [];
  });
}

export function authorsOfWork(facts: Known): Authorship[] {
  const ofPushes = facts.searches.flatMap(({ lab, owner, authors }) =>
    authors.map((name) => ({ lab, owner, login: loginOf(facts, name) })),
  );
  return [...ofPushes, ...authorsOfUploads(facts)];
}

function loginOf({ enrollment }: Known, name: string): string {
  return enrollment.byLogin.get(name)?.login ?? name.toLowerCase();
}
