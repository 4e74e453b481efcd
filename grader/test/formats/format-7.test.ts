import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readFailure } from '../../src/judging/result/saved-failures.ts';
import { readDraftFile } from '../../src/term/exam/saved-drafts.ts';
import { readPacket } from '../../src/term/exam/saved-packet.ts';
import { formatScores, readResultFile } from '../../src/term/gradebook/facts/results/result-file.ts';
import { upgradeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { formatVersionOf } from '../../src/term/gradebook/folder/folder-format.ts';
import { folderWith, resultOf } from '../gradebook/folders.ts';

const fileWith = (json) => join(folderWith({ 'a.json': JSON.stringify(json) }), 'a.json');
const readScores = (file) => JSON.parse(formatScores(readResultFile(file)));
const failure = { kind: 'property', message: 'wrong', counterexample: [] };

it.each([
  ['lab-failure', 6, readFailure, { lab: 'lab3', check: 'a', fresh: false, failure }],
  ['lab-failure', 9, readFailure, { lab: 'lab3', check: 'a', fresh: false, failure }],
  ['lab-scores', 6, readScores, { ...resultOf({ at: '2020-01-20T10:00:00Z' }), digest: 'a'.repeat(64) }],
  ['lab-scores', 8, readScores, { ...resultOf({ at: '2020-01-20T10:00:00Z' }), digest: 'a'.repeat(64) }],
  ['oral-packet', 6, readPacket, { lab: { id: 'lab3' }, group: { name: 'north' }, questions: [] }],
  ['oral-packet', 9, readPacket, { lab: { id: 'lab3' }, group: { name: 'north' }, questions: [] }],
  [
    'oral-draft',
    5,
    readDraftFile,
    { by: 'Tia', known: [], seconds: 9, answers: {}, note: 'late', comment: '', outcome: '' },
  ],
])('reads %s/%d as its latest version, and refuses a newer one', (format, version, read, data) => {
  const named = (number) => ({ ...data, schema: `${format}/${number}` });
  expect(read(fileWith(named(version)))).toEqual(
    named({ 'oral-draft': 8, 'oral-packet': 12, 'lab-failure': 12 }[format] ?? 10),
  );
  expect(() => read(fileWith(named(14)))).toThrow('update the tool');
});

it.each([7, 9, 10, 11])('upgrades a private folder of format %d', (version) => {
  const folder = folderWith({ 'format.json': `{"schema":"lab-private-folder/${version}"}` });
  upgradeFolder(folder);
  expect(formatVersionOf(folder)).toBe(13);
});
