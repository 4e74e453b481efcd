import { basename } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { counted, plainText } from '../../plain-text.ts';
import { type Book, openBook, readBook } from '../../term/gradebook/book/book.ts';
import { changeFolder } from '../../term/gradebook/tables/change.ts';
import { type Observation, type Search, storeCollected } from '../../term/gradebook/tables/collected.ts';
import { type RegradeRequest, writeRegradeRequests } from '../../term/gradebook/tables/regrades.ts';
import { recordSeen } from '../../term/gradebook/tables/seen.ts';
import { addLines, type SubmissionLine } from '../../term/grading/submissions-file.ts';
import { findAccounts } from './accounts.ts';
import { Refused, unless } from './api.ts';
import type { Repositories, User } from './client.ts';
import { followRenames, type Located, locate } from './locate.ts';
import { type Access, type Organization, rememberOrganization } from './organization.ts';
import { collectOne, type Inspection } from './pushes.ts';
import { requestsIn } from './requests.ts';
import { findStrayWork } from './stray-work.ts';

/** Everything that was found for one student or group. */
interface Found {
  readonly search: Search;
  readonly lines: readonly SubmissionLine[];
  readonly requests: readonly RegradeRequest[];
  readonly needsReview: boolean;
}

/**
 * Fetches the repositories of some labs, and stores submissions, regrade requests and findings in the private folder. Returns whether
 * it printed something that needs review. The gradebook turns what it saw into anomalies.
 */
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
  const before = readBook(folder, course, { withChoices: false });
  rememberOrganization(folder, organization, repositories.values());
  storeCollected(folder, {
    accounts: await findAccounts(access.github, before),
    searches: followRenames(before.collected.searches, repositories),
  });
  const book = openBook(folder, course, { withChoices: false });
  let needsReview = false;
  for (const lab of labs) {
    const { id } = lab.manifest;
    const inspection = { ...access, org: organization.organization, lab, book };
    const all: Found[] = [];
    for (const located of await locate(access.github, organization, repositories, book, id))
      all.push(await collectOwner(inspection, organization, located));
    const lines = all.flatMap((one) => one.lines);
    changeFolder(folder, () => {
      const source = { lab: id, what: 'github' } as const;
      recordSeen(folder, [source]);
      // After a kill between these writes, no search may claim to be complete without its rows.
      addLines(
        folder,
        lines.map((line) => withStoredOwner(book, line)),
      );
      storeCollected(folder, { searches: all.map(({ search }) => search) });
      writeRegradeRequests(
        folder,
        id,
        all.flatMap(({ requests }) => requests),
      );
      recordSeen(
        folder,
        all.flatMap(({ search }) => (isComplete(search) ? { ...source, owner: search.owner, at } : [])),
      );
    });
    needsReview ||= all.some((one) => one.needsReview);
    if (isQuiet) continue;
    const submitted = all.filter((one) => one.lines.length > 0).length;
    console.log(
      `${id}: ${counted(lines.length, 'submission')} from ${submitted} of ${all.length} students or groups`,
    );
  }
  return needsReview;
}

/** A repository that can't be fetched, or that is gone, may have more work. */
function isComplete({ findings, repository }: Search): boolean {
  return !findings.some(
    ({ kind }) => kind === 'unfetchable' || (kind === 'missing-repository' && repository !== undefined),
  );
}

async function collectOwner(
  inspection: Inspection,
  organization: Organization,
  located: Located,
): Promise<Found> {
  const { github, book } = inspection;
  const { name, owner, members, repository, others } = located;
  const lab = inspection.lab.manifest.id;
  const earlier = book.searchesOf(lab, owner);
  const last = earlier.find((one) => one.repository !== undefined);
  const authors = earlier.flatMap((one) => one.authors);
  const findings: Observation[] = [];
  let requests = book.regradeRequests.filter((one) => one.lab === lab && one.owner === owner);
  if (repository === undefined) {
    const stray = await findStrayWork(inspection, owner, undefined, others);
    findings.push({ kind: 'missing-repository', name }, ...stray);
    const search = {
      names: organization.names,
      ...last,
      lab,
      owner,
      authors: [...new Set(authors)],
      findings,
    };
    return { search, lines: [], requests, needsReview: false };
  }

  const { lines, notes, lost, branches, fetchError, needsReview } = await collectOne(
    inspection,
    owner,
    repository,
  );
  for (const note of notes) console.log(plainText(note));
  findings.push(
    ...lost.map(({ commit, at }): Observation => ({ kind: 'lost-push', name: commit, pushedAt: at })),
  );
  const commits = lines.map(({ commit }) => commit);
  if (fetchError === undefined)
    findings.push(...(await findStrayWork(inspection, owner, repository, others, commits, branches)));
  else findings.push({ kind: 'unfetchable', name: repository.name });

  let isRefused = false;
  const ask = async <T>(what: string, request: Promise<T>): Promise<T | undefined> => {
    try {
      // 410 means that issues are turned off.
      return await unless([410], request);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      isRefused = true;
      console.log(plainText(`${owner}: can't read the ${what}: ${error.message}`));
      return undefined;
    }
  };
  const { org } = inspection;
  const isGroup = members.length > 1 || members[0] !== owner;
  if (isGroup || lines.length === 0) {
    for (const { invitee, expired } of (await ask('invitations', github.invitations(org, repository.name))) ??
      []) {
      for (const login of invitee === null ? [] : studentLogin(book, invitee))
        findings.push({ kind: 'invitation', name: login, isExpired: expired });
    }
  }
  if (lines.length > 0) {
    authors.push(...members.map((login) => login.toLowerCase()));
    // This finds students who changed groups before the first collection. In a repository for several labs, it would prove nothing.
    if (isGroup && organization.names.includes('{lab}')) {
      const users = await ask('collaborators', github.collaborators(org, repository.name));
      authors.push(...(users ?? []).flatMap((user) => studentLogin(book, user)));
    }
  }
  requests =
    (await ask('regrade requests', requestsIn(github, organization, repository, book, lab, owner))) ??
    requests;
  const search = {
    lab,
    owner,
    authors: [...new Set(authors)].sort(),
    names: organization.names,
    repository: { name: repository.name, id: repository.id },
    findings,
  };
  return { search, lines, requests, needsReview: needsReview || isRefused };
}

/** The lowercase login that the roster has for an account, if any. */
function studentLogin({ enrollment, collected }: Book, { id, login }: User): string[] {
  const stored = id === undefined ? undefined : collected.accounts.find((one) => one.id === id);
  const student = enrollment.byLogin.get(stored?.login ?? login);
  return student === undefined ? [] : [student.login.toLowerCase()];
}

/** A row from before a rename keeps the earlier name, which its clone has too. Otherwise, it would be added and graded again. */
function withStoredOwner(book: Book, line: SubmissionLine): SubmissionLine {
  const stored = { ...line, owner: basename(line.repository, '.git') };
  return book.withOwnerNow(stored).owner === line.owner ? stored : line;
}
