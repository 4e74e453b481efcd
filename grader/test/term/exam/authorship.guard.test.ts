// @module-tag jail
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeRepository } from '../../../src/authoring/handout/repository.ts';
import { updateHandout } from '../../../src/authoring/handout/update.ts';
import { hashesOf, MANIFEST, type Tree } from '../../../src/course/assignment-manifest.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../../src/jail/sandbox.ts';
import { readGradedFiles } from '../../../src/submissions/graded-files.ts';
import { type Authorship, authorshipOf, shareOf } from '../../../src/term/exam/authorship.ts';
import { StarterCode } from '../../../src/term/exam/starter-code.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { ROOT, reference, SOURCES } from './term.ts';

const lab = readLab(4);
const SKELETONS = join(ROOT, 'skeletons');
const LAB = 'lab4-paxos';
const ada = { login: 'ada', name: 'Ada Lovelace', email: 'ada@example.org' };
const bob = { login: 'bob', name: 'Bob Byzantine', email: 'bob@example.org' };
const ADA = 'Ada Lovelace <ada@example.org>';
const BOB = 'Bob Byzantine <bob@example.org>';
const folder = scratchFolder();
let sandbox: Sandbox;

beforeAll(() => {
  sandbox = openJail();
});
afterAll(() => sandbox.remove());

const starterCode = (file: string) => readFileSync(join(SKELETONS, LAB, file), 'utf8');

/** The files of an assignment repository with these labs. */
function handout(...labs: readonly string[]): Tree {
  const files = labs.flatMap((name) =>
    readdirSync(join(SKELETONS, name)).map((file): [string, Buffer] => [
      `skeletons/${name}/${file}`,
      readFileSync(join(SKELETONS, name, file)),
    ]),
  );
  const tree = new Map([...files, ['README.md', Buffer.from(labs.join())]]);
  const manifest = {
    schema: 'lab-handout/1',
    tool: { name: 'distributed-systems-labs', version: '0.1.0' },
    labs: labs.map((name) => name.slice(0, 4)),
    student: ['skeletons'],
    given: [],
    files: hashesOf(tree),
  };
  return new Map([...tree, [MANIFEST, Buffer.from(JSON.stringify(manifest))]]);
}

class Clone {
  readonly path = mkdtempSync(join(folder, 'clone-'));

  constructor() {
    chmodSync(this.path, 0o755);
  }

  /** A new repository, whose first commit contains the starter code. */
  static withStarterCode(): Clone {
    const clone = new Clone();
    clone.git(ADA, 'init', '-q', '-b', 'main');
    clone.commit('Course <course@example.org>', SOURCES, starterCode);
    return clone;
  }

  git(author: string, ...args: string[]): string {
    const [, name = '', email = ''] = /^(.*) <(.*)>$/.exec(author) ?? [];
    return execFileSync('git', ['-C', this.path, ...args], {
      encoding: 'utf8',
      env: {
        PATH: process.env.PATH,
        GIT_CONFIG_GLOBAL: '/dev/null',
        GIT_CONFIG_NOSYSTEM: '1',
        GIT_AUTHOR_NAME: name,
        GIT_AUTHOR_EMAIL: email,
        GIT_AUTHOR_DATE: '2020-03-14T23:30:00Z',
        GIT_COMMITTER_NAME: name,
        GIT_COMMITTER_EMAIL: email,
        GIT_COMMITTER_DATE: '2020-03-14T23:30:00Z',
      },
    }).trim();
  }

  write(files: readonly string[], textOf = reference): void {
    mkdirSync(join(this.path, 'skeletons', LAB), { recursive: true });
    for (const file of files) writeFileSync(join(this.path, 'skeletons', LAB, file), textOf(file));
  }

  /** Commits these files with everything else that changed. */
  commit(author: string, files: readonly string[] = [], textOf = reference): void {
    this.write(files, textOf);
    this.git(author, 'add', '-A');
    this.git(author, 'commit', '-qm', 'Work');
  }

  move(from: string, to: string): void {
    mkdirSync(dirname(join(this.path, to)), { recursive: true });
    renameSync(join(this.path, from), join(this.path, to));
  }

  async authorship(students = [ada, bob]): Promise<Authorship> {
    const commit = this.git(ADA, 'rev-parse', 'HEAD');
    const read = await readGradedFiles(sandbox, this.path, commit, lab, true);
    if (read.history === undefined) throw new Error('The history is missing');
    return authorshipOf(read, read.history, StarterCode.of(lab), students, 'Europe/Oslo');
  }
}

/** How many lines of a file each student wrote. Lines by unknown authors count for `unknown`. */
function lineCounts({ lines }: Authorship, file: string) {
  const counts = { ada: 0, bob: 0, unknown: 0, starterCode: 0 };
  for (const { login, isStarterCode } of lines.get(file) ?? []) {
    if (isStarterCode) counts.starterCode++;
    else counts[login === 'ada' || login === 'bob' ? login : 'unknown']++;
  }
  return counts;
}

const loginsIn = ({ commits }: Authorship) => commits.map(({ login }) => login);

describe('the authorship of a submission', () => {
  it('ignores starter code and its updates', async () => {
    const clone = new Clone();
    writeRepository(clone.path, handout('lab3-failure-detector'), 'Hand out');
    clone.git(ADA, 'checkout', '-q', '-f', 'main');
    writeFileSync(join(clone.path, 'notes.md'), 'mine\n');
    clone.commit(ADA);
    updateHandout(clone.path, handout('lab3-failure-detector', LAB));
    const untouched = await clone.authorship();
    expect(untouched.commits).toEqual([]);
    expect([...untouched.lines.values()].flat().every(({ isStarterCode }) => isStarterCode)).toBe(true);

    clone.commit(ADA, ['acceptor.ts', 'learner.ts']);
    clone.commit(BOB, ['proposer.ts', 'messages.ts']);
    const authorship = await clone.authorship();
    expect(loginsIn(authorship)).toEqual(['bob', 'ada']);
    expect(authorship.flags).toEqual([]);
    const [shareOfAda, shareOfBob] = [shareOf(authorship, 'ada'), shareOf(authorship, 'bob')];
    expect(shareOfAda.own).toBeGreaterThan(10);
    expect(shareOfAda.own + shareOfBob.own).toBe(shareOfAda.ofGroup);
  });

  it('counts lines by an unknown author for no student, and reports a single large commit', async () => {
    const clone = new Clone();
    clone.git(ADA, 'init', '-q', '-b', 'main');
    clone.commit('x <x@y>', SOURCES);
    const authorship = await clone.authorship();
    expect(authorship.commits).toMatchObject([{ author: 'x', login: undefined }]);
    expect(authorship.flags).toEqual([
      expect.stringMatching(/^One commit added (\d+) of \1 lines: [0-9a-f]{7} \(2020-03-15\)/),
      expect.stringContaining('x <x@y>'),
    ]);
    const { unknown, ...others } = lineCounts(authorship, 'acceptor.ts');
    expect(unknown).toBeGreaterThan(10);
    expect(others).toMatchObject({ ada: 0, bob: 0 });
    expect(others.starterCode).toBeGreaterThan(0);
  });

  it("ignores who committed the starter code, but not a student who uses the course's name", async () => {
    const clone = new Clone();
    clone.git(ADA, 'init', '-q', '-b', 'main');
    clone.commit(ADA, SOURCES, starterCode);
    clone.commit('Distributed systems labs <labs@example.invalid>', SOURCES);
    const authorship = await clone.authorship();
    expect(authorship.commits).toMatchObject([{ email: 'labs@example.invalid' }]);
    expect(authorship.flags).toContainEqual(expect.stringContaining('labs@example.invalid'));
    expect(shareOf(authorship, 'ada')).toMatchObject({ commits: 0, own: 0 });
  });

  it('reports lines that were written in a merge commit', async () => {
    const clone = new Clone();
    clone.git(ADA, 'init', '-q', '-b', 'main');
    clone.commit(ADA, ['acceptor.ts']);
    clone.git(ADA, 'checkout', '-qb', 'side');
    clone.commit(ADA, ['learner.ts']);
    clone.git(ADA, 'checkout', '-q', 'main');
    clone.commit(ADA, ['messages.ts']);
    clone.git('y <y@z>', 'merge', '-q', '--no-commit', 'side');
    clone.commit('y <y@z>', ['proposer.ts', 'paxos-node.ts']);
    const { flags } = await clone.authorship();
    expect(flags).toContainEqual(expect.stringMatching(/merge commit [0-9a-f]{7} by y <y@z>/));
  });

  it('follows renamed files', async () => {
    const clone = Clone.withStarterCode();
    const helpers = Array.from(
      { length: 150 },
      (_, i) => `export const help${i} = (a: number) => a + ${i};\n`,
    );
    clone.commit(BOB, ['helpers.ts'], () => helpers.join(''));
    clone.commit(ADA, ['paxos-node.ts']);
    clone.move(`skeletons/${LAB}/helpers.ts`, `skeletons/${LAB}/lib/rounds.ts`);
    clone.commit(ADA);
    const authorship = await clone.authorship();
    expect(authorship.commits).toMatchObject([
      { login: 'ada', added: 0, removed: 0 },
      { login: 'ada' },
      { login: 'bob', added: 150, removed: 0 },
    ]);
    expect(authorship.flags).toEqual([]);
    expect(shareOf(authorship, 'bob')).toMatchObject({ commits: 1, own: 150 });
  });

  it('follows a renamed lab folder', async () => {
    const clone = Clone.withStarterCode();
    clone.commit(BOB, ['proposer.ts']);
    clone.commit(ADA, ['acceptor.ts']);
    clone.move(`skeletons/${LAB}`, LAB);
    clone.commit(ADA);
    const authorship = await clone.authorship();
    expect(loginsIn(authorship)).toEqual(['ada', 'ada', 'bob']);
    expect(authorship.flags).toEqual([]);
    const { own, ofGroup } = shareOf(authorship, 'bob');
    expect(own).toBe(lineCounts(authorship, 'proposer.ts').bob);
    expect(own).toBeGreaterThan(20);
    expect(shareOf(authorship, 'ada').own).toBe(ofGroup - own);
  });

  it('follows code that was moved to another file', async () => {
    const clone = Clone.withStarterCode();
    clone.commit(BOB, ['proposer.ts', 'acceptor.ts']);
    const before = lineCounts(await clone.authorship(), 'proposer.ts');
    // Ada copies one class to a new file before she removes the original, and moves another to an existing file.
    clone.commit(ADA, ['paxos-proposer.ts'], () => reference('proposer.ts'));
    clone.commit(ADA, ['proposer.ts'], () => "export { Proposer } from './paxos-proposer.ts';\n");
    clone.write(['acceptor.ts'], () => "export { Acceptor } from './paxos-node.ts';\n");
    clone.commit(ADA, ['paxos-node.ts'], (file) => `${reference('acceptor.ts')}\n${starterCode(file)}`);
    const authorship = await clone.authorship();
    const moved = lineCounts(authorship, 'paxos-proposer.ts');
    expect(moved.ada).toBe(0);
    expect(moved.bob).toBeGreaterThan(20);
    expect(moved.starterCode).toBeGreaterThanOrEqual(before.starterCode - 4);
    const joined = lineCounts(authorship, 'paxos-node.ts');
    expect(joined.ada).toBeLessThan(3);
    expect(joined.bob).toBeGreaterThan(10);
    expect(lineCounts(authorship, 'proposer.ts')).toEqual({ ada: 1, bob: 0, unknown: 0, starterCode: 0 });
  });

  it('counts an ambiguous name for no student and reports it', async () => {
    const clone = Clone.withStarterCode();
    clone.commit('Kim Lee <kim.private@example.com>', ['acceptor.ts']);
    clone.commit('Kim Lee <laptop@local>', ['proposer.ts']);
    clone.commit('Kim Lee <kim1@example.org>', ['learner.ts']);
    clone.commit('Ada Lovelace <kim1@example.org>', ['paxos-node.ts']);
    const kims = ['kim1', 'kim2'].map((login) => ({ login, name: 'Kim Lee', email: `${login}@example.org` }));
    const authorship = await clone.authorship([...kims, ada]);
    expect(loginsIn(authorship)).toEqual(['kim1', 'kim1', undefined, undefined]);
    expect(authorship.flags).toEqual([
      expect.stringMatching(/Ada Lovelace <kim1@example\.org> .*\(kim1\).*\(ada\)/),
      expect.stringMatching(/<laptop@local> .*\(kim1\).*\(kim2\)/),
      expect.stringMatching(/<kim\.private@example\.com> .*\(kim1\).*\(kim2\)/),
    ]);
    expect(shareOf(authorship, 'kim2').own).toBe(0);
  });

  it('is correct if an author name looks like the output of git log', async () => {
    const clone = new Clone();
    clone.git(ADA, 'init', '-q', '-b', 'main');
    clone.commit(`5\t5\t\u0001${'a'.repeat(40)}\u0002 <ada@example.org>`, SOURCES);
    expect((await clone.authorship()).commits).toMatchObject([{ login: 'ada', removed: 0 }]);
  });
});
