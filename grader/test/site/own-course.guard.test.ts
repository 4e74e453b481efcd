import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { beforeEach, expect, it, vi } from 'vitest';
import { createLab } from '../../src/authoring/lab/new-lab.ts';
import { writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';

const LAB = 'labs/lab12-votes';
const SECRET =
  'if (owed<amount && ledger.debts.has(account)) return ledger.settle(account, owed<<rate, amount<fee);';
let course = '';
let site = '';
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const PROGRAM = join(toolRoot(), 'grader/bin/ds-labs.mjs');
const publish = () =>
  execa(process.execPath, [PROGRAM, 'handout', '--site', site], { cwd: course, reject: false });

beforeEach(() => {
  course = scratchFolder();
  site = join(scratchFolder(), 'site');
  vi.stubEnv('DS_LABS_COURSE', course);
  writeInto(course, { 'labs/course.json': read(toolRoot(), 'labs/course.json') });
  createLab(course, 'lab12-votes');
  writeInto(course, { 'solutions-private/lab12-votes/solution/a.ts': `export function pay() { ${SECRET} }` });
});

it("has a course's own lab by default, with the lecturer's text and further pages", async () => {
  appendFileSync(join(course, LAB, 'README.md'), '\nRead [my notes](notes.md).\n');
  writeInto(course, { [`${LAB}/notes.md`]: '# Notes' });
  const { exitCode, stdout, stderr } = await publish();
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toMatch(/site: lab12, \d+ pages/);
  expect(read(site, 'index.html')).toContain(`href="${LAB}/README.html"`);
  expect(read(site, LAB, 'README.html')).toContain('<a href="notes.html">my notes</a>');
});

it.each([
  ['a handout', 'README.md', `\n\`\`\`\n${SECRET}\n\`\`\`\n`],
  ['character references', 'README.md', `\n${SECRET.replaceAll('<', '&lt;')}\n`],
  ['a picture', 'run.svg', `<svg><text>${SECRET.replaceAll('<', '&lt;')}</text></svg>`],
])('writes nothing if a solution is in %s', async (_, file, text) => {
  appendFileSync(join(course, LAB, 'README.md'), '\n![A run](run.svg)\n');
  appendFileSync(join(course, LAB, file), text);
  const { exitCode, stderr } = await publish();
  expect(stderr).toContain('code of solutions-private/lab12-votes/solution/a.ts');
  expect(exitCode).toBe(2);
  expect(existsSync(site)).toBe(false);
});
