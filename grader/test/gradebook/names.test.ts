import { expect, it } from 'vitest';
import { forLogin } from '../../src/term/gradebook/facts/tables/releases.ts';
import { NameMap } from '../../src/term/names.ts';

it('finds a name in any spelling', () => {
  const names = new NameMap([['Ada', 1]]).set('ADA', 2);
  expect([[...names], names.get('aDa'), names.has('adA')]).toEqual([[['ada', 2]], 2, true]);
  expect([names.delete('Ada'), names.size]).toEqual([true, 0]);
});

it('finds the entry of a release by the login in the roster', () => {
  expect(['Ada', 'bob', 'constructor'].map((login) => forLogin({ ada: 1 }, login))).toEqual([
    1,
    undefined,
    undefined,
  ]);
});
