import { beforeAll, describe, expect, it } from 'vitest';
import { installTool, root, run, tarball } from './installed-tool.ts';

const { home, course, dsLabs, expectAllPointsInJail } = installTool(tarball);

describe('a course with our solutions', () => {
  beforeAll(async () => {
    await run(home, ['npx', 'ds-labs', 'init', 'my course', '--staff', root]);
    // The starter code of a new lab must pass the scan for our secrets too.
    await dsLabs('new-lab lab12-broadcast');
  });

  it('gives the editor the types of the private files', () => run(course, ['npm', 'run', 'check:types']));

  it('runs the hidden checks too', async () => {
    const { stdout } = await dsLabs('lab3 --check --json', 1);
    expect(JSON.parse(stdout)).toMatchObject({ points: 0, scope: 'all' });
  });

  it('hands out a repository without our secrets', () => dsLabs('handout --out ../students'));

  it("grades Lab 2 in the jail, which also needs Node's types and inner jails", () =>
    expectAllPointsInJail(2, 'solutions-private/lab2-networking/solution'));
});
