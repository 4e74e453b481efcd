import type { GitHistory, LineRange, LoggedCommit } from './history-records.ts';

/** Runs git in the repository and returns its output. Returns undefined if git fails. */
type Git = (...args: readonly string[]) => string | undefined;

const MAX_COMMITS = 2000;

/** Reads the commits before `commit`, and the authors of the lines of `paths`. Returns undefined if git fails. */
export function readHistory(git: Git, commit: string, paths: readonly string[]): GitHistory | undefined {
  const log = git(
    ...['log', '--no-mailmap', '--no-show-signature', `--max-count=${MAX_COMMITS}`, '-M', '--no-ext-diff'],
    ...[
      '--no-textconv',
      '--no-abbrev',
      '--raw',
      '--numstat',
      '-z',
      '--format=%H%x00%P%x00%an%x00%ae%x00%at%x00',
    ],
    commit,
  );
  if (log === undefined) return undefined;
  const lines: Record<string, LineRange[]> = {};
  for (const path of paths) {
    const blame = (...options: readonly string[]) =>
      git('-c', 'core.quotePath=false', 'blame', '--incremental', '-w', ...options, commit, '--', path);
    // Finding moved lines takes too long in some histories. Then the author is the one who moved them.
    const output = blame('-M', '-C', '-C') ?? blame();
    if (output === undefined) return undefined;
    lines[path] = parseBlame(output);
  }
  return { commits: parseLog(log), lines };
}

/** Parses `git log -z --raw --numstat` field by field: names and paths can contain anything but NUL. */
function parseLog(log: string): LoggedCommit[] {
  const commits: LoggedCommit[] = [];
  const fields = log.split('\0').values();
  const next = () => fields.next().value ?? '';
  for (const field of fields) {
    const start = field.trimStart();
    const raw = /^:\d+ \d+ [0-9a-f]+ ([0-9a-f]+) ([A-Z])/.exec(start);
    const stat = /^(\d+|-)\t(\d+|-)\t/.exec(start);
    const changes = commits.at(-1)?.changes ?? [];
    if (/^[0-9a-f]{40,64}$/.test(start)) {
      const parents = next().split(' ').filter(Boolean).length;
      commits.push({ id: start, parents, author: next(), email: next(), at: Number(next()), changes: [] });
    } else if (raw !== null) {
      const paths = [next()];
      // Renamed files have two paths, the old one first.
      if (raw[2] === 'R') paths.unshift(next());
      changes.push({ paths, blob: raw[1] ?? '', added: 0, removed: 0 });
    } else if (stat !== null) {
      const isRenamed = stat[0].length === start.length;
      if (isRenamed) next();
      const path = isRenamed ? next() : start.slice(stat[0].length);
      const change = changes.find(({ paths }) => paths[0] === path);
      if (change === undefined) continue;
      change.added = Number(stat[1]) || 0;
      change.removed = Number(stat[2]) || 0;
    }
  }
  return commits;
}

/** Parses `git blame --incremental`: ranges in any order, with the author only at the first range of a commit. */
function parseBlame(blame: string): LineRange[] {
  const ranges: LineRange[] = [];
  const authors = new Map<string, { author: string; email: string }>();
  let range = { id: '', from: 0, count: 0 };
  let author = { author: '', email: '' };
  for (const line of blame.split('\n')) {
    const [, id, from, count] = /^([0-9a-f]{40,64}) \d+ (\d+) (\d+)$/.exec(line) ?? [];
    if (id !== undefined) {
      range = { id, from: Number(from) - 1, count: Number(count) };
      author = authors.get(id) ?? { author: '', email: '' };
      authors.set(id, author);
    } else if (line.startsWith('author ')) author.author = line.slice('author '.length);
    else if (line.startsWith('author-mail ')) {
      author.email = line.slice('author-mail '.length).replace(/^<|>$/g, '');
    } else if (line.startsWith('filename ')) {
      // The last line of a range.
      const path = line.slice('filename '.length);
      ranges.push({ ...range, ...author, ...(path.startsWith('"') ? {} : { path }) });
    }
  }
  return ranges;
}
