import { describe, expect, it } from 'vitest';
import { readBook } from '../../src/term/gradebook/book.ts';
import { termOf } from '../../src/term/gradebook/term.ts';
import { groupFailures } from '../../src/term/pages/failures.ts';
import { findIssues } from '../../src/term/pages/issues.ts';
import { folderWith, ROSTER, resultFiles, resultOf } from '../gradebook/folders.ts';
import { course2020, oslo } from '../gradebook/records.ts';
import { failed } from './results.ts';

const at = oslo('2020-01-20T12:00');

it('lists an issue once for all labs and members, the most urgent issue first', () => {
  const files = {
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,north,bob\n',
    'adjustments.csv': 'id,login,lab,kind,value,reason,by,at\n1,Cleo,,misconduct,,r,ta,2020-05-01\n',
    'regrade-requests.json': JSON.stringify([
      { lab: 'lab3', owner: 'north', issue: 1, url: 'u', by: 'bob', at, check: 'x', reason: 'why' },
    ]),
    ...resultFiles({ lab: 'lab3', owner: 'north', at }),
  };
  const { students } = termOf(readBook(folderWith(files), course2020));
  const pair = { left: 'north', right: 'Cleo (aaaaaaa)', similarity: 0.9, overlap: 9 };
  const issues = findIssues(students, ['lab1', 'lab3'], new Map([['lab3', [pair, pair]]]));
  expect(issues.map(({ kind, labs, works }) => [kind, labs, works.map(({ owner }) => owner)])).toEqual([
    ['regrade', ['lab3'], ['north']],
    ['blocker', ['lab1', 'lab3'], ['Cleo']],
    ['similar', ['lab3'], ['Cleo', 'north']],
  ]);
});

describe('failures', () => {
  const check = (id: string, points: number, line: number) => {
    const place = { path: 'a.ts', line, column: 1, fn: 'f' };
    return failed(0, points, { id, failure: { kind: 'thrown', message: 'm', place, counterexample: [] } });
  };

  it('are grouped by cause, the most expensive first', () => {
    const checks = [check('a', 5, 1), check('b', 3, 2), check('c', 4, 2)];
    const groups = groupFailures(resultOf({ more: { checks } }));
    expect(groups.map(({ checks: [{ id }], lost }) => [id, lost])).toEqual([
      ['b', 7],
      ['a', 5],
    ]);
  });
});
