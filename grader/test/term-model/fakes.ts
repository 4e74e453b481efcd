/** GitHub, git and the jail, in memory. */

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { vi } from 'vitest';
import { readLab, skeletonFolder } from '../../src/course/catalogue.ts';
import { GitError, gitForEach } from '../../src/git.ts';
import { Refused } from '../../src/platforms/github/api.ts';
import type { GitHub } from '../../src/platforms/github/client.ts';
import type { Clone } from '../../src/platforms/github/clone.ts';
import type { pushPages as realPushPages } from '../../src/platforms/github/feedback-branch.ts';
import { parseHeads, storeHeads } from '../../src/platforms/github/heads.ts';
import { blobIds, overlay, wantedOf } from '../../src/submissions/overlay.ts';
import type { readRepository as realReadRepository } from '../../src/submissions/read-repository.ts';
import type { Entry } from '../../src/submissions/selection.ts';
import type { judgeInSandbox } from '../../src/term/grading/judge-in-sandbox.ts';
import { NameMap } from '../../src/term/names.ts';
import { UsageError } from '../../src/usage-error.ts';
import { changedStarterFiles, editions, isStrict, resetEditions } from './editions.ts';
import {
  codeText,
  type LabId,
  POINTS,
  type Repository,
  required,
  type Student,
  UNSAFE,
  type World,
} from './world.ts';

let world: World;
export function showWorld(next: World) {
  world = next;
  resetEditions();
  vi.mocked(gitForEach).mockClear().mockImplementation(listHeads);
}

export const utc = (time: number) => new Date(time).toISOString().replace('.000', '');
const find = (name: string) =>
  world.repositories.find((one) => one.name.toLowerCase() === name.toLowerCase());
const at = (url: string) => required(find(required(url.split('/').at(-1))));
const urlOf = (name: string) => `https://github.example/course/${name}`;
const userOf = ({ id, githubLogin }: Student) => ({ id, login: githubLogin });
const describe = ({ id, name, pushes, otherBranch, requests, isPublic, isNewsOpen }: Repository) => ({
  id,
  name,
  private: !isPublic,
  created_at: utc(pushes[0].at),
  pushed_at: utc(Math.max(required(pushes.at(-1)).at, otherBranch?.at ?? 0)),
  open_issues_count: requests.filter(({ isOpen }) => isOpen).length + (isNewsOpen ? 1 : 0),
  default_branch: 'main',
  clone_url: urlOf(name),
  html_url: urlOf(name),
});

function write({ name, readers, isPublic }: Repository, place: string, text: string) {
  world.written.push({ text, place: `${name} ${place}`, readers: [...readers], isPublic });
}

function pushesTo(
  { pushes, earlierOnBranch, otherBranch }: Repository,
  branches: 'default' | 'all' | undefined,
) {
  return branches === 'all' && otherBranch
    ? [...pushes, ...earlierOnBranch, otherBranch].sort((a, b) => a.at - b.at)
    : pushes;
}

export const github = {
  async repositories() {
    if (world.isTokenExpired)
      throw new UsageError('github.example rejected the token in $GITHUB_TOKEN. It may have expired.');
    return new NameMap(world.repositories.map((one) => [one.name, describe(one)]));
  },
  repository: async (_, name) => find(name) && describe(at(name)),
  user: async (login) =>
    world.accounts.map(userOf).find((one) => one.login.toLowerCase() === login.toLowerCase()),
  userById: async (id) => world.accounts.map(userOf).find((one) => one.id === id),
  collaborators: async (_, name) => [...at(name).readers].map(userOf),
  invitations: async () => [],
  pushes: async (_, { name }, branches) =>
    pushesTo(at(name), branches).map(({ commit, at: time, isForced, by }) => ({
      commit,
      at: utc(time),
      isForced,
      actor: by && userOf(by),
      otherBranch: at(name).pushes.some((one) => one.commit === commit) ? undefined : 'work',
    })),
  workflowRuns: async () => [],
  issues: async (_, name, state) => [
    ...at(name)
      .requests.filter(({ isOpen }) => isOpen)
      .map(({ number, by, at: time }) => ({
        ...{ number, title: 'Regrade request', labels: ['regrade'], user: userOf(by) },
        ...{ created_at: utc(time), html_url: `${urlOf(name)}/issues/${number}` },
        body: `### Lab\n\n${at(name).lab}\n\n### Check\n\nany\n\n### Why is your code right?\n\nIt works.`,
      })),
    ...(state === 'all' || at(name).isNewsOpen ? newsIn(name).slice(0, 1) : []),
  ],
  async createIssue(_, name, _title, text) {
    post(name, NEWS_ISSUE + newsIn(name).length, text);
    return required(newsIn(name).at(-1));
  },
  comment: async (_, name, issue, text) => post(name, issue, text),
  assignIssue: async () => {},
  async closeIssue(_, name) {
    at(name).isNewsOpen = false;
  },
  comments: async (_, name, issue) =>
    issue >= NEWS_ISSUE
      ? newsIn(name).slice(1)
      : required(at(name).requests[issue - 1]).comments.map((body) => ({ body })),
  async answer(_, name, issue, ...texts) {
    const request = required(at(name).requests[issue - 1]);
    for (const text of texts) {
      if (!request.comments.includes(text)) request.comments.push(text);
      write(at(name), `#${issue}`, text);
    }
    request.isOpen = false;
  },
} satisfies Partial<GitHub>;

/** Requests are numbered by their place in the list, so the tool's own issues come after them. */
const NEWS_ISSUE = 1000;

function post(name: string, issue: number, text: string) {
  const repository = at(name);
  if (repository.hasIssuesDisabled) throw new Refused('Issues are disabled for this repo.', 410, 'Gone');
  if (newsIn(name).length === 0) repository.isNewsOpen = true;
  world.posts.push({ repository, issue, text, at: Date.now() });
  world.onStored?.();
}

function newsIn(name: string) {
  return world.posts
    .filter(({ repository }) => repository === at(name))
    .map(({ issue: number, text: body, at: time }) => ({
      ...{
        number,
        body,
        title: 'News',
        state: at(name).isNewsOpen ? 'open' : 'closed',
        user: { id: 1, login: 'staff' },
      },
      ...{ created_at: utc(time), html_url: `${urlOf(name)}/issues/${number}` },
    }));
}

const blobs = new Map<string, Buffer>();
const trees = new Map<string, Entry[]>();
/** Of the commits that the tool adds to its clones. */
const derivedTrees = new Map<string, Entry[]>();

const starterCode = new Map<LabId, { path: string; text: string; isEdited: boolean; isOther: boolean }[]>();

/** The first edition, from which all students start. */
export function starterOf(id: LabId) {
  if (!starterCode.has(id)) {
    const lab = readLab(Number(id.slice(3)));
    const paths = Object.keys(wantedOf(lab).starterCode);
    const [edited, other] = paths.filter(
      (path) => path.endsWith('.ts') && !lab.manifest.given.includes(path),
    );
    const read = (path: string) => readFileSync(join(skeletonFolder(lab), path), 'utf8');
    starterCode.set(
      id,
      paths.map((path) => ({ path, text: read(path), isEdited: path === edited, isOther: path === other })),
    );
    changedStarterFiles.set(join(skeletonFolder(lab), edited), id);
  }
  return required(starterCode.get(id));
}

export function changeStarter(lab: LabId) {
  starterOf(lab);
  editions.starter[lab]++;
}

/** The starter code, with the version of the code and a comment at the end of one file, and a partner's code in another. */
function treeOf(commit: string): Entry[] {
  if (derivedTrees.has(commit)) return required(derivedTrees.get(commit));
  const { lab: id, comment, otherFile, ...push } = required(world.commits.get(commit));
  const added = codeText(push) + (comment ? `// Note ${comment}\n` : '');
  const lab = readLab(Number(id.slice(3)));
  const addedToOther = otherFile ? `export const part = ${otherFile};\n` : '';
  const key = id + added + addedToOther;
  const tree =
    trees.get(key) ??
    starterOf(id).map(({ path, text, isEdited, isOther }): Entry => {
      const content = Buffer.from(text + (isEdited ? added : '') + (isOther ? addedToOther : ''));
      const [blob] = blobIds(content);
      blobs.set(blob, content);
      return {
        path: `skeletons/${lab.manifest.folder}/${path}`,
        mode: '100644',
        id: blob,
        size: content.length,
      };
    });
  trees.set(key, tree);
  return tree;
}

/** As `git ls-remote` prints them. */
function headsOf({ pushes, otherBranch }: Repository): string {
  const other = otherBranch ? `${otherBranch.commit}\trefs/heads/work\n` : '';
  return `${required(pushes.at(-1)).commit}\trefs/heads/main\n${other}`;
}

const listHeads: typeof gitForEach = (_, urls) =>
  new Map(urls.filter((url) => !at(url).isUnreachable).map((url) => [url, headsOf(at(url))]));

export class FakeClone implements Pick<Clone, keyof Clone> {
  readonly #folder: string;
  constructor(folder: string) {
    this.#folder = folder;
    mkdirSync(join(folder, 'objects'), { recursive: true });
    writeFileSync(join(folder, 'HEAD'), '');
  }
  fetchBranch(url: string) {
    if (at(url).isUnreachable) throw new GitError('fatal: the remote end hung up unexpectedly');
    return required(at(url).pushes.at(-1)).commit;
  }
  fetchBranches(url: string) {
    this.fetchBranch(url);
    storeHeads(this.#folder, headsOf(at(url)));
    return parseHeads(headsOf(at(url)));
  }
  /** Other branches start at the starter code. */
  mergeBase(head: string) {
    const { pushes } = required(
      world.repositories.find((one) => one.pushes.some(({ commit }) => commit === head)),
    );
    return pushes.findLast(({ merged }) => merged)?.merged ?? pushes[0].commit;
  }
  fetchCommit = (_: string, commit: string) => world.commits.has(commit);
  /** Each push has one commit. */
  commitsOf = (head: string) => [head];
  commitWith(parent: string, files: readonly Entry[]): string {
    const commit = createHash('sha1')
      .update(JSON.stringify([parent, files]))
      .digest('hex');
    const tree = treeOf(parent).map((entry) => files.find(({ path }) => path === entry.path) ?? entry);
    world.commits.set(commit, { ...required(world.commits.get(parent)), commit });
    derivedTrees.set(commit, tree);
    return commit;
  }
  entries = (commit: string, folders: readonly string[]) =>
    treeOf(commit).filter(({ path }) => folders.length === 0 || folders.some((one) => path.startsWith(one)));
  text = (blob: string) => required(blobs.get(blob)).toString();
  commitDate = (commit: string) => utc(required(world.commits.get(commit)).at);
}

export const pushPages: typeof realPushPages = ({ name }, _, pagesFor) => {
  const { pages } = at(name);
  const changed = [...pagesFor((path) => pages.get(path))].filter(([path, text]) => pages.get(path) !== text);
  for (const [path, text] of changed) {
    pages.set(path, text);
    write(at(name), path, text);
  }
  if (changed.length > 0) world.onStored?.();
  return { branch: 'feedback', isChanged: changed.length > 0 };
};

const overlays = new Map<string, ReturnType<typeof overlay>>();

export const readRepository: typeof realReadRepository = async (_sandbox, _path, commit, labs) => {
  const [lab, tree] = [required(labs[0]), treeOf(commit)];
  const key = [editions.starter[lab.manifest.id], ...tree.map(({ id }) => id)].join();
  const files = overlays.get(key) ?? overlay(tree, lab, ({ id }) => required(blobs.get(id)));
  overlays.set(key, files);
  return { commit, labs: new Map([[lab.manifest.id, files]]) };
};

export const judge: typeof judgeInSandbox = async (_sandbox, lab, files, { checks, seeds }) => {
  await world.onJudging?.();
  // The checks would never import a file with another name.
  const { starterCode } = wantedOf(lab);
  const texts = files.flatMap(({ path, text }) => (basename(path) in starterCode ? text : []));
  const code = /export const version = (\d+)/.exec(texts.join())?.[1] ?? 0;
  let left = required(POINTS[Number(code)]);
  const outcomes = checks.map(({ id, points }) => {
    const run = { id, runs: 1, ms: 0, output: '' };
    const unsafe = UNSAFE[Number(code)];
    const guarantee = { id: 'agreement', kind: 'safety' as const, text: 'two values' };
    const failure = {
      kind: 'thrown' as const,
      message: 'wrong',
      counterexample: [],
      ...(unsafe && { kind: 'property' as const, guarantee, seed: seeds[unsafe === 'public' ? 0 : 1] }),
    };
    if (points > left) return { ...run, verdict: 'fail' as const, failure };
    left -= points;
    if (id === lab.expected[1].id && isStrict(lab.manifest.id as LabId))
      return { ...run, verdict: 'fail' as const, failure };
    return { ...run, verdict: 'pass' as const };
  });
  return {
    problems: [],
    outcomes,
    declared: checks.map(({ id }) => id),
    starts: 1,
  };
};
