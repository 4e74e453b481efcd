import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatCsv, parseCsv, readTable } from '../../src/files/csv.ts';

const cell = fc.string({
  unit: fc.constantFrom('a', '1', ',', ';', '"', ' ', 'é', '€', '😀', '.', '\n', '\r', '\t', '='),
  maxLength: 5,
});

describe('CSV', () => {
  it('is read as it was written, in any style', () => {
    const style = fc.record({
      start: fc.constantFrom('', '\uFEFF'),
      delimiter: fc.constantFrom(',', ';', '\t'),
      lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
    });
    const row = fc
      .array(cell, { minLength: 3, maxLength: 3 })
      .filter((cells) => cells.join('').trim() !== '');
    const body = fc.array(row, { maxLength: 5 });
    fc.assert(
      fc.property(style, body, (written, rows) => {
        const text = formatCsv([['x', 'y', 'z'], ...rows], written);
        const read = parseCsv(Buffer.from(text), 'x.csv');
        expect(read.style).toEqual(written);
        expect(read.records.slice(1).map(({ cells }) => cells)).toEqual(rows);
        expect(
          formatCsv(
            read.records.map(({ cells }) => cells),
            read.style,
          ),
        ).toBe(text);
      }),
    );
  });

  it.each([
    ['Latin-1', Buffer.from([0x61, 0xe6]), /^x\.csv is not UTF-8; save it/],
    ['a binary file', Buffer.from('a\0'), /^x\.csv is a binary file/],
    [
      'UTF-16 without a mark',
      Buffer.from('a\næ', 'utf16le'),
      /without a byte order mark; save it as "CSV UTF-8"/,
    ],
    [
      'big-endian UTF-16 without a mark',
      Buffer.from('a\nb', 'utf16le').swap16(),
      /without a byte order mark/,
    ],
    ['UTF-16 that is cut off', Buffer.from('\uFEFFa\nb', 'utf16le').subarray(0, -1), /save it .*line 2/],
    ['an open quote', Buffer.from('a\n"b'), /^x\.csv can't be read: .*line 2/],
    ['an empty file', Buffer.from('\n'), /^x\.csv is empty/],
    ['a repeated column', Buffer.from('a,A\n'), /^x\.csv, row 1: column a/],
    ['a row with too many cells', Buffer.from('a\n1\n2,3\n'), /^x\.csv, row 3: has 2 cells/],
  ])('reports %s', (_, bytes, message) => {
    const errors: string[] = [];
    readTable(bytes, 'x.csv', errors);
    expect(errors).toEqual([expect.stringMatching(message)]);
  });
});
