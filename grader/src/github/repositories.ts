import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GitError, git, line } from '../git.ts';
import { writeRepository } from '../handout/repository.ts';
import { updateHandout } from '../handout/update.ts';
import type { Tree } from '../labs/assignment-manifest.ts';
import { unless } from './api.ts';
import type { Repository } from './client.ts';
import { gitAccess } from './git-access.ts';
import type { Access, Target } from './organization.ts';

/** What a command did with a repository, or would do. */
export interface Outcome {
  readonly changes: readonly string[];
  /** What staff have to do. */
  readonly problems: readonly string[];
}

interface Job extends Access {
  readonly org: string;
  readonly isDryRun: boolean;
  /** The existing repositories by lowercase name. */
  readonly existing: ReadonlyMap<string, Repository>;
  /** The files of the assignment repository for some labs. */
  readonly treeOf: (labs: readonly string[]) => Promise<Tree>;
  /** The date of commits. */
  readonly date: string;
  /** An empty folder. */
  readonly scratch: string;
}

/** Creates a repository, or whatever is missing in an existing one: files, access, protection, and the label for regrade requests. */
export async function createRepository(job: Job, target: Target): Promise<Outcome> {
  const { github, org, isDryRun, existing } = job;
  const { name, members } = target;
  const known = existing.get(name.toLowerCase());
  if (isDryRun && known === undefined)
    return { changes: ['create it', `invite ${members.join(', ')}`], problems: [] };
  const repository = known ?? (await github.createRepository(org, name));
  const changes = known === undefined ? ['created'] : [];
  const problems: string[] = [];
  if (isEmpty(job, repository)) {
    if (!isDryRun) await pushFirstVersion(job, repository, target.labs);
    changes.push(isDryRun ? 'push the files' : 'files pushed');
  }
  const invited = (await github.invitations(org, repository.name)).flatMap(({ invitee, expired }) =>
    expired ? [] : (invitee ?? []),
  );
  const present = new Set(
    [...(await github.collaborators(org, repository.name)), ...invited].map(({ login }) =>
      login.toLowerCase(),
    ),
  );
  for (const login of members.filter((one) => !present.has(one.toLowerCase()))) {
    if (isDryRun) changes.push(`invite ${login}`);
    else if (await github.invite(org, repository.name, login)) changes.push(`${login} invited`);
    else problems.push(`GitHub has no account ${login}: correct roster.csv`);
  }
  const isMember = new Set(members.map((login) => login.toLowerCase()));
  const others = [...present].filter((login) => !isMember.has(login));
  if (others.length > 0) problems.push(`others have access too: ${others.join(', ')}`);
  if (!isDryRun) {
    if (
      !(await unless(
        [403],
        github.protect(org, repository.name).then(() => true),
      ))
    )
      problems.push("the organization's plan has no protection against force pushes");
    await github.createLabel(org, repository.name);
  }
  return { changes, problems };
}

/** Merges the current version of the assignment into a student's repository. The student's files don't change. */
export async function updateRepository(job: Job, target: Target): Promise<Outcome> {
  const { existing, isDryRun, token } = job;
  const repository = existing.get(target.name.toLowerCase());
  if (repository === undefined)
    return { changes: [], problems: ['no such repository; create it with `npm run repositories -- create`'] };
  const { clone_url: url, default_branch: branch } = repository;
  const tree = await job.treeOf(target.labs);
  const env = gitAccess(url, token);
  // A student may push at the same time.
  for (let attempt = 1; ; attempt++) {
    const folder = mkdtempSync(join(job.scratch, 'clone-'));
    try {
      git(folder, ['clone', '-q', '--template=', '--branch', branch, url, '.'], { env });
      const { commit, changed, changedByStudent } = updateHandout(folder, tree, job.date);
      if (commit === undefined) return { changes: [], problems: [] };
      const problems = changedByStudent.map((path) => `the student had changed ${path}`);
      const files = `${changed.length} file${changed.length === 1 ? '' : 's'}`;
      if (isDryRun) return { changes: [`update ${files}`], problems };
      git(folder, ['push', '-q', url, `${commit}:refs/heads/${branch}`], { env });
      return { changes: [`${files} updated`], problems };
    } catch (error) {
      if (!(error instanceof GitError) || attempt === 3) throw error;
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }
}

function isEmpty({ token }: Job, { clone_url: url }: Repository): boolean {
  return line(git(tmpdir(), ['ls-remote', '--heads', url], { env: gitAccess(url, token) })) === '';
}

/** All new repositories start with the same commit, which is made once. */
async function pushFirstVersion(
  { treeOf, date, token, scratch }: Job,
  { clone_url: url, default_branch: branch }: Repository,
  labs: readonly string[],
): Promise<void> {
  const folder = join(scratch, labs.join('-'));
  if (!existsSync(folder)) {
    const tree = await treeOf(labs);
    mkdirSync(folder);
    writeRepository(folder, tree, 'Add the assignment', date);
  }
  git(folder, ['push', '-q', url, `refs/heads/main:refs/heads/${branch}`], { env: gitAccess(url, token) });
}
