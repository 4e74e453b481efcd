import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { scratchFolder } from '../scratch-folder.ts';
import { exerciseOf, missingFiles } from '../site/read-site.ts';
import { installTool, run, tarball } from './installed-tool.ts';

const NEW_SOLUTION = 'solutions-private/lab12-broadcast/solution';
const { home, course, npx, dsLabs, expectAllPointsInJail } = installTool(tarball);

describe('a course without our solutions', () => {
  beforeAll(async () => {
    await run(home, ['npx', 'ds-labs', 'init', 'my course']);
    await npx('new-lab lab12-broadcast');
  });

  it('gives the editor the types of all labs', () => run(course, ['npm', 'run', 'check:types']));

  it('checks the starter code, also from a subfolder', async () => {
    const { stdout } = await npx('lab3 --check --json', 1, join(course, 'skeletons'));
    expect(JSON.parse(stdout)).toMatchObject({ points: 0, scope: 'public' });
  });

  it('makes a site with its own lab', async () => {
    const site = join(scratchFolder(), 'site');
    await run(course, ['npm', 'run', 'handout', '--', '--site', site, '--lab', '1,12']);
    expect([exerciseOf(site, 'lab12').site.isCourse, missingFiles(site)]).toEqual([true, []]);
  });

  it('hands out a repository that works without the package', async () => {
    const out = join(scratchFolder(), 'students');
    await run(course, ['npm', 'run', 'handout', '--', '--out', out]);
    await run(out, ['npm', 'ci']);
    cpSync(join(course, NEW_SOLUTION), join(out, 'skeletons/lab12-broadcast'), { recursive: true });
    await run(out, ['npm', 'run', 'lab12', '--', '--check']);
  });

  it('grades in the jail', () => expectAllPointsInJail(12, NEW_SOLUTION));

  it('audits the new lab', () => dsLabs('audit lab12'));

  it('writes an autograder for Gradescope', async () => {
    await dsLabs('handout --gradescope --lab 12');
    expect(existsSync(join(home, 'lab12-autograder.zip'))).toBe(true);
  });

  it.each([
    ['bench sim', /checkout/],
    ['demo', /solutions/],
    ['audit lab3', /solutions/],
    ['lab3 --check --solution', /solutions/],
  ])('says what `%s` lacks', async (words, message) => {
    const { stderr } = await dsLabs(words, 2);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/Internal error|ENOENT/);
  });
});
