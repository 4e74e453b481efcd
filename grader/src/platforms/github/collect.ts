import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { courseRoot } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { counted, plainText } from '../../plain-text.ts';
import { keepStarterCode } from '../../submissions/starter-history.ts';
import { type Book, openBook } from '../../term/gradebook/book/book.ts';
import { changeFolder } from '../../term/gradebook/tables/change.ts';
import { type Observation, type Search, storeCollected } from '../../term/gradebook/tables/collected.ts';
import { pushHistory } from '../../term/gradebook/tables/push-history.ts';
import {
  type RegradeRequest,
  readRegradeRequests,
  writeRegradeRequests,
} from '../../term/gradebook/tables/regrades.ts';
import { readSeen, recordSeen } from '../../term/gradebook/tables/seen.ts';
import { addLines, type SubmissionLine } from '../../term/grading/submissions-file.ts';
import { once } from '../../term/lookup.ts';
import { printNeed } from '../../term/status/staff/need.ts';
import { findAccounts, studentLogin } from './accounts.ts';
import { Refused, unless } from './api.ts';
import type { Repositories, Repository } from './client.ts';
import { followRenames, type Located, locate } from './locate.ts';
import { type Access, type Organization, rememberOrganization } from './organization.ts';
import { collectOne, type Inspection, type Snapshot } from './pushes.ts';
import { requestsIn } from './requests.ts';
import { findStrayWork } from './stray-work.ts';
import { findMembers } from './tenure.ts';
import { findUnchanged, stampOf } from './unchanged.ts';

/** Everything that was found for one student or group. */
interface Found {
  readonly search: Search;
  readonly lines: readonly SubmissionLine[];
  readonly requests: readonly RegradeRequest[];
  readonly needsReview: boolean;
  readonly snapshot?: Snapshot | undefined;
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
  const before = openBook(folder, course, { withChoices: false });
  const seen = readSeen(folder).filter(({ what }) => what === 'github');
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
    const owners = await locate(access.github, organization, repositories, book, id);
    const known = seen.filter((one) => one.lab === id);
    const unchanged = await findUnchanged(inspection, owners, known);
    const all: (Found & { readonly located: Located })[] = [];
    for (const located of owners)
      all.push({
        located,
        ...(await collectOwner(inspection, organization, located, unchanged.has(located)).catch(
          (error: unknown) => refusedOwner(inspection, organization, located, error),
        )),
      });
    const lines = all.flatMap((one) => one.lines);
    changeFolder(folder, () => {
      const source = { lab: id, what: 'github' } as const;
      if (known.every(({ owner }) => owner !== undefined)) recordSeen(folder, [source]);
      keepStarterCode(courseRoot(), lab, folder);
      // After a kill between these writes, no search may claim to be complete without its rows.
      const changed = all.filter(({ located }) => !unchanged.has(located));
      if (changed.length > 0)
        addLines(
          folder,
          changed.flatMap((one) => one.lines).map((line) => withStoredOwner(book, line)),
        );
      const searches = all
        .map(({ search }) => search)
        .filter((one) => !isDeepStrictEqual(one, book.searchesOf(id, one.owner)[0]));
      if (changed.length + searches.length > 0)
        storeCollected(folder, { searches: all.map(({ search }) => search) });
      const requests = all.flatMap((one) => one.requests);
      if (
        !isSameRequests(
          requests,
          readRegradeRequests(folder).filter((one) => one.lab === id),
        )
      )
        writeRegradeRequests(folder, id, requests);
      const after = once(() => ({ ...inspection, book: openBook(folder, course, { withChoices: false }) }));
      recordSeen(
        folder,
        all
          .filter(({ search }) => isComplete(search))
          .map(({ located, snapshot }) => {
            const hash = snapshot ? stampOf(after(), located, snapshot) : unchanged.get(located);
            return { ...source, owner: located.owner, at, hash };
          }),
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
  addLines(
    book.folder,
    lines.map((line) => withStoredOwner(book, line)),
  );
}

function isSameRequests(a: readonly RegradeRequest[], b: readonly RegradeRequest[]): boolean {
  const asOnGitHub = ({ otherRequestAt: _, ...request }: RegradeRequest): RegradeRequest => request;
  return isDeepStrictEqual(a.map(asOnGitHub), b.map(asOnGitHub));
}

/** A repository that can't be fetched, or that is gone, may have more work. */
function isComplete({ findings, repository }: Search): boolean {
  return !findings.some(
    ({ kind }) => kind === 'unfetchable' || (kind === 'missing-repository' && repository !== undefined),
  );
}

/** A repository that GitHub refuses holds back only its owners. What was known about it stays. */
function refusedOwner(
  { book, lab }: Inspection,
  { names }: Organization,
  located: Located,
  error: unknown,
): Found {
  if (!(error instanceof Refused)) throw error;
  const { id } = lab.manifest;
  const { owner, repository } = located;
  const { name } = repository ?? located;
  printNeed(`read ${name}`, `${owner}: can't be fetched: ${error.message}`);
  const search: Search = {
    authors: [],
    ...book.searchesOf(id, owner)[0],
    ...(repository && { repository: { name, id: repository.id } }),
    lab: id,
    owner,
    names,
    isPending: undefined,
    findings: [{ kind: 'unfetchable', name }],
  };
  const requests = book.regradeRequests.filter((one) => one.lab === id && one.owner === owner);
  return { search, lines: [], requests, needsReview: true };
}

async function collectOwner(
  inspection: Inspection,
  organization: Organization,
  located: Located,
  isUnchanged: boolean,
): Promise<Found> {
  const { github, book } = inspection;
  const { name, owner, members, repository, isTaken, others } = located;
  const lab = inspection.lab.manifest.id;
  const earlier = book.searchesOf(lab, owner);
  const assigned = book.assignedRepository(lab, owner);
  const last = earlier.find((one) => one.repository !== undefined);
  const authors = earlier.flatMap((one) => one.authors);
  const findings: Observation[] = [];
  let requests = book.regradeRequests.filter((one) => one.lab === lab && one.owner === owner);
  if (repository === undefined) {
    const stray = await findStrayWork(inspection, owner, undefined, others);
    findings.push({ kind: 'missing-repository', name, ...(isTaken && { isTaken }) }, ...stray);
    const search = {
      names: organization.names,
      ...last,
      isPending: undefined,
      assigned,
      lab,
      owner,
      authors: [...new Set(authors)],
      findings,
    };
    return { search, lines: [], requests, needsReview: false };
  }

  const before = isUnchanged ? (last?.findings ?? []) : undefined;
  const { lines, needsReview, snapshot, observed } = before
    ? await recallWork(inspection, located, before)
    : await fetchWork(inspection, located, repository);
  findings.push(...observed);

  let isRefused = false;
  const ask = async <T>(what: string, request: Promise<T>): Promise<T | undefined> => {
    try {
      // 410 means that issues are turned off.
      return await unless([410], request);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      isRefused = true;
      printNeed(`read ${repository.name}`, `${owner}: can't read the ${what}: ${error.message}`);
      return undefined;
    }
  };
  const { org } = inspection;
  const isGroup = members.length > 1 || members[0] !== owner;
  if (before?.some(({ kind }) => kind === 'invitation') ?? (isGroup || lines.length === 0)) {
    for (const { invitee, expired } of (await ask('invitations', github.invitations(org, repository.name))) ??
      []) {
      for (const login of invitee === null ? [] : studentLogin(book, invitee))
        findings.push({ kind: 'invitation', name: login, isExpired: expired });
    }
  }
  if (lines.length > 0 && !isUnchanged) {
    authors.push(...members.map((login) => login.toLowerCase()));
    // This finds students who changed groups before the first collection. In a repository for several labs, it would prove nothing.
    if (isGroup && organization.names.includes('{lab}')) {
      const users = await ask('collaborators', github.collaborators(org, repository.name));
      const stored = new Set(book.rowsOf(lab, owner).map(({ commit }) => commit));
      const pushers = (snapshot?.pushes ?? [])
        .filter(({ commit }) => !stored.has(commit) && lines.some((line) => line.commit === commit))
        .flatMap(({ actor }) => actor ?? []);
      authors.push(...[...(users ?? []), ...pushers].flatMap((user) => studentLogin(book, user)));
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
    ...(assigned && { assigned }),
    members:
      (isUnchanged && last?.members) ||
      (await findMembers(github, org, repository, book, { lab, owner, members })),
    findings,
  };
  return {
    search,
    lines,
    requests,
    needsReview: needsReview || isRefused,
    snapshot: needsReview || isRefused ? undefined : snapshot,
  };
}

type Work = Pick<Found, 'lines' | 'needsReview' | 'snapshot'> & { readonly observed: readonly Observation[] };

async function fetchWork(inspection: Inspection, located: Located, repository: Repository): Promise<Work> {
  const { owner, others } = located;
  const { notes, lost, branches, fetchError, ...work } = await collectOne(inspection, located, repository);
  for (const note of notes) console.log(plainText(note));
  const observed = lost.map(
    ({ commit, at }): Observation => ({ kind: 'lost-push', name: commit, pushedAt: at }),
  );
  const commits = work.lines.map(({ commit }) => commit);
  if (fetchError === undefined)
    observed.push(...(await findStrayWork(inspection, owner, repository, others, commits, branches)));
  else observed.push({ kind: 'unfetchable', name: repository.name });
  return { ...work, observed };
}

/** The work in a repository that hasn't changed. The owner's other repositories may have. */
async function recallWork(
  inspection: Inspection,
  { owner, repository, others }: Located,
  before: readonly Observation[],
): Promise<Work> {
  const lines = pushHistory(inspection.book.rowsOf(inspection.lab.manifest.id, owner)).filter(
    (row) => row.commit !== '' && row.repository.startsWith('repositories/'),
  );
  const commits = lines.map(({ commit }) => commit);
  const observed = [
    ...before.filter(({ kind }) => ['other-branch', 'wrong-folder'].includes(kind)),
    ...(await findStrayWork(inspection, owner, repository, others, commits)),
  ];
  return { lines, needsReview: false, observed };
}

/** A row from before a rename keeps the earlier name, which its clone has too. Otherwise, it would be added and graded again. */
function withStoredOwner(book: Book, line: SubmissionLine): SubmissionLine {
  const stored = { ...line, owner: basename(line.repository, '.git') };
  return book.withOwnerNow(stored).owner === line.owner ? stored : line;
}
