/** The heads of a repository's branches, in the format of `git ls-remote`. Asking for them doesn't count against GitHub's rate limit. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFile } from '../../files/write.ts';
import { gitForEach } from '../../git.ts';
import { groupBy } from '../../term/lookup.ts';
import { gitAccess } from './git-access.ts';

export interface Head {
  readonly name: string;
  readonly commit: string;
}

const FILE = 'fetched-heads';

export function parseHeads(listing: string): Head[] {
  return [...listing.matchAll(/^(\w+)\trefs\/heads\/([^\r\n]+)/gm)]
    .map(([, commit = '', name = '']) => ({ name, commit }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Keeps them in a clone, where they can be read without starting git. */
export function storeHeads(clone: string, listing: string): void {
  if (JSON.stringify(fetchedHeads(clone)) !== JSON.stringify(parseHeads(listing)))
    writeFile(join(clone, FILE), listing);
}

export function fetchedHeads(clone: string): Head[] | undefined {
  const path = join(clone, FILE);
  return existsSync(path) ? parseHeads(readFileSync(path, 'utf8')) : undefined;
}

/** By URL, without the repositories that can't be reached. */
export function remoteHeads(urls: readonly string[], token: string): Map<string, Head[]> {
  const found = new Map<string, Head[]>();
  for (const [organization, own] of groupBy(urls, (url) => url.replace(/[^/]*$/, ''))) {
    const listings = gitForEach(['ls-remote', '--heads'], own, gitAccess(organization, token));
    for (const [url, listing] of listings) found.set(url, parseHeads(listing));
  }
  return found;
}
