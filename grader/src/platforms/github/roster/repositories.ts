/**
 * Keeps the repositories in line with the roster.
 *
 * This file creates and updates them, and gives access. `access.ts` records who has access, and withdraws what no longer
 * fits. Both use `starts.ts` for when a member first had it.
 */

import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { labsAfterUpdate } from '../../../authoring/handout/listed-labs.ts';
import { writeRepository } from '../../../authoring/handout/repository.ts';
import { readManifest, updateHandout } from '../../../authoring/handout/update.ts';
import { MANIFEST, type Tree } from '../../../course/assignment-manifest.ts';
import { commandLine } from '../../../course/command-line.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { GitError, git, line } from '../../../git.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import {
  accessOf,
  type Book,
  commandOf,
  type GivenOptions,
  type Member,
  readSeen,
  recordSeen,
} from '../../../term/gradebook/gradebook.ts';
import { NameMap, sameName } from '../../../term/names.ts';
import { UsageError } from '../../../usage-error.ts';
import { isEverStudent, studentLogin } from '../accounts.ts';
import { Refused, unless } from '../api.ts';
import type { Repositories, Repository } from '../client.ts';
import { gitAccess } from '../git-access.ts';
import type { Access, Target } from '../organization.ts';
import { unprotected } from '../preflight.ts';
import { findMembers } from '../tenure.ts';
import { visibilityOf } from '../visibility.ts';
import { withFirstAccess } from './starts.ts';

/** What a command did with a repository, or would do. */
export interface RepositoryChanges {
  readonly changes: readonly string[];
  /** What staff have to do. */
  readonly problems: readonly string[];
  /** About the whole organization, so each is printed once. */
  readonly notes?: readonly string[];
}

interface Job extends Access {
  readonly org: string;
  readonly book: Book;
  readonly given: GivenOptions;
  /** Without those of earlier terms. */
  readonly current: Repositories;
  /** Records who gets a repository. */
  readonly record: (lab: string, owner: string, repository: Repository, members: Member[]) => void;
  /** Records that the tool gave access. */
  readonly recordGrant: (repository: Repository, login: string) => void;
  readonly isDryRun: boolean;
  /** Undefined if the plan is unknown. */
  readonly hasRulesets: boolean | undefined;
  /** The lowercase logins in the roster. */
  readonly students: ReadonlySet<string>;
  /** The repositories that got their files in this run. */
  readonly filled: Repository[];
  /** The existing repositories by lowercase name. */
  readonly existing: Repositories;
  /** The files of the assignment repository for some labs. */
  readonly treeOf: (labs: readonly string[]) => Promise<Tree>;
  /** The date of commits. */
  readonly date: string;
  /** Of an update. */
  readonly message?: string | undefined;
  /** An empty folder. */
  readonly scratch: string;
}

const EARLIER = 'it is from an earlier term. Rename it on GitHub, or choose other names with --names';
const REUSED = 'it has the work of other students. Give the group a new name in groups.csv';

/** Creates a repository, or whatever is missing in an existing one: files, access, protection, and the label for regrade requests. */
export async function createRepository(job: Job, target: Target): Promise<RepositoryChanges> {
  const { github, org, isDryRun, existing } = job;
  const { name, members } = target;
  const known = existing.get(name);
  if (known && !job.current.has(name)) return notTheirs(job, target, EARLIER);
  if (isDryRun && known === undefined)
    return { changes: ['create it', `invite ${members.join(', ')}`], problems: [] };
  const repository = known ?? (await createEmpty(job, name));
  if (visibilityOf(repository) !== 'private') return notPrivate(repository);
  if (!(await claim(job, target, repository))) return notTheirs(job, target, REUSED);
  const changes = known === undefined ? ['created'] : [];
  const problems: string[] = [];
  if (known === undefined || isEmpty(job, repository)) {
    if (!isDryRun) await pushFirstVersion(job, repository, target.labs);
    changes.push(isDryRun ? 'push the files' : 'files pushed');
  } else if (isShared(job, target, repository)) {
    const update = await pushUpdate(job, target, repository, (clone) => lacksLab(clone, target));
    changes.push(...update.changes);
    problems.push(...update.problems);
  }
  const access = await grantAccess(job, repository, members);
  problems.push(...access.problems);
  const notes: string[] = [];
  if (!isDryRun) {
    const rules =
      job.hasRulesets === false ? undefined : await refusalOf(github.protect(org, repository.name));
    if (rules && job.hasRulesets === undefined && [403, 404].includes(rules.status))
      notes.push(unprotected(`GitHub says: ${rules.reason}`));
    else if (rules) problems.push(`can't protect it against force pushes: ${rules.message}`);
    const label = await refusalOf(github.createLabel(org, repository.name));
    if (label) problems.push(`can't create the label for regrade requests: ${label.message}`);
  }
  return { changes: [...changes, ...access.changes], problems, notes };
}

/** Whether a repository is for several labs, so that it may lack the later ones. */
function isShared({ book }: Job, { labs }: Target, { id }: Repository): boolean {
  const earlier = book.searches.filter(({ repository }) => repository?.id === id).map(({ lab }) => lab);
  return new Set([...earlier, ...labs]).size > 1;
}

/** A repository that staff filled in another way has no manifest, and is left alone. */
function lacksLab(clone: string, { labs }: Target): boolean {
  return existsSync(join(clone, MANIFEST)) && labs.some((lab) => !readManifest(clone).labs.includes(lab));
}

/** Records the members. Returns false if a group has only the name in common with the one that worked there. */
async function claim(
  { github, org, book, isDryRun, record }: Job,
  { labs, owner }: Target,
  repository: Repository,
): Promise<boolean> {
  for (const work of book.work.filter((one) => one.owner === owner && labs.includes(one.lab))) {
    const members = await findMembers(github, org, repository, book, work);
    const own = members.filter(({ login }) =>
      work.members.some((one) => sameName(one, book.enrollment.loginNow(login))),
    );
    if (own.every(({ since }) => since) && book.assignedRepository(work.lab, owner) === undefined) {
      const joined = Math.min(...own.map(({ since = '' }) => Date.parse(since)));
      // The first push is the starter code.
      const pushes = (await github.pushes(org, repository))?.slice(1);
      const ofOthers = pushes?.filter(
        ({ actor }) => !actor || !own.some(({ login }) => studentLogin(book, actor).includes(login)),
      );
      if (ofOthers?.some(({ at }) => Date.parse(at) <= joined) ?? true) return false;
    }
    const startsNow = (one: Member): boolean =>
      own.includes(one) &&
      (one.isUnproven ?? accessOf(book, work, book.enrollment.loginNow(one.login)) === 'none');
    const started = await Promise.all(
      members.map((one) =>
        startsNow(one) ? withFirstAccess(github, org, repository, book, work.lab, one) : one,
      ),
    );
    if (!isDryRun) record(work.lab, owner, repository, started);
  }
  return true;
}

function notPrivate(repository: Repository): RepositoryChanges {
  return { changes: [], problems: [`it is ${visibilityOf(repository)}: make it private in its settings`] };
}

function notTheirs(
  { given }: Job,
  { name, owner, labs: [lab = ''] }: Target,
  why: string,
): RepositoryChanges {
  const use = commandOf(
    { type: 'repository', label: '', name: owner, lab, values: { repository: name } },
    given,
  );
  return { changes: [], problems: [`${why}. To give it to ${owner} with its work, run \`${use}\``] };
}

async function createEmpty({ github, org }: Job, name: string): Promise<Repository> {
  try {
    return await github.createRepository(org, name);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    const { status, message, reason } = error;
    if (status === 422)
      throw new Refused(
        `${message} If it exists, give the token access to all repositories.`,
        status,
        reason,
      );
    throw new UsageError(`The token in $GITHUB_TOKEN can't create repositories in ${org}. ${message}`);
  }
}

/** Invites the members who have neither write access nor an invitation that is still valid. */
async function grantAccess(
  { github, org, isDryRun, students, book, existing, recordGrant }: Job,
  repository: Repository,
  members: readonly string[],
): Promise<RepositoryChanges> {
  const { name } = repository;
  const invitations = await github.invitations(org, name);
  // Without this list, all members are invited. That does no harm to those who have access.
  const collaborators = await unless([403], github.collaborators(org, name));
  const invited = invitations.flatMap(({ invitee, expired }) => (expired ? [] : (invitee ?? [])));
  // Staff who create a repository become its administrators.
  const accepted = (collaborators ?? []).filter(
    ({ login, permissions }) => !permissions?.admin || students.has(login.toLowerCase()),
  );
  const present = new NameMap([...accepted, ...invited].map((user) => [user.login, user]));
  const changes: string[] = [];
  const problems: string[] = [];
  for (const login of members) {
    const isReadOnly = accepted.some(
      (user) => sameName(user.login, login) && user.permissions?.push === false,
    );
    if (present.delete(login) && !isReadOnly) continue;
    const expired = invitations.find(({ invitee }) => invitee && sameName(invitee.login, login));
    const again = expired ? ' again (the invitation expired)' : '';
    if (isDryRun) {
      changes.push(`invite ${login}${again}`);
      continue;
    }
    try {
      if (expired?.id !== undefined) await github.deleteInvitation(org, name, expired.id);
      if (await github.invite(org, name, login)) {
        changes.push(`${login} invited${again}`);
        if (!isReadOnly && (collaborators !== undefined || !existing.has(name)))
          recordGrant(repository, login);
      } else problems.push(`GitHub has no account ${login}: correct roster.csv`);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      const hint =
        error.status === 422
          ? ' Check the seats of the plan. With managed accounts, roster.csv needs the managed login.'
          : '';
      problems.push(`can't invite ${login}: ${error.message}${hint}`);
    }
  }
  // Students in the wrong repository are a gap of the roster, which a dry run doesn't look for.
  const others = [...present].flatMap(([login, user]) =>
    isDryRun || !isEverStudent(book, user) ? login : [],
  );
  if (others.length > 0) problems.push(`others have access too: ${others.join(', ')}`);
  return { changes, problems };
}

async function refusalOf(request: Promise<void>): Promise<Refused | undefined> {
  try {
    await request;
    return undefined;
  } catch (error) {
    if (error instanceof Refused) return error;
    throw error;
  }
}

/** Merges the current version of the assignment into a student's repository. The student's files don't change. */
export async function updateRepository(job: Job, target: Target): Promise<RepositoryChanges> {
  const repository = job.existing.get(target.name);
  if (repository === undefined)
    return {
      changes: [],
      problems: [
        `no such repository; create it with \`${commandLine('repositories', `create --lab ${target.labs.map(labNumber).join(',')}`)}\``,
      ],
    };
  if (!job.current.has(target.name)) return notTheirs(job, target, EARLIER);
  if (visibilityOf(repository) !== 'private') return notPrivate(repository);
  return pushUpdate(job, target, repository, () => true);
}

async function pushUpdate(
  job: Job,
  target: Target,
  { clone_url: url, default_branch: branch }: Repository,
  isNeeded: (clone: string) => boolean,
): Promise<RepositoryChanges> {
  const { book, isDryRun, token } = job;
  const env = gitAccess(url, token);
  // A student may push at the same time.
  for (let attempt = 1; ; attempt++) {
    const folder = mkdtempSync(join(job.scratch, 'clone-'));
    try {
      git(folder, ['clone', '-q', '--template=', '--branch', branch, url, '.'], { env });
      if (!inClone(folder, () => isNeeded(folder))) return { changes: [], problems: [] };
      const { labs, added, removed } = inClone(folder, () =>
        labsAfterUpdate(readManifest(folder).labs, target.labs, book.course),
      );
      // Students can edit the manifest, which must not get them a lab early.
      const early = labs.find((lab) => !target.labs.includes(lab) && !isHandedOut(book, lab));
      if (early !== undefined) {
        const problem = `not updated: its ${MANIFEST} lists ${labName(early)}, which this term hasn't handed out. Correct that file, or hand out the lab`;
        return { changes: [], problems: [problem] };
      }
      const tree = await job.treeOf(labs);
      const { commit, changed, changedByStudent } = inClone(folder, () =>
        updateHandout(folder, tree, job.date, job.message),
      );
      if (commit === undefined) return { changes: [], problems: [] };
      const problems = changedByStudent.map((path) => `the student had changed ${path}`);
      const files = formatCount(changed.length, 'file');
      if (!isDryRun) git(folder, ['push', '-q', url, `${commit}:refs/heads/${branch}`], { env });
      const unrecorded = isDryRun ? [] : added.filter((lab) => !isHandedOut(book, lab));
      for (const lab of unrecorded) recordSeen(book.folder, [{ lab, what: 'github' }]);
      const changes = [
        ...added.map(labName).map((lab) => (isDryRun ? `add ${lab}` : `${lab} added`)),
        ...removed
          .map(labName)
          .map((lab) => `${isDryRun ? `remove ${lab}` : `${lab} removed`} (course.json no longer lists it)`),
        isDryRun ? `update ${files}` : `${files} updated`,
      ];
      return { changes, problems };
    } catch (error) {
      if (!(error instanceof GitError) || attempt === 3) throw error;
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }
}

function isHandedOut({ folder, searches }: Book, lab: string): boolean {
  const records = readSeen(folder).filter(({ what }) => what === 'github');
  return [...searches, ...records].some((one) => one.lab === lab);
}

/** A damaged repository needs attention. Unlike bad input from staff, it must not stop the command. */
function inClone<T>(folder: string, use: () => T): T {
  try {
    return use();
  } catch (error) {
    throw error instanceof UsageError ? new Error(error.message.replaceAll(folder, 'this')) : error;
  }
}

function isEmpty({ token }: Job, { clone_url: url }: Repository): boolean {
  return line(git('/', ['ls-remote', '--heads', url], { env: gitAccess(url, token) })) === '';
}

/** All new repositories start with the same commit, which is made once. */
async function pushFirstVersion(
  { treeOf, date, token, scratch, filled }: Job,
  repository: Repository,
  labs: readonly string[],
): Promise<void> {
  const folder = join(scratch, labs.join('-'));
  if (!existsSync(folder)) {
    const tree = await treeOf(labs);
    mkdirSync(folder);
    writeRepository(folder, tree, 'Add the assignment', date);
  }
  const { name, clone_url: url, default_branch: branch } = repository;
  try {
    git(folder, ['push', '-q', url, `refs/heads/main:refs/heads/${branch}`], { env: gitAccess(url, token) });
  } catch (error) {
    if (!(error instanceof GitError) || filled.length > 0 || repository.archived) throw error;
    // The first push is the only test of a fine-grained token. Going on would leave all repositories empty.
    throw new UsageError(
      `Can't push the assignment to ${name}: ${plainText(error.message)}\nThe token needs write access to Contents and Workflows. Check this, and repeat the command.`,
    );
  }
  filled.push(repository);
}
