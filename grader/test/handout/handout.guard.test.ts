import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { handoutTree } from '../../src/authoring/handout/contents.ts';
import { writeRepository } from '../../src/authoring/handout/repository.ts';
import { handoutCommand } from '../../src/cli/staff/authoring/handout.ts';
import { listedLabNumbers, readLab, readLabOf } from '../../src/course/catalogue.ts';
import { readCourseHere } from '../../src/course/course-here.ts';
import { listFiles } from '../../src/files/list.ts';
import { Result } from '../../src/judging/result/schema.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { cloneOf, command, git, root } from './handout.ts';

const space = scratchFolder();
const first = join(space, 'first');
let written: Awaited<ReturnType<typeof runCommand>>;

beforeAll(async () => {
  written = await runCommand(root, 'handout', '--out', first);
});

/** All files in a folder with their contents, including those in .git. */
function bytesOf(folder: string): Map<string, string> {
  return new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .sort()
      .map((path) => [path.slice(folder.length), readFileSync(path, 'base64')]),
  );
}

describe('npm run handout', () => {
  it('writes the labs that the course lists', () => {
    const labs = listedLabNumbers(readCourseHere()).map((number) => `lab${number}`);
    expect([written.exitCode, written.stderr]).toEqual([0, '']);
    expect(written.stdout.split('\n')[0]).toContain(labs.join(', '));
    expect(JSON.parse(readFileSync(join(first, 'handout.json'), 'utf8')).labs).toEqual(labs);
  });

  it('writes one commit with a fixed date', async () => {
    expect(await git(first, 'log', '--format=%an %aI %cI')).toBe(
      'Distributed systems labs 2020-01-01T00:00:00+00:00 2020-01-01T00:00:00+00:00',
    );
    expect(await git(first, '--no-optional-locks', 'status', '--porcelain')).toBe('');
  });

  it('writes the same bytes again, even in .git', async () => {
    const second = join(space, 'second');
    mkdirSync(second);
    const message = await git(first, 'log', '--format=%B');
    expect(message).toContain('[skip ci]');
    const tree = await handoutTree(root, listedLabNumbers(readCourseHere()).map(readLab));
    writeRepository(second, tree, message.replace('[skip ci]', '').trim());
    expect(bytesOf(second)).toEqual(bytesOf(first));
  });

  it('includes only what students need', () => {
    expect(readdirSync(first).sort()).toEqual([
      '.devcontainer',
      '.editorconfig',
      '.git',
      '.gitattributes',
      '.github',
      '.gitignore',
      '.npmrc',
      '.vscode',
      'LICENSE',
      'README.md',
      'RULES.md',
      'dist',
      'docs',
      'grader',
      'handout.json',
      'harness',
      'labs',
      'package-lock.json',
      'package.json',
      'skeletons',
      'tsconfig.json',
      'vitest.config.ts',
    ]);
    expect(readdirSync(join(first, 'grader')).sort()).toEqual(['bin', 'vitest']);
    const sources = listFiles(join(first, 'harness/src')).filter((path) => !path.endsWith('.d.ts'));
    expect(sources).toEqual(['node/node.ts', 'node/not-implemented.ts', 'student.ts']);
  });

  it('includes only the chosen labs and stages', async () => {
    const lab = readLabOf({ labs: [{ id: 'lab3', stages: { 'leader-node': 0 } }] }, 3);
    const tree = await handoutTree(root, [lab]);
    expect([...tree.keys()].filter((path) => /^labs.*svg$/.test(path))).toEqual([
      'labs/lab3-failure-detector/pictures/failure-detector.svg',
    ]);
    const text = (path: string) => tree.get(path)?.toString('utf8') ?? '';
    const labs = new Set([...tree.keys()].flatMap((path) => /lab\d-[a-z-]+/.exec(path)?.[0] ?? []));
    expect([...labs]).toEqual(['lab3-failure-detector']);
    expect(text('docs/for-students/getting-started.md')).not.toContain('lab1');
    expect(JSON.parse(text('package.json')).scripts).not.toHaveProperty('lab4');
    expect(JSON.parse(text('tsconfig.json')).compilerOptions).toMatchObject({
      strict: true,
      noImplicitOverride: false,
      verbatimModuleSyntax: false,
    });
    expect(tree.has('labs/paxos-common/quorum.ts')).toBe(false);
    expect(text('README.md')).toContain('npm run lab3 -- --check');
    expect(text('labs/lab3-failure-detector/README.md')).toMatch(/\n\nIf your course uses .*\n\n/);
    expect(text('RULES.md')).toContain('week 8, Thursday 23:59');
    expect(JSON.parse(text('handout.json')).files).toHaveProperty(['RULES.md']);
  });

  it("derives the editor's settings from the labs", () => {
    const settings = JSON.parse(readFileSync(join(first, '.vscode/settings.json'), 'utf8'));
    expect(settings['files.readonlyInclude']).toHaveProperty(['skeletons/lab4-paxos/messages.ts'], true);
    expect(settings['files.exclude']).toMatchObject({ 'handout.json': true, 'labs/paxos-common': true });
  });

  it('locks packages by version and hash, without URLs', () => {
    const lock = readFileSync(join(first, 'package-lock.json'), 'utf8');
    expect(lock).not.toMatch(/https?:/);
    expect(JSON.parse(lock).packages['node_modules/vitest'].integrity).toMatch(/^sha512-/);
    expect(lock).not.toContain('biome');
  });

  const unused = join(space, 'unused');
  it.each([
    [{ out: first }, /first is not empty/],
    [{ out: join(root, 'labs', 'new') }, /is inside this repository/],
    [{ out: join(first, 'LICENSE') }, /LICENSE is a file/],
    [{ labs: '3' }, /--out DIR/],
    [{ out: unused, labs: '3,seven' }, /"seven"/],
    [{ out: unused, labs: '9' }, /"9"/],
    [{ out: unused, labs: '6' }, /lab6 is not part of the course/],
    [{ update: first, labs: '5,6' }, /lab6 is not part of the course/],
    [{ out: unused, update: first }, /--out and --update exclude each other/],
    [{ update: space }, /it is not the top folder of a git repository/],
  ])('rejects %j', async (options, message) => {
    await expect(handoutCommand(root, options)).rejects.toThrow(message);
    expect(existsSync(unused)).toBe(false);
  });
});

describe('a clone of the assignment repository', () => {
  let clone = '';
  beforeEach(async () => {
    clone = await cloneOf(first, join(scratchFolder(), 'clone'));
  });

  it('gives the starter code no points', async () => {
    const { stdout, exitCode } = await command(clone, 'lab3', '--check', '--json');
    const { points, of, hiddenNotRun, checks } = Result.parse(JSON.parse(stdout));
    expect([points, of, hiddenNotRun]).toEqual([0, 70, 30]);
    expect(new Set(checks.map(({ failure }) => failure?.kind))).toEqual(new Set(['not-implemented']));
    expect(exitCode).toBe(1);
  });

  it('writes the graded files for submitting, and says if they do not load', async () => {
    const packed = () => Object.keys(unzipSync(readFileSync(join(clone, 'lab4-paxos.zip'))));
    expect((await command(clone, 'lab4', '--zip')).exitCode).toBe(0);
    expect(packed()).toEqual(['acceptor.ts', 'learner.ts', 'paxos-node.ts', 'proposer.ts']);
    expect(await git(clone, 'status', '--short', '--', '*.zip')).toBe('');
    writeFileSync(join(clone, 'skeletons/lab4-paxos/learner.ts'), "import './round.ts';\n");
    writeFileSync(join(clone, 'skeletons/lab4-paxos/round.ts'), 'export const = 1;\n');
    const { stdout, exitCode } = await command(clone, 'lab4', '--zip');
    expect([exitCode, stdout, packed().at(-1)]).toEqual([
      1,
      expect.stringContaining('round.ts:1'),
      'round.ts',
    ]);
  });

  it('gives the solution all public points', async () => {
    const solution = join(root, 'solutions-private', 'lab3-failure-detector', 'solution');
    const { stdout, exitCode } = await command(clone, 'lab3', '--check', '--impl', solution, '--json');
    const { points, hiddenNotRun } = Result.parse(JSON.parse(stdout));
    expect([points, hiddenNotRun]).toEqual([70, 30]);
    expect(exitCode).toBe(0);
  });

  it("runs a student's own tests", async () => {
    const npmTest = () => execa('npm', ['test'], { cwd: clone, reject: false });
    expect(await npmTest()).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('No tests to run'),
    });
    writeFileSync(
      join(clone, 'skeletons', 'lab3-failure-detector', 'own.test.ts'),
      `import { NotImplemented } from 'harness/student';
import { expect, it } from 'vitest';
it('finds the harness', () => expect(NotImplemented.name).toBe('NotImplemented'));`,
    );
    const { stdout, exitCode } = await npmTest();
    // The sample scenarios fail with the starter code.
    expect([exitCode, stdout]).toEqual([
      1,
      expect.stringMatching(/1 passed.*Scenarios: 0 passed, 2 failed/s),
    ]);
  });

  /** The folder of a Vitest whose path is as long as that of the clone, which makes it take the clone's dist/ for its own. */
  function vitestBeside(): string {
    const folder = join(clone, '..', 'other');
    cpSync(join(root, 'node_modules', 'vitest'), folder, { recursive: true });
    symlinkSync(join(root, 'node_modules'), join(clone, '..', 'node_modules'));
    return folder;
  }

  it.each([
    ['in node_modules', () => join(root, 'node_modules', 'vitest')],
    ['in a path of the same length', vitestBeside],
  ])('runs checks and scenarios in the editor, with Vitest %s', async (_, folderOfVitest) => {
    const vitest = join(folderOfVitest(), 'vitest.mjs');
    const { stdout } = await execa(
      process.execPath,
      [vitest, 'run', '--reporter=json', 'detector/scenarios', '/leader-detector.check'],
      {
        cwd: clone,
        env: { LAB_IMPL: join(root, 'solutions-private', 'lab3-failure-detector', 'solution') },
      },
    );
    expect(JSON.parse(stdout).testResults.map(({ status }) => status)).toEqual(['passed', 'passed']);
  });

  it('lists checks and scenarios for the editor, by the names under which they run', async () => {
    writeFileSync(
      join(clone, 'skeletons', 'lab3-failure-detector', 'own.test.ts'),
      `import { scenariosOf } from 'harness/author';
import { scenario as story } from '../../labs/lab3-failure-detector/testing.ts';
const exported = scenariosOf('node');
// story('a comment', () => {});
story("Åse's node: ${'very '.repeat(20)}slow", () => {})
exported('exported', () => {});
for (const count of [1, 3, 5]) count > 1 && story(count + ' nodes', () => {});`,
    );
    const input = `import { createVitest } from 'vitest/node';
const vitest = await createVitest('test', { watch: false, reporters: [{}] });
const namesIn = (module) => [...module.children.allTests()].map(({ name }) => name);
const modules = await vitest.experimental_parseSpecifications(await vitest.globTestSpecifications());
const errors = modules.flatMap((module) => module.errors());
const checks = modules.filter(({ moduleId }) => moduleId.endsWith('.check.ts')).flatMap(namesIn);
const isOwn = ({ moduleId }) => moduleId.endsWith('/own.test.ts');
const listed = namesIn(modules.find(isOwn));
const real = namesIn((await vitest.collect(['own.test.ts'])).testModules.find(isOwn));
console.log(JSON.stringify({ errors, checks, listed, real }));
await vitest.close();`;
    const { stdout } = await execa(process.execPath, ['--input-type=module'], { cwd: clone, input });
    const { errors, checks, listed, real } = JSON.parse(stdout);
    const scored = listedLabNumbers(readCourseHere()).flatMap((number) => readLab(number).expected);
    expect(errors).toEqual([]);
    expect(scored.filter(({ id, hidden }) => !hidden && !checks.includes(id))).toEqual([]);
    expect(listed).toEqual([real[0], 'test-exported', '%s']);
    expect(real.slice(1)).toEqual(['test-exported', 'test-3-nodes', 'test-5-nodes']);
  });

  it.each([['audit lab3'], ['lab3 --check --solution']])('rejects the staff command %s', async (line) => {
    const { stderr, exitCode } = await command(clone, ...line.split(' '));
    expect(stderr).toMatch(/not in this repository|has no solutions/);
    expect(exitCode).toBe(2);
  });

  it('asks for `npm ci` before the first command', async () => {
    const { stderr, exitCode } = await command(first, 'lab3', '--check');
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('npm ci')]);
  });
});
