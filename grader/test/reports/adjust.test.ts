import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readTableFile } from '../../src/files/csv.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { adjust, type NewAdjustment } from '../../src/term/gradebook/decisions/adjust.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { folderWith, ROSTER, resultFiles, writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';

const given: NewAdjustment = {
  login: 'ADA',
  lab: 'lab3',
  kind: 'points',
  value: '-5',
  reason: 'said, "no"',
  by: 'ta',
  at: '2020-05-01T10:00:00Z',
};

const read = (folder: string) => readBook(folder, course2020);
const untagged = (text: string) => text.replace(/-[0-9a-f]{8}\b/g, '');
const idsIn = (folder: string) => read(folder).adjustments.map(({ id }) => untagged(id));
const textOf = (folder: string) => readFileSync(join(folder, 'adjustments.csv'), 'utf8');

describe('adjust', () => {
  it('creates the file', () => {
    const folder = folderWith({ 'roster.csv': ROSTER });
    expect(adjust(folder, course2020, [given])[0]?.id).toMatch(/^a1-/);
    expect(read(folder).adjustments).toMatchObject([
      { login: 'ada', value: '-5', source: 'adjustments.csv, row 2' },
    ]);
  });

  it('appends a row with a new id, and keeps the format of the file', () => {
    const before = '\uFEFFat;id;login;lab;kind;value;reason;by\r\n2020-04-30;a7;ada;lab3;points;2;"x;y";ta';
    const folder = folderWith({ 'roster.csv': ROSTER, 'adjustments.csv': before });
    expect(adjust(folder, course2020, [given])[0]?.id).toMatch(/^a8-/);
    adjust(folder, course2020, [{ ...given, kind: 'revoke', lab: undefined, value: 'a8' }]);
    const [header, row] = before.split('\r\n');
    expect(
      untagged(textOf(folder))
        .replace(/;k\w{12};/g, ';KEY;')
        .split('\r\n'),
    ).toEqual([
      `${header};partOf;saw;settles;key;request;requestChecksum;isPersonal;result;sheet`,
      row,
      '2020-05-01T10:00:00Z;a8;ada;lab3;points;-5;"said, ""no""";ta;;a7;;KEY;;;;;',
      '2020-05-01T10:00:00Z;a9;ada;;revoke;a8;"said, ""no""";ta;;a7 a8;;KEY;;;;;',
      '',
    ]);
    const [ada] = termOf(read(folder)).students;
    expect(ada?.grades.labs[2]?.adjustment.rows.map(({ id }) => id)).toEqual(['a7']);
  });

  const COLUMNS = ['id', 'login', 'lab', 'kind', 'value', 'reason', 'by', 'at'];
  /** A file with one row, in the formats that spreadsheets write. */
  const fileWithOneRow = fc
    .record({
      columns: fc.shuffledSubarray([...COLUMNS, 'Seen by'], { minLength: 9 }),
      delimiter: fc.constantFrom(',', ';', '\t'),
      lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
      start: fc.constantFrom('nothing', 'byte order mark', 'empty line', 'blank lines', 'separator'),
      hasLastLineEnd: fc.boolean(),
    })
    .map(({ columns, delimiter, lineEnd, start, hasLastLineEnd }) => {
      const row = { ...given, id: 'a1', login: 'ada', reason: 'first', 'Seen by': '' };
      const cells = columns.map((name) => Reflect.get(row, name) as string);
      const lines = [columns, cells].map((line) => line.join(delimiter)).join(lineEnd);
      const before = {
        nothing: '',
        'byte order mark': '\uFEFF',
        'empty line': lineEnd,
        'blank lines': `  ${lineEnd}${lineEnd}`,
        separator: `sep=${delimiter}${lineEnd}`,
      }[start];
      return `${before}${lines}${hasLastLineEnd ? lineEnd : ''}`;
    });
  const text = fc
    .array(
      fc.oneof(
        fc.constantFrom('=', '+', '-', '@', "'", '＝', ';', '\t', '\r', '\n', ' ', '"', ',', '-5', 'é'),
        fc.integer({ min: 1, max: 0xd7ff }).map((code) => String.fromCodePoint(code)),
      ),
      { minLength: 1, maxLength: 8 },
    )
    .map((parts) => parts.join(''))
    .filter((joined) => joined.trim() !== '');

  it('writes any text in any CSV format without changing it or creating a formula', () => {
    const folder = folderWith({ 'roster.csv': ROSTER, ...resultFiles({ at: '2020-07-01T10:00:00Z' }) });
    fc.assert(
      fc.property(fc.option(fileWithOneRow, { nil: '' }), text, text, (before, reason, by) => {
        rmSync(join(folder, 'adjustments.csv'), { force: true });
        if (before !== '') writeInto(folder, { 'adjustments.csv': before });
        const added = { ...given, reason, by, at: '2020-06-01' };
        const id = adjust(folder, course2020, [added])[0]?.id;
        const ids = before === '' ? ['a1'] : ['a1', 'a2'];
        expect(untagged(id)).toBe(ids.at(-1));
        expect(idsIn(folder)).toEqual(ids);
        const expected = { ...added, login: 'ada', reason: reason.trim(), by: by.trim() };
        expect(read(folder).adjustments.at(-1)).toMatchObject(expected);
        for (const cell of readTableFile(join(folder, 'adjustments.csv'), []).rows.at(-1)?.cells ?? [])
          expect(cell).not.toMatch(/(^|[;\t\r\n]\s*)[=+@＝＋＠]|[;\t\r\n]\s*[-－]|^[-－](?!\d+$)/);

        if (before === '') return;
        const left = planPurge(folder, '2020-05-02', course2020).rewritten.get('adjustments.csv');
        expect(left?.rows).toBe(1);
        writeInto(folder, { 'adjustments.csv': left?.text ?? '' });
        expect(read(folder).adjustments).toMatchObject([{ ...expected, id }]);
      }),
      { numRuns: 80 },
    );
  });

  it('adds points exactly', () => {
    const folder = folderWith({ 'roster.csv': ROSTER });
    for (const value of ['0.1', '0.2', '-100', '99.800000001'])
      adjust(folder, course2020, [{ ...given, value }]);
    const [ada] = termOf(read(folder)).students;
    expect(String(ada?.grades.labs[2]?.adjustment.points)).toBe('100000001/1000000000');
  });

  it.each<[string, Partial<NewAdjustment>, RegExp]>([
    ['non-numeric points', { value: 'many' }, /points/],
    ['more than 100 points', { value: '100.5' }, /-100 to 100/],
    ['fewer than -100 points', { value: '-101' }, /-100 to 100/],
    ['huge numbers', { value: '9'.repeat(400) }, /-100 to 100/],
    ['numbers with too many digits', { value: `1.${'0'.repeat(400)}1` }, /-100 to 100/],
    ['unknown labs', { lab: 'lab8' }, /lab8/],
    ['unknown adjustments', { kind: 'revoke', value: 'a1' }, /a1/],
    ['unknown students', { login: 'dan' }, /roster/],
    ['invalid dates', { at: '31.04.2020' }, /31\.04\.2020/],
  ])('rejects %s', (_, change, message) => {
    const folder = folderWith({ 'roster.csv': ROSTER });
    expect(() => adjust(folder, course2020, [{ ...given, ...change }])).toThrow(message);
    expect(readdirSync(folder)).toEqual(['roster.csv']);
  });
});
