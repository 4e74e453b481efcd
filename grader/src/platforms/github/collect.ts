/**
 * Collecting goes lab by lab, in three steps: find each owner's repository (`locate.ts`), read it (`read-owner.ts`), and store what
 * was found (`store-found.ts`). A repository that hasn't changed isn't fetched again. The gradebook decides what the findings mean.
 */

import type { Lab } from '../../course/catalogue.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { type Book, openBook, readSeen, storeCollected } from '../../term/gradebook/gradebook.ts';
import { findAccounts } from './accounts.ts';
import type { Repositories } from './client.ts';
import { followRenames, type Located, locate } from './locate.ts';
import { type Access, type Organization, rememberOrganization } from './organization.ts';
import { collectOne } from './pushes.ts';
import { type Found, readOwner } from './read-owner.ts';
import { storeFound, storeLines } from './store-found.ts';
import { findUnchanged } from './unchanged.ts';

/** Returns whether it printed something that needs review. */
export async function collectLabs(
  access: Access,
  organization: Organization,
  repositories: Repositories,
  folder: string,
  course: DatedCourse,
  labs: readonly Lab[],
  { isQuiet = false }: { readonly isQuiet?: boolean } = {},
): Promise<boolean> {
  const at = repositories.listedAt ?? new Date().toISOString();
  const before = openBook(folder, course, { withChoices: false });
  const seen = readSeen(folder).filter(({ what }) => what === 'github');
  rememberOrganization(folder, organization, repositories.values());
  const isNew = storeCollected(folder, {
    accounts: await findAccounts(access.github, before),
    searches: followRenames(before.collected.searches, repositories),
  });
  const book = isNew ? openBook(folder, course, { withChoices: false }) : before;
  let needsReview = false;
  for (const lab of labs) {
    const { id } = lab.manifest;
    const inspection = { ...access, org: organization.organization, lab, book };
    const owners = await locate(access.github, organization, repositories, book, id);
    const known = seen.filter((one) => one.lab === id);
    const unchanged = await findUnchanged(inspection, owners, known);
    const all = new Map<Located, Found>();
    for (const located of owners)
      all.set(located, await readOwner(inspection, organization, located, unchanged.has(located)));
    storeFound(inspection, { all, unchanged, at, isFirst: known.every(({ owner }) => owner !== undefined) });
    needsReview ||= [...all.values()].some((one) => one.needsReview);
    if (!isQuiet) console.log(`${id}: ${formatCounts(all)}`);
  }
  return needsReview;
}

function formatCounts(all: ReadonlyMap<Located, Found>): string {
  const submissions = formatCount([...all.values()].flatMap(({ lines }) => lines).length, 'submission');
  const students = [...all.keys()].flatMap(({ members }) => members);
  const withWork = [...all].flatMap(([{ members }, { lines }]) => (lines.length > 0 ? members : []));
  return `${submissions} from ${withWork.length} of ${formatCount(students.length, 'student')}`;
}

/** Adds the submissions of one student or group. The lab doesn't count as collected, so nobody else seems to lack work. */
export async function collectSubmissions(
  access: Access,
  organization: Organization,
  book: Book,
  lab: Lab,
  owner: string,
): Promise<void> {
  const { github } = access;
  const org = organization.organization;
  const all = await locate(github, organization, await github.repositories(org), book, lab.manifest.id);
  const located = all.find((one) => one.owner === owner);
  if (located?.repository === undefined) return;
  const { lines, notes } = await collectOne({ ...access, org, lab, book }, located, located.repository);
  for (const note of notes) console.log(plainText(note));
  storeLines(book, lines);
}
