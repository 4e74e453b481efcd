/** Lab 6 has its folders in every course, but only some courses list it. */
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { toolRoot } from 'harness/runtime';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { courseFiles } from '../../src/authoring/course/course-files.ts';
import { writeAll } from '../../src/authoring/course/create-course.ts';
import { POLICIES } from '../../src/authoring/course/policies.ts';
import { builtPart, labFolders, prebuiltFiles } from '../../src/course/built-labs.ts';
import { labNumbers, readLab } from '../../src/course/catalogue.ts';
import { solutionOf } from '../cli/submissions.ts';
import { FakeGitHub } from '../github/server.ts';
import { folderWith, ROSTER } from '../gradebook/folders.ts';
import { POLICY_2020 } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const FIVE = ['lab1', 'lab2', 'lab3', 'lab4', 'lab5'];
const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** A staff course that lists these labs, without the files whose paths match `deleted`. */
function courseWith(ids: readonly string[], deleted?: RegExp): string {
  const root = join(scratchFolder(), 'course');
  writeAll(root, new Map([...courseFiles(toolRoot())].filter(([path]) => !deleted?.test(path))));
  symlinkSync(join(toolRoot(), 'node_modules'), join(root, 'node_modules'), 'junction');
  // Built labs don't depend on where their course is.
  for (const folder of labFolders()) builtPart(folder, 'lab');
  prebuiltFiles(labNumbers().map(readLab));
  cpSync(join(toolRoot(), '.lab/built'), join(root, '.lab/built'), {
    recursive: true,
    filter: (path) => !/(\.scratch|outcomes)$/.test(path),
  });
  const policy = readJson(root, 'labs/course.json');
  const labs = [...policy.labs, { ...policy.labs.at(-1), id: 'lab6', title: 'Raft' }];
  const listed = labs.filter(({ id }) => ids.includes(id));
  writeFileSync(join(root, 'labs/course.json'), JSON.stringify({ ...policy, searchFactor: 1, labs: listed }));
  return root;
}

const dsLabs = (cwd: string, ...args: string[]) =>
  execa(process.execPath, [join(toolRoot(), 'grader/bin/ds-labs.mjs'), ...args], {
    cwd,
    reject: false,
    env: { GITHUB_EVENT_PATH: undefined, GITHUB_STEP_SUMMARY: undefined, GITHUB_OUTPUT: undefined },
  });

describe("a course that doesn't list Lab 6", () => {
  it('leaves it out of the grading of a submission', async () => {
    const [submission, folder] = [scratchFolder(), scratchFolder()];
    for (const lab of ['lab3-failure-detector', 'lab6-raft'])
      cpSync(join(toolRoot(), 'skeletons', lab), join(submission, 'skeletons', lab), { recursive: true });
    const options = ['--private', folder, '--sandbox', 'none', '--json'];
    const { stdout } = await runCommand(folder, 'grade', submission, ...options);
    expect(JSON.parse(stdout)).toMatchObject({ lab: { id: 'lab3' } });
    expect(Object.keys(readJson(folder, 'seeds.json'))).toEqual([...FIVE, 'pseudonyms']);
  });

  it('leaves it out of the feedback and its total', async () => {
    const { stdout } = await dsLabs(courseWith(['lab3']), 'feedback', '--lab', 'all', '--total');
    expect(stdout).toMatch(/^All labs: lab3$/m);
    expect(stdout).not.toContain('lab6');
  });

  it.each(['collect', 'deadline'])('rejects it in %s, before it contacts GitHub', async (name) => {
    const github = new FakeGitHub([]);
    await github.start();
    onTestFinished(() => github.stop());
    for (const [variable, value] of Object.entries(github.variables)) vi.stubEnv(variable, value);
    const folder = folderWith({ 'course.json': POLICY_2020, 'roster.csv': ROSTER });
    const options = ['--lab', '6', '--org', 'course', '--private', folder];
    expect(await runCommand(folder, name, ...options)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('lab6 is not part of the course'),
    });
  });

  it('still checks it', async () => {
    const { stdout, exitCode } = await runCommand(scratchFolder(), 'lab6', '--check', '--json');
    expect([exitCode, JSON.parse(stdout)]).toMatchObject([1, { lab: { id: 'lab6' }, points: 0 }]);
  });
});

describe('a course that lists Lab 6', () => {
  it('hands it out after Lab 5', async () => {
    const out = join(scratchFolder(), 'students');
    const root = courseWith([...FIVE, 'lab6']);
    expect(await dsLabs(root, 'handout', '--out', out)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(readJson(out, 'handout.json').labs).toEqual([...FIVE, 'lab6']);
  });

  it('hands it out and grades it without the folders of Lab 5', async () => {
    const ids = [...FIVE.slice(0, 4), 'lab6'];
    const root = courseWith(ids, /\/lab5-/);
    const [out, zip] = [join(scratchFolder(), 'students'), join(scratchFolder(), 'lab6.zip')];
    expect(await dsLabs(root, 'handout', '--out', out)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(readJson(out, 'handout.json').labs).toEqual(ids);
    expect(existsSync(join(out, 'labs/bank-common'))).toBe(true);

    const written = await dsLabs(root, 'handout', '--gradescope', '--lab', '6', '--out', zip);
    expect(written).toMatchObject({ exitCode: 0, stderr: '' });
    expect(Object.keys(unzipSync(readFileSync(zip)))).toContainEqual(expect.stringContaining('lab6-raft'));

    const options = ['--lab', '6', '--private', scratchFolder(), '--json'];
    const { stdout } = await dsLabs(root, 'grade', solutionOf(6), ...options);
    expect(JSON.parse(stdout)).toMatchObject({
      points: 100,
      unofficial: [],
      grading: { sandbox: 'bubblewrap' },
    });
  });
});

describe('a course that staff have edited', () => {
  function edit(root: string, change): void {
    const course = readJson(root, 'labs/course.json');
    change(course);
    writeFileSync(join(root, 'labs/course.json'), JSON.stringify(course));
  }
  function run(root: string, ...args: string[]) {
    vi.stubEnv('DS_LABS_COURSE', root);
    onTestFinished(() => void vi.unstubAllEnvs());
    return runCommand(root, ...args);
  }

  it('keeps a lab in the repository until it is no longer listed', async () => {
    const [root, out] = [courseWith(['lab2', 'lab3'], /\/lab[1456]-/), join(scratchFolder(), 'students')];
    const guide = join(root, 'docs/for-students/getting-started.md');
    writeFileSync(guide, "$ npm run lab1 -- --check in skeletons/lab1-…/, up to 5 of a lab's 100 points");
    await run(root, 'handout', '--out', out, '--lab', '2');
    expect((await run(root, 'handout', '--update', out, '--lab', '3')).stdout).toContain('Added Lab 3.');
    expect(readJson(out, 'handout.json').labs).toEqual(['lab2', 'lab3']);
    edit(root, ({ labs }) => labs.shift());
    expect((await run(root, 'handout', '--update', out)).stdout).toContain('Removed Lab 2, because');
    expect(['labs', 'skeletons'].map((top) => existsSync(join(out, top, 'lab2-networking')))).toEqual([
      false,
      true,
    ]);
    expect(readFileSync(guide.replace(root, out), 'utf8')).toBe(
      "$ npm run lab3 -- --check in skeletons/lab3-…/, up to 30 of a lab's 100 points",
    );
  });

  it('is refused by all commands for an unknown stage, while a stored term still opens', async () => {
    const root = courseWith(FIVE);
    edit(root, (course) => {
      course.year = 2020;
      course.labs[4].stages = { forgeting: 0 };
    });
    const term = (files = {}) => ['report', '--private', folderWith({ 'roster.csv': ROSTER, ...files })];
    for (const args of [
      ['rules'],
      ['handout', '--lab', '2', '--out', scratchFolder()],
      ['lab1', '--check'],
      term(),
    ])
      expect(await run(root, ...args)).toMatchObject({
        exitCode: 2,
        stdout: '',
        stderr: expect.stringContaining('no stage "forgeting"'),
      });
    const stored = term({ 'course.json': readFileSync(join(root, 'labs/course.json'), 'utf8') });
    expect(await run(root, ...stored)).toMatchObject({ stderr: '' });
    const saved = JSON.stringify(readJson(root, 'labs/course.json'), (key, value) =>
      key === 'stages' ? undefined : value,
    );
    expect(await run(root, ...term({ 'released-course.json': saved }))).toMatchObject({ stderr: '' });
  });

  it('gets warnings of a low passing score and a missing lab, which no preset gets', async () => {
    const root = courseWith(FIVE);
    edit(root, ({ labs }) => {
      Object.assign(labs[0], { grading: 'practice', passAt: 10 });
      labs[1].passAt = 60;
      labs[4].id = 'lab12';
    });
    expect(await run(root, 'rules')).toMatchObject({
      exitCode: 0,
      stderr: expect.stringMatching(/lab12 has no folder.*may pass Lab 2\..*"passAt": 61/s),
    });
    for (const name of POLICIES) {
      cpSync(
        join(toolRoot(), `grader/course-template/policies/${name}.json`),
        join(root, 'labs/course.json'),
      );
      expect(await run(root, 'rules')).toMatchObject({ exitCode: 0, stderr: '' });
    }
  });
});
