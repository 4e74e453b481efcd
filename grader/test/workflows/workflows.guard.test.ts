import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { NoOperationTraceWriter, parseWorkflow } from '@actions/workflow-parser';
import { execa } from 'execa';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { labNumbers } from '../../src/course/catalogue.ts';
import { Result } from '../../src/judging/result/schema.ts';
import { cloneOf, git, root, writeAssignment } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { type Script, scriptsIn } from './workflow.ts';

const WORKFLOWS = [
  '.github/workflows/ci.yml',
  '.github/workflows/official.yml',
  'grader/handout/tree/.github/workflows/classroom.yml',
];
const space = scratchFolder();
const handout = join(space, 'handout');
let count = 0;

beforeAll(() => writeAssignment(handout, [3, 4]));

/** Stand-ins for programs that change the machine or take long. They log their arguments. All other programs really run. */
const STAND_INS: Readonly<Record<string, string>> = {
  npm: `case "$*" in
  ci|test|"run test:"*|"run lab"*|"exec -- vitest "*|"run setup"|"run grade -- doctor"|"run --silent bench -- "*)
    echo "npm $*" >> "$STAND_IN_LOG"; echo "stand-in for npm $*" ;;
  "run --silent feedback -- "*) shift 4; exec node grader/bin/run.mjs feedback "$@" ;;
  *) echo "no stand-in for npm $*" >&2; exit 99 ;;
esac`,
  npx: 'echo "npx $*" >> "$STAND_IN_LOG"',
  sudo: 'echo "sudo $*" >> "$STAND_IN_LOG"',
};

/** Runs a step with the files and variables of a GitHub runner, and without this machine's environment. */
async function runStep(script: Pick<Script, 'run'>, at: string, env: Readonly<Record<string, string>> = {}) {
  const runner = join(space, `runner-${count++}`);
  const bin = join(runner, 'bin');
  const temp = join(runner, 'temp');
  mkdirSync(bin, { recursive: true });
  mkdirSync(temp);
  for (const [name, text] of Object.entries(STAND_INS)) {
    writeFileSync(join(bin, name), `#!/bin/sh\n${text}\n`);
    chmodSync(join(bin, name), 0o755);
  }
  symlinkSync(process.execPath, join(bin, 'node'));
  const files = {
    GITHUB_OUTPUT: join(runner, 'output'),
    GITHUB_STEP_SUMMARY: join(runner, 'summary'),
    GITHUB_ENV: join(runner, 'env'),
  };
  for (const path of Object.values(files)) writeFileSync(path, '');
  const log = join(runner, 'log');
  writeFileSync(log, '');
  writeFileSync(join(runner, 'step.sh'), script.run);
  // GitHub's default shell.
  const { exitCode, stdout, stderr } = await execa('/bin/bash', ['-e', join(runner, 'step.sh')], {
    cwd: at,
    reject: false,
    extendEnv: false,
    env: {
      PATH: `${bin}:/usr/bin:/bin`,
      HOME: temp,
      CI: 'true',
      GITHUB_ACTIONS: 'true',
      GITHUB_SERVER_URL: `file://${space}`,
      GITHUB_REPOSITORY: 'course/lab3-group7',
      RUNNER_TEMP: temp,
      STAND_IN_LOG: log,
      ...files,
      ...env,
    },
  });
  const read = (path: string) => readFileSync(path, 'utf8');
  return {
    exitCode,
    stdout,
    stderr,
    temp,
    log: read(log).trim().split('\n'),
    output: read(files.GITHUB_OUTPUT),
    summary: read(files.GITHUB_STEP_SUMMARY),
  };
}

const scripts = (path: string) => scriptsIn(join(root, path));
const step = (path: string, name: string) => {
  const found = scripts(path).find((script) => script.name === name);
  if (found === undefined) throw new Error(`${path} has no step "${name}"`);
  return found;
};

describe('the workflows', () => {
  it("are valid for GitHub's own parser", () => {
    const errorsIn = (name: string, content: string) =>
      parseWorkflow({ name, content }, new NoOperationTraceWriter()).context.errors.getErrors().map(String);
    const all = new Set([
      ...WORKFLOWS,
      ...readdirSync(join(root, '.github', 'workflows')).map((name) => `.github/workflows/${name}`),
    ]);
    expect([...all].flatMap((path) => errorsIn(path, readFileSync(join(root, path), 'utf8')))).toEqual([]);
    expect(errorsIn('bad.yml', 'on: push\njobs:\n  a:\n    steps: []\n')).toHaveLength(1);
  });

  it('have read-only permissions, no expressions in scripts, and no stored credentials', () => {
    for (const path of WORKFLOWS) {
      const text = readFileSync(join(root, path), 'utf8');
      expect(text).toContain('permissions:\n  contents: read\n');
      expect(text.match(/permissions:/g)).toHaveLength(1);
      expect(text.match(/actions\/checkout@/g)?.length).toBe(
        text.match(/persist-credentials: false/g)?.length,
      );
      for (const { run } of scripts(path)) expect(run).not.toContain('${{');
    }
  });

  it('have steps that run scripts', () => {
    expect(readdirSync(join(root, '.github', 'workflows'))).toEqual(
      expect.arrayContaining(['ci.yml', 'official.yml']),
    );
    expect(WORKFLOWS.map((path) => scripts(path).length)).toEqual([15, 8, 3]);
  });
});

describe('ci.yml', () => {
  const path = WORKFLOWS[0]!;

  it('runs all steps successfully', async () => {
    for (const script of scripts(path)) {
      const done = await runStep(script, root, { SHARD: '1/4' });
      expect([script.name, done.exitCode, done.stderr]).toEqual([script.name, 0, '']);
    }
  });

  it('runs each shard of the guard once', () => {
    const { jobs } = parse(readFileSync(join(root, path), 'utf8'));
    const { matrix } = jobs.guard.strategy;
    expect(matrix).toEqual({ shard: matrix.shard.map((_, i, all) => `${i + 1}/${all.length}`) });
    expect(jobs.guard.steps.at(-1).env.SHARD).toContain('matrix.shard');
  });

  it.each(['quick', 'guard', 'audits'])("fails the job %s if its machine can't run a test", (job) => {
    const { jobs } = parse(readFileSync(join(root, path), 'utf8'));
    expect(jobs[job].steps.at(-1).env.LAB_NO_SKIPS).toBe('1');
  });

  it('runs the complete audit of each lab in a job of its own', async () => {
    const { jobs } = parse(readFileSync(join(root, path), 'utf8'));
    expect(jobs.audits.strategy.matrix.lab).toEqual(['', ...labNumbers().map((number) => `lab${number}`)]);
    const { log } = await runStep(
      scripts(path).findLast(({ job }) => job === 'audits'),
      root,
      { LAB: 'lab5' },
    );
    expect(log).toContain('npm run test:full -- --project=audit* lab5');
  });

  it('reports benchmarks in the step summary', async () => {
    const { summary } = await runStep(step(path, 'Measure'), root);
    expect(summary).toContain('### explore\n```text\nstand-in for npm run --silent bench -- explore\n```\n');
  });

  it('uses only scripts that exist', () => {
    const { scripts: own } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    const named = WORKFLOWS.flatMap(scripts).flatMap(({ run }) =>
      [...run.matchAll(/npm run (?:--silent )?([\w:]+)/g)].map(([, name]) => name),
    );
    expect(named.filter((name) => own[name ?? ''] === undefined)).toEqual([]);
  });
});

describe('classroom.yml', () => {
  let clone = '';
  beforeEach(async () => {
    clone = await cloneOf(handout, join(scratchFolder(), 'clone'));
  });
  const path = WORKFLOWS[2]!;
  /** Runs the script in package.json directly: the runner's `npm` is a replacement. */
  const feedback = (): Pick<Script, 'run'> => {
    const { scripts: own } = JSON.parse(readFileSync(join(clone, 'package.json'), 'utf8'));
    const { run } = step(path, 'Check');
    expect(run).toContain('npm run --silent feedback -- ');
    return { run: run.replace('npm run --silent feedback -- ', `${own.feedback} `) };
  };

  it('installs with npm ci', async () => {
    expect((await runStep(step(path, 'Install'), clone)).log).toEqual(['npm ci']);
  });

  it('counts no lab in an unchanged repository', async () => {
    const done = await runStep(feedback(), clone, { LABS: '' });
    expect(done.exitCode).toBe(0);
    expect(done.output).toBe('labs=\nrunners=\n');
    expect(done.stdout).toBe('Nothing to check yet: no lab differs from the starter code.');
  });

  it('checks the begun labs, whatever the push has changed', async () => {
    const before = await git(clone, 'rev-parse', 'HEAD');
    const solution = join(root, 'solutions-private', 'lab3-failure-detector', 'solution');
    const target = join(clone, 'skeletons', 'lab3-failure-detector');
    for (const name of readdirSync(solution)) {
      const text = readFileSync(join(solution, name), 'utf8');
      // The delay grows too fast, and observers are notified twice. The submission prints and throws workflow commands.
      const wrong = text
        .replace('this.delay += this.delta;', 'this.delay += 2 * this.delta;')
        .replace('this.trusted = leader;', "if (leader < 0) throw new Error('##[error]thrown'); $&")
        .replace(
          'observer.onTrust(leader);',
          "observer.onTrust(leader); observer.onTrust(leader); console.log('A line\\n::error::I was here');",
        );
      writeFileSync(join(target, name), wrong);
    }
    await git(clone, 'add', '-A', 'skeletons');
    await git(clone, 'commit', '-qm', 'Work');
    const event = join(space, 'event.json');
    writeFileSync(event, JSON.stringify({ before, ref: 'refs/heads/main' }));
    const done = await runStep(feedback(), clone, { LABS: '', GITHUB_EVENT_PATH: event });
    expect(done.stderr).toBe('');
    expect(done.exitCode).toBe(1);
    const [first, ...lines] = done.stdout.split('\n');
    expect(first).toBe('Labs that you have begun: lab3');
    const stopped = lines.findIndex((line) => line.startsWith('::stop-commands::'));
    const resumed = lines.indexOf(`::${lines[stopped]?.split('::')[2]}::`);
    const commands = lines.flatMap((line, i) => (/^\s*::|##\[/.test(line) ? [i] : []));
    expect(commands.filter((i) => i > stopped && i < resumed).map((i) => lines[i])).toContainEqual(
      expect.stringContaining('##[error]thrown'),
    );
    expect(commands[0]).toBe(stopped);
    const annotations = commands.filter((i) => i > resumed).map((i) => lines[i] ?? '');
    const points = /(\d+) of 70 points/.exec(done.summary)?.[1];
    const total = [
      `::notice title=Autograding complete::Points ${points}/70`,
      `::notice title=Autograding report::{"totalPoints":${points},"maxPoints":70}`,
    ];
    const saved = readdirSync(join(clone, '.lab')).filter((name) => name.startsWith('lab3-'));
    for (const name of saved) rmSync(join(clone, '.lab', name));
    writeFileSync(event, JSON.stringify({ before: await git(clone, 'rev-parse', 'HEAD') }));
    const withTotal = { run: `${feedback().run} --total` };
    const unchanged = await runStep(withTotal, clone, { LABS: '', GITHUB_EVENT_PATH: event });
    expect(unchanged.stdout).toContain('its last score stands');
    expect(readdirSync(join(clone, '.lab'))).toEqual(expect.arrayContaining(saved));
    expect(unchanged.stdout).toContain([...annotations, ...total].join('\n'));
    expect([unchanged.exitCode, unchanged.output]).toEqual([1, done.output]);
    expect(annotations.length).toBeGreaterThan(0);
    for (const line of annotations)
      expect(line).toMatch(
        /^::error file=skeletons\/lab3-failure-detector\/[a-z-]+\.ts,line=\d+,col=\d+,title=/,
      );
    expect(done.summary).toMatch(/\d+ of 70 points/);
    expect(done.output).toMatch(
      /^labs=lab3\nrunners=lab3_failure_detector,lab3_leader_detector,lab3_leader_node\nlab3_failure_detector=[A-Za-z0-9+/]+=*\n/,
    );
    const files = join(clone, '.lab', 'feedback', 'lab3');
    expect(Result.parse(JSON.parse(readFileSync(join(files, 'result.json'), 'utf8'))).scope).toBe('public');
    expect(readdirSync(join(clone, '.lab')).filter((name) => name.endsWith('.json')).length).toBeGreaterThan(
      0,
    );
  });

  it('checks all changed labs after a forced push', async () => {
    // Syntax errors in all files, so that there is little to run.
    const folder = join(clone, 'skeletons', 'lab3-failure-detector');
    for (const name of readdirSync(folder)) writeFileSync(join(folder, name), 'const = 1;');
    await git(clone, 'commit', '-qam', 'Work');
    const event = join(space, 'forced.json');
    writeFileSync(event, JSON.stringify({ before: 'f'.repeat(40) }));
    const forced = await runStep(feedback(), clone, { LABS: '', GITHUB_EVENT_PATH: event });
    expect(forced.output).toMatch(/^labs=lab3\n/);
  });

  it('passes its input as one argument', async () => {
    const { exitCode, stderr } = await runStep(feedback(), clone, { LABS: '3; rm -rf /' });
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('"3; rm -rf /"')]);
  });
});

describe('autograder.py', () => {
  async function grade(assignment: string) {
    const clone = await cloneOf(handout, join(scratchFolder(), 'clone'));
    const folder = join(clone, 'skeletons', 'lab3-failure-detector');
    for (const name of readdirSync(folder)) writeFileSync(join(folder, name), 'const = 1;');
    const file = join(clone, 'result.json');
    writeFileSync(file, '{"score":70}');
    const env = {
      SCRIPT: join(root, 'grader/handout/autograder.py'),
      CLASSROOM: 'ds',
      ASSIGNMENT: assignment,
    };
    const { exitCode } = await runStep({ run: 'python3 "$SCRIPT"' }, clone, env);
    const page = join(clone, 'release-body.md');
    return {
      exitCode,
      page: existsSync(page) ? readFileSync(page, 'utf8') : undefined,
      result: existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined,
    };
  }

  it.each([
    ['lab3', 70],
    ['all-labs', 70],
  ])('exits with 0 and a score if the code of %s is broken', async (assignment, max) => {
    expect(await grade(assignment)).toMatchObject({
      exitCode: 0,
      page: expect.stringMatching(/Fix this first.*leader-node\.ts:1/s),
      result: { classroom: 'ds', assignment, score: 0, 'max-score': max },
    });
  });

  it('fails without a result if the template lacks the lab', async () => {
    expect(await grade('lab1')).toEqual({ exitCode: 1, result: undefined });
  });
});

describe('official.yml', () => {
  const path = WORKFLOWS[1]!;

  it('rejects a repository without solutions', async () => {
    const script = step(path, 'Require the staff repository');
    expect([(await runStep(script, root)).exitCode, (await runStep(script, handout)).exitCode]).toEqual([
      0, 1,
    ]);
  });

  it('installs and tests the jail', async () => {
    for (const name of ['Install', 'Allow jails', 'Set up', 'Try the jail']) {
      const { exitCode, log } = await runStep(step(path, name), root);
      expect([name, exitCode, log]).toEqual([name, 0, [expect.stringMatching(/^(npm|sudo) /)]]);
    }
  });

  it('fetches one commit and stores no token', async () => {
    const student = join(space, 'course', 'lab3-group7');
    await git(space, 'clone', '-q', '--bare', handout, student);
    const commit = await git(student, 'rev-parse', 'HEAD');
    const fetch = step(path, 'Fetch the commit, bare');
    const env = { TOKEN: 'very-secret-token', REPOSITORY: 'course/lab3-group7', COMMIT: commit };
    const { exitCode, temp, stderr, stdout } = await runStep(fetch, root, env);
    expect([exitCode, stderr, stdout]).toEqual([0, '', '']);
    const work = join(temp, 'work.git');
    expect(await git(work, 'rev-parse', 'HEAD')).toBe(commit);
    expect(readdirSync(work)).not.toContain('FETCH_HEAD');
    const secret = ['very-secret-token', Buffer.from('x-access-token:very-secret-token').toString('base64')];
    const kept = readdirSync(temp, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .filter((entry) =>
        secret.some((text) => readFileSync(join(entry.parentPath, entry.name)).includes(text)),
      );
    expect(kept).toEqual([]);
  });

  it.each([
    [{ REPOSITORY: '../x', COMMIT: 'a'.repeat(40) }, '::error::The repository is owner/name.'],
    [{ REPOSITORY: 'a/b', COMMIT: '--upload-pack=x' }, '::error::The commit is 40 hexadecimal digits.'],
  ])('rejects %j', async (env, message) => {
    const { exitCode, stdout } = await runStep(step(path, 'Fetch the commit, bare'), root, {
      TOKEN: 'x',
      ...env,
    });
    expect([exitCode, stdout]).toEqual([1, message]);
  });

  it('grades with an empty environment, logs nothing and deletes the seeds', async () => {
    const grade = step(path, 'Grade, with nothing in the environment');
    const seen = join(space, 'seen');
    // Records its arguments and environment instead of grading.
    const fake = join(space, 'staff');
    mkdirSync(join(fake, 'grader', 'bin'), { recursive: true });
    writeFileSync(
      join(fake, 'grader', 'bin', 'run.mjs'),
      `import { readFileSync, writeFileSync } from 'node:fs';
const folder = process.argv[process.argv.indexOf('--private') + 1];
writeFileSync(${JSON.stringify(seen)}, JSON.stringify({ args: process.argv.slice(2), env: process.env, seeds: readFileSync(folder + '/seeds.json', 'utf8') }));
console.log('personal data');
process.exit(Number(readFileSync(folder + '/seeds.json', 'utf8').includes('fail') ? 2 : 1));`,
    );
    const env = { COMMIT: 'a'.repeat(40), LABS: 'lab3' };
    const done = await runStep(grade, fake, { ...env, LAB_SEEDS: '{"lab3":[1]}', TOKEN: 'never' });
    expect([done.exitCode, done.stdout, done.stderr]).toEqual([0, '', '']);
    const { args, env: inside, seeds } = JSON.parse(readFileSync(seen, 'utf8'));
    expect(Object.keys(inside).sort()).toEqual(['HOME', 'LANG', 'PATH']);
    expect(seeds).toBe('{"lab3":[1]}');
    expect(args).toEqual([
      'grade',
      join(done.temp, 'work.git'),
      '--commit',
      'a'.repeat(40),
      '--lab',
      'lab3',
      '--private',
      join(done.temp, 'private'),
      '--out',
      join(done.temp, 'results'),
    ]);
    expect(existsSync(join(done.temp, 'private'))).toBe(false);
    expect((await runStep(grade, fake, { ...env, LAB_SEEDS: 'fail' })).exitCode).toBe(2);
  });
});
