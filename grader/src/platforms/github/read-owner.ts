/**
 * Reads what GitHub has of one student or group in one lab: work, invitations, authors and regrade requests. It changes only their
 * clone. If GitHub refuses a request, what was known stays, and only these students are affected.
 */

import { plainText } from '../../plain-text.ts';
import {
  type Book,
  type Observation,
  pushHistory,
  type RegradeRequest,
  type Search,
} from '../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import { printNeed } from '../../term/status/staff/need.ts';
import { studentLogin } from './accounts.ts';
import { Refused, unless } from './api.ts';
import type { Repository, User } from './client.ts';
import type { Located } from './locate.ts';
import type { Organization } from './organization.ts';
import { collectOne, type Inspection, type Snapshot } from './pushes.ts';
import { requestsIn } from './requests.ts';
import { findStrayWork } from './stray-work.ts';
import { findMembers } from './tenure.ts';

/** Everything that was found for one student or group. */
export interface Found {
  readonly search: Search;
  readonly lines: readonly SubmissionLine[];
  readonly requests: readonly RegradeRequest[];
  readonly needsReview: boolean;
  readonly snapshot?: Snapshot | undefined;
}

export async function readOwner(
  inspection: Inspection,
  organization: Organization,
  located: Located,
  isUnchanged: boolean,
): Promise<Found> {
  try {
    return located.repository === undefined
      ? await withoutRepository(inspection, organization, located)
      : await readRepository(inspection, organization, located, located.repository, isUnchanged);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return refusedOwner(inspection, organization, located, error);
  }
}

/** What earlier runs found. */
interface Known {
  /** The last search that had a repository. */
  readonly last: Search | undefined;
  readonly authors: readonly string[];
  readonly requests: readonly RegradeRequest[];
}

function knownOf(book: Book, lab: string, owner: string): Known {
  const searches = book.searchesOf(lab, owner);
  return {
    last: searches.find((one) => one.repository !== undefined),
    authors: searches.flatMap((one) => one.authors),
    requests: book.regradeRequests.filter((one) => one.lab === lab && one.owner === owner),
  };
}

function refusedOwner(
  { book, lab }: Inspection,
  { names }: Organization,
  located: Located,
  error: Refused,
): Found {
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
  return { search, lines: [], requests: knownOf(book, id, owner).requests, needsReview: true };
}

async function withoutRepository(
  inspection: Inspection,
  { names }: Organization,
  { name, owner, isTaken, others }: Located,
): Promise<Found> {
  const { book } = inspection;
  const lab = inspection.lab.manifest.id;
  const { last, authors, requests } = knownOf(book, lab, owner);
  const stray = await findStrayWork(inspection, owner, undefined, others);
  const search: Search = {
    names,
    ...last,
    isPending: undefined,
    assigned: book.assignedRepository(lab, owner),
    lab,
    owner,
    authors: [...new Set(authors)],
    findings: [{ kind: 'missing-repository', name, ...(isTaken && { isTaken }) }, ...stray],
  };
  return { search, lines: [], requests, needsReview: false };
}

async function readRepository(
  inspection: Inspection,
  organization: Organization,
  located: Located,
  repository: Repository,
  isUnchanged: boolean,
): Promise<Found> {
  const { github, org, book } = inspection;
  const { owner, members } = located;
  const lab = inspection.lab.manifest.id;
  const known = knownOf(book, lab, owner);
  const before = known.last?.findings ?? [];
  const work = isUnchanged
    ? await recallWork(inspection, located, before)
    : await fetchWork(inspection, located, repository);
  const { lines } = work;
  const isGroup = members.length > 1 || members[0] !== owner;

  let { needsReview } = work;
  const ask = async <T>(what: string, request: Promise<T>): Promise<T | undefined> => {
    try {
      // 410 means that issues are turned off.
      return await unless([410], request);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      needsReview = true;
      printNeed(`read ${repository.name}`, `${owner}: can't read the ${what}: ${error.message}`);
      return undefined;
    }
  };

  const findings = [...work.observed];
  const mayBeInvited = isUnchanged
    ? before.some(({ kind }) => kind === 'invitation')
    : isGroup || lines.length === 0;
  const invitations = mayBeInvited ? await ask('invitations', github.invitations(org, repository.name)) : [];
  for (const { invitee, expired } of invitations ?? []) {
    for (const login of invitee === null ? [] : studentLogin(book, invitee))
      findings.push({ kind: 'invitation', name: login, isExpired: expired });
  }

  const authors = [...known.authors];
  if (lines.length > 0 && !isUnchanged) {
    authors.push(...members.map((login) => login.toLowerCase()));
    // This finds students who changed groups before the first collection. In a repository for several labs, it would prove nothing.
    if (isGroup && organization.names.includes('{lab}')) {
      const users = await ask('collaborators', github.collaborators(org, repository.name));
      const pushers = newPushers(work, book.rowsOf(lab, owner));
      authors.push(...[...(users ?? []), ...pushers].flatMap((user) => studentLogin(book, user)));
    }
  }

  const requests = await ask(
    'regrade requests',
    requestsIn(github, organization, repository, book, lab, owner),
  );
  const assigned = book.assignedRepository(lab, owner);
  const search = {
    lab,
    owner,
    authors: [...new Set(authors)].sort(),
    names: organization.names,
    repository: { name: repository.name, id: repository.id },
    ...(assigned && { assigned }),
    members:
      (isUnchanged && known.last?.members) ||
      (await findMembers(github, org, repository, book, { lab, owner, members })),
    findings,
  };
  const snapshot = needsReview ? undefined : work.snapshot;
  return { search, lines, requests: requests ?? known.requests, needsReview, snapshot };
}

/** The users who pushed the submissions that aren't stored yet. */
function newPushers({ lines, snapshot }: Work, stored: readonly SubmissionLine[]): User[] {
  const has = (some: readonly SubmissionLine[], commit: string): boolean =>
    some.some((line) => line.commit === commit);
  return (snapshot?.pushes ?? [])
    .filter(({ commit }) => has(lines, commit) && !has(stored, commit))
    .flatMap(({ actor }) => actor ?? []);
}

type Work = Pick<Found, 'lines' | 'needsReview' | 'snapshot'> & { readonly observed: readonly Observation[] };

async function fetchWork(inspection: Inspection, located: Located, repository: Repository): Promise<Work> {
  const { owner, others } = located;
  const {
    notes,
    lost,
    branches,
    fetchError,
    otherTimes = [],
    ...work
  } = await collectOne(inspection, located, repository);
  for (const note of notes) console.log(plainText(note));
  const observed = lost.map(
    ({ commit, at }): Observation => ({ kind: 'lost-push', name: commit, pushedAt: at }),
  );
  observed.push(...otherTimes);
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
    ...before.filter(({ kind }) => ['other-branch', 'wrong-folder', 'other-file-time'].includes(kind)),
    ...(await findStrayWork(inspection, owner, repository, others, commits)),
  ];
  return { lines, needsReview: false, observed };
}
