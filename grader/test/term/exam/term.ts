import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { readLab } from '../../../src/course/catalogue.ts';
import { Repository } from '../../attacks/repository.ts';
import { type Given, resultFiles, writeInto } from '../../gradebook/folders.ts';
import { POLICY_2020 } from '../../gradebook/records.ts';
import { scratchFolder } from '../../scratch-folder.ts';

export const ROOT = join(import.meta.dirname, '..', '..', '..', '..');
const LAB = 'lab4-paxos';

/** The student files of Lab 4. */
export const SOURCES = ['acceptor.ts', 'learner.ts', 'messages.ts', 'paxos-node.ts', 'proposer.ts'];

/** A file of the reference solution of Lab 4. */
export function reference(file: string): string {
  return readFileSync(join(ROOT, 'solutions-private', LAB, 'solution', file), 'utf8');
}

/** The reference solution of Lab 4 with some files replaced. */
export function submission(changes: Readonly<Record<string, string>> = {}): SourceFile[] {
  return SOURCES.map((path) => ({ path, text: changes[path] ?? reference(path) }));
}

export interface Commit {
  readonly author: string;
  readonly email: string;
  readonly at: string;
  /** Text by path. */
  readonly files: Readonly<Record<string, string>>;
}

/** Creates a repository with the starter code of Lab 4 and these commits. Returns the id of the last one. */
export function repository(folder: string, commits: readonly Commit[]): string {
  const repository = new Repository(folder);
  const starterCode = join(ROOT, 'skeletons', LAB);
  let files: Record<string, string> = Object.fromEntries(
    readdirSync(starterCode).map((name) => [`${LAB}/${name}`, readFileSync(join(starterCode, name), 'utf8')]),
  );
  const first = { author: 'Course', email: 'course@example.org', at: '2020-02-21T08:00:00Z', files: {} };
  let head: string | undefined;
  for (const { author, email, at, files: changed } of [first, ...commits]) {
    files = { ...files, ...changed };
    head = repository.commit(files, {
      author: `${author} <${email}>`,
      date: `${Date.parse(at) / 1000} +0000`,
      parents: head === undefined ? [] : [head],
    });
  }
  repository.git('reset', '-q', '--hard');
  return repository.git('rev-parse', 'HEAD');
}

/** The result of a group that passes all public checks. */
export function passing(owner: string): Omit<Given, 'commit'> {
  const checks = readLab(4)
    .expected.filter(({ hidden }) => !hidden)
    .map((check) => ({ ...check, earned: check.points, verdict: 'pass', runs: 1, ms: 0, output: '' }));
  return { owner, points: 100, more: { checks } };
}

export const HOSTILE = 'Eve <script>alert(1)</script> "\u202e\' & Co';

/**
 * Creates a private folder with three submissions for Lab 4: `north` by two authors, `south` in a single commit by an
 * unknown author, and `copy`, whose files are `copied` from north.
 */
export function makeTerm(
  results: readonly Omit<Given, 'commit'>[] = [],
  copied = (file: string) => reference(file).replaceAll('promise', 'vow'),
): string {
  const folder = scratchFolder();
  const filesOf = (names: readonly string[], textOf = reference) =>
    Object.fromEntries(names.map((name) => [`${LAB}/${name}`, textOf(name)]));
  const ada = { author: 'Ada Lovelace', email: 'ada@example.org' };
  const bob = { author: 'bob', email: '1002+bob@users.noreply.github.com' };
  const unknown = { author: 'somebody else', email: 'nobody@nowhere.example' };
  const fred = { author: 'fred', email: 'fred@example.org' };
  const withHostileComment = (file: string) =>
    reference(file).replace(
      'this.accepted.clear();',
      'this.accepted.clear(); // </script><img src=x onerror=alert(2)>',
    );
  const alternative = (file: string) =>
    file === 'messages.ts'
      ? reference(file)
      : readFileSync(join(ROOT, 'solutions-private', LAB, 'alternatives', 'guards', file), 'utf8');
  const history: Record<string, Commit[]> = {
    north: [
      { ...ada, at: '2020-03-10T10:00:00Z', files: filesOf(['acceptor.ts', 'learner.ts']) },
      { ...bob, at: '2020-03-12T10:00:00Z', files: filesOf(['proposer.ts']) },
      { ...bob, at: '2020-03-14T10:00:00Z', files: filesOf(['paxos-node.ts'], reference) },
      { ...ada, at: '2020-03-15T10:00:00Z', files: filesOf(['learner.ts'], withHostileComment) },
    ],
    south: [{ ...unknown, at: '2020-03-19T21:00:00Z', files: filesOf(SOURCES, alternative) }],
    copy: [{ ...fred, at: '2020-03-19T22:00:00Z', files: filesOf(SOURCES, copied) }],
  };
  const submitted = Object.entries(history).map(([owner, commits]) => ({
    lab: 'lab4',
    owner,
    commit: repository(join(folder, 'clones', owner), commits),
    at: '2020-03-19T22:30:00Z',
  }));
  const rows = submitted.map(
    ({ owner, commit, at }) => `lab4,${owner},clones/${owner},${commit},${at},push,1\n`,
  );
  writeInto(folder, {
    'course.json': POLICY_2020,
    'roster.csv': `name,studentId,login,email,section
Ada Lovelace,1001,ada,ada@example.org,A
Bob Byzantine,1002,bob,bob@example.org,A
"${HOSTILE.replaceAll('"', '""')}",1003,eve,eve@example.org,B
Fred Failstop,1004,fred,fred@example.org,B
`,
    'groups.csv': 'lab,group,login\nlab4,north,ada\nlab4,north,bob\nlab4,south,eve\nlab4,copy,fred\n',
    'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence\n${rows.join('')}`,
    ...resultFiles(
      ...submitted.map((one) => ({ ...results.find(({ owner }) => owner === one.owner), ...one })),
    ),
  });
  return folder;
}
