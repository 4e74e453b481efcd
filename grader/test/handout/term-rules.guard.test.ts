import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it, vi } from 'vitest';
import { COURSE_ID_FILE, newCourseIdText } from '../../src/term/gradebook/folder/course-id.ts';
import { folderWith } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { command, commandWith, root } from './handout.ts';

const RULES = JSON.stringify({
  title: 'Evening class',
  timeZone: 'Europe/Oslo',
  passAbove: 73,
  lastDay: '2026-04-22T23:59',
  slipDays: { free: 0, percentPerExtraDay: 10 },
  labs: [
    {
      id: 'lab3',
      title: 'Leader election',
      work: 'individual',
      grading: 'points',
      weight: 1,
      hours: [10, 15],
      deadline: '2026-01-22T23:59',
    },
  ],
});

async function run(...args: string[]) {
  const ran = await commandWith({ LABS_PRIVATE: folderWith({ 'course.json': RULES }) }, root, ...args);
  expect(ran).toMatchObject({ exitCode: 0, stderr: expect.stringContaining('not from labs/course.json') });
  return ran.stdout;
}

it('rules and the assignment repository have the rules and labs of a private course.json', async () => {
  const out = join(scratchFolder(), 'out');
  const read = (path: string) => readFileSync(join(out, path), 'utf8');
  const printed = await run('rules');
  await run('handout', '--out', out);
  expect(printed).toMatch(/22 Jan/);
  expect(read('RULES.md').trimEnd()).toBe(printed);
  expect(read('labs/course.json')).toBe(RULES);
  expect(JSON.parse(read('handout.json')).labs).toEqual(['lab3']);
});

it('the commands that handout prints work as typed, and the rules follow the platform', async () => {
  const course = JSON.parse(RULES);
  const labs = ['lab1', 'lab3', 'lab4'].map((id) => ({ ...course.labs[0], id }));
  const folder = folderWith({ 'course.json': JSON.stringify({ ...course, labs }) });
  const out = join(scratchFolder(), "Ann's labs");
  const read = (path: string) => readFileSync(join(out, path), 'utf8');
  const handOut = (lab: string) => command(root, 'handout', '--out', out, '--lab', lab, '--private', folder);
  const typeLastLine = (screen: string) =>
    execa(screen.split('\n').at(-1).replace('npm run handout --', 'node grader/bin/run.mjs handout'), {
      cwd: root,
      shell: true,
    });

  const first = await handOut('1');
  expect(read('RULES.md') + read('README.md')).not.toMatch(/GitHub|push/);
  await typeLastLine(first.stdout);
  expect(JSON.parse(read('handout.json')).labs).toEqual(['lab1', 'lab3']);

  writeFileSync(join(folder, 'github.json'), '{ "organization": "course", "names": "{lab}-{owner}" }');
  const refused = await handOut('4');
  expect(refused.exitCode).toBe(2);
  await typeLastLine(refused.stderr);
  expect(JSON.parse(read('handout.json')).labs).toEqual(['lab1', 'lab3', 'lab4']);
  expect(read('RULES.md')).toContain('each push to the default branch');
});

it('the site has its title', async () => {
  const site = join(scratchFolder(), 'site');
  await run('handout', '--site', site);
  expect(readFileSync(join(site, 'index.html'), 'utf8')).toContain('Evening class');
});

it("Gradescope's autograder has its passing score", async () => {
  const zip = join(scratchFolder(), 'lab3.zip');
  await run('handout', '--gradescope', '--lab', '3', '--out', zip);
  const files = unzipSync(readFileSync(zip), { filter: ({ name }) => name.endsWith('.json') });
  expect(Object.values(files).some((bytes) => /"passAbove": ?73/.test(strFromU8(bytes)))).toBe(true);
});

it.each(['handout --gradescope --hidden --out a.zip', 'repositories create --org course'])(
  "%s refuses another course's private folder",
  async (command) => {
    const term = JSON.stringify({ schema: 'lab-term/12', courseId: 'theirs' });
    const folder = folderWith({ 'course.json': RULES, 'term.json': term });
    const [course, here] = [folderWith({ [COURSE_ID_FILE]: newCourseIdText() }), scratchFolder()];
    for (const name of ['labs', 'skeletons', 'solutions-private/lab3-failure-detector'])
      cpSync(join(root, name), join(course, name), { recursive: true });
    vi.stubEnv('DS_LABS_COURSE', course);
    const { stderr, exitCode } = await runCommand(
      here,
      ...command.split(' '),
      '--lab',
      '3',
      '--private',
      folder,
    );
    expect(stderr).toContain('belongs to another course');
    expect([exitCode, readdirSync(here), existsSync(join(folder, 'seeds.json'))]).toEqual([2, [], false]);
  },
);
