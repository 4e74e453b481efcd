import { afterEach, beforeEach, expect, it } from 'vitest';
import { matchRepositories } from '../../src/platforms/github/group-repositories.ts';
import { connect, repositoryName } from '../../src/platforms/github/organization.ts';
import { FakeGitHub } from './server.ts';

let server: FakeGitHub;
beforeEach(() => {
  server = new FakeGitHub([]);
  return server.start();
});
afterEach(() => server.stop());

/** The repository of Ann and Bob's group, given the team of each repository. Cat is in another group. */
async function match(teams: Record<string, string[]>, { group = 'alpha', names = 'ds-{lab}-{owner}' } = {}) {
  for (const [name, logins] of Object.entries(teams)) server.create(name).team.push(...logins);
  const { github } = connect(server.variables);
  const nameOf = (owner: string) => repositoryName(names, { lab: 'lab3', owner });
  const target = (owner: string, ...members: string[]) => ({
    name: nameOf(owner),
    owner,
    members,
    labs: ['lab3'],
  });
  const targets = [target(group, 'Ann', 'bob'), target('beta', 'cat')];
  const found = await matchRepositories(
    github,
    { organization: 'course', names },
    await github.repositories('course'),
    targets,
  );
  return found.get(nameOf(group))?.name;
}

it.each<[Record<string, string[]>, string | undefined]>([
  [{ 'ds-lab3-group-1': ['cat'], 'ds-lab3-group-12': ['ann', 'BOB', 'ta'] }, 'ds-lab3-group-12'],
  [{ 'ds-lab3-bob': ['ann', 'bob'], 'ds-lab1-ann': ['ann'] }, 'ds-lab3-bob'],
  [{ 'ds-lab3-alpha': [], 'ds-lab3-bob': ['bob'] }, 'ds-lab3-alpha'],
  [{ 'ds-lab3-ann': ['ann'], 'ds-lab3-bob': ['bob'] }, undefined],
  [{ 'ds-lab3-group-1': ['ann', 'cat'] }, undefined],
  [{ 'ds-lab4-group-1': ['ann', 'bob'], 'ds-lab3-group-1': [] }, undefined],
])('among %j, the group has %s', async (teams, name) => {
  expect(await match(teams)).toBe(name);
});

it("does not take a personal repository for the group's", async () => {
  expect(await match({ 'labs-ann': ['ann'] }, { names: 'labs-{owner}' })).toBeUndefined();
});

it('rejects a group whose number belongs to other students on GitHub', async () => {
  await expect(match({ 'ds-lab3-group-1': ['cat'] }, { group: 'group-1' })).rejects.toThrow('groups.csv');
});
