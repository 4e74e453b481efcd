import { expect, it } from 'vitest';
import { requireListedAccounts } from '../../src/platforms/github/accounts.ts';
import { bookOf } from '../gradebook/folders.ts';

it("refuses a login that belongs to another account than the roster's", () => {
  const book = bookOf({ 'roster.csv': 'login,github_id\nAnn,7\nbob,\n' });
  const check = (id: number) => () =>
    requireListedAccounts(book, [
      { login: 'ann', id },
      { login: 'bob', id: 9 },
    ]);
  expect(check(7)).not.toThrow();
  expect(check(8)).toThrow('ann has the github_id 7 in the roster, but 8 on GitHub');
});
