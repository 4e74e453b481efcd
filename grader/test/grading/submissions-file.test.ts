import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { addLines, type SubmissionLine } from '../../src/term/grading/submissions-file.ts';
import { folderWith } from '../gradebook/folders.ts';

const line: SubmissionLine = {
  lab: 'lab3',
  owner: 'alpha',
  repository: 'r',
  commit: 'c1',
  submittedAt: '2026-02-20T10:00:00Z',
  timeSource: 'push',
  sequence: 0,
  codeHash: 'h',
};

function afterAdding(text: string) {
  const folder = folderWith({ 'submissions.csv': text });
  addLines(folder, [line]);
  addLines(folder, [line]);
  return readFileSync(join(folder, 'submissions.csv'), 'utf8');
}

describe('adding collected pushes to submissions.csv', () => {
  it('keeps the rows, columns, order and style that staff wrote', () => {
    const header = '\uFEFFOwner;lab;Note;repository;commit;submitted at;timeSource;sequence';
    const rows = [
      'bob;Lab 3;"by mail; late";mail/2;;2026-02-21T10:00:00+01:00;staff;',
      'bob;3;;mail/1;;2026-02-20T10:00:00Z;staff;',
      'cat;3;ask her;mail/3;;;;',
      'alpha;3;;r;c0;2026-01-01T10:00:00Z;commit-unverified;0',
    ];
    expect(afterAdding([header, ...rows].join('\r\n')).split('\r\n')).toEqual([
      `${header};codeHash;writtenAt`,
      ...rows.map((row) => `${row};;`),
      'alpha;lab3;;r;c1;2026-02-20T10:00:00Z;push;0;h;',
      '',
    ]);
  });

  it('recognizes a push that is written differently, and adds its hash', () => {
    const header = 'lab,owner,repository,commit,submittedAt,timeSource,sequence';
    const row = 'Lab 3,Alpha,r,C1,2026-02-20T11:00:00+01:00,push,';
    expect(afterAdding(`${header}\n${row}\n`)).toBe(`${header},codeHash,writtenAt\n${row},h,\n`);
  });
});
