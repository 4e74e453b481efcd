import { expect, it } from 'vitest';
import { answers, chainOf, diagnoseText, nodeWith } from '../diagnose-text.ts';

const ROLE = `class Role {
  double(n) { return [n].map((one) => one * 2)[0]; }
  triple(n) { return this.added(n); }
  added(n) { return n * 3; }
  size(list) { return list.length; }
}`;

function testsRole(student): void {
  const role = new student.A.Role();
  role.double(1);
  role.triple(1);
  role.size([]);
}

function excerptOf(value: string, passedEarlier = ['passing0', 'passing1'], editedFiles = []) {
  const members = `role = new Role();
    onRequest(client, { n }) { this.env.emit({ type: 'is', value: ${value} }); }`;
  const passing = [answers([0], 0), testsRole];
  return chainOf(nodeWith(members, `${ROLE}\nA.Role = Role;`), answers([1], 7), {
    passing,
    passedEarlier,
    editedFiles,
  });
}

it('leaves out a method that an earlier stage called and found right', async () => {
  expect(await excerptOf('this.role.double(n)', [])).toContain('in double');
  expect(await excerptOf('this.role.double(n)')).toBe('');
  expect(await excerptOf('this.role.double(n)', undefined, ['a.ts'])).toContain('in double');
});

it.each([
  ['a method that the student added', 'this.role.triple(n)', 'in added'],
  ['an exception', 'this.role.size()', 'in size, which threw'],
  ['a handler that both stages call', 'n * 5', 'in onRequest'],
])('still quotes %s', async (_, value, caption) => {
  expect(await excerptOf(value)).toContain(caption);
});

it.each([
  ['double', true],
  ['added', false],
])('says whether a place in %s was tested', async (fn, isTested) => {
  const text = nodeWith('onRequest() { this.count = 1; }', `${ROLE}\nA.Role = Role;`);
  const line = text.split('\n').findIndex((one) => one.startsWith(`  ${fn}(`)) + 1;
  const options = { passing: [testsRole], passedEarlier: ['passing0'], place: { path: 'a.ts', line, fn } };
  expect((await diagnoseText(text, answers([1], 7), options)).isPlaceTested).toBe(isTested);
});
