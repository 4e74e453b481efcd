import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { Trace } from 'harness/runtime';
import { expect, it } from 'vitest';
import * as z from 'zod';
import { addRows, readTable, readTableFile } from '../../src/files/csv.ts';
import { parseJson, parseValidJson, readJson } from '../../src/files/json.ts';
import {
  MAX_BYTES,
  MAX_JSON_DEPTH,
  MAX_TABLE_COLUMNS,
  MAX_TABLE_LINES,
  readInput,
  tooDeepLine,
} from '../../src/files/limits.ts';
import { scratchFolder } from '../scratch-folder.ts';

function fileOf(size: number) {
  const path = join(scratchFolder(), 'input');
  writeFileSync(path, '');
  truncateSync(path, size);
  return path;
}
const nested = (depth: number, inner = '1') => '{"a":'.repeat(depth) + inner + '}'.repeat(depth);

it('reads a file up to its limit, and no larger one', () => {
  expect(readInput(fileOf(MAX_BYTES.json), 'json').length).toBe(MAX_BYTES.json);
  expect(() => readJson(fileOf(MAX_BYTES.json + 1), z.json())).toThrow(/input is too large.*16 MB/);
  const errors: string[] = [];
  readTableFile(fileOf(MAX_BYTES.table + 1), errors);
  expect(errors).toEqual([expect.stringContaining('32 MB')]);
});

it.each([
  ['lines', 'a\n'.repeat(MAX_TABLE_LINES + 1)],
  ['columns', `${'a,'.repeat(MAX_TABLE_COLUMNS)}a`],
  ['row 2', `a\n${'b'.repeat(2 ** 20 + 1)}`],
])('refuses a table because of its %s', (reason, text) => {
  const errors: string[] = [];
  readTable(Buffer.from(text), 'a.csv', errors);
  expect(errors).toEqual([expect.stringContaining(reason)]);
});

it("adds no row that it couldn't read again", () => {
  const path = fileOf(0);
  expect(() => addRows(path, ['a'], [{ a: 'b'.repeat(2 ** 21) }])).toThrow(/too long/);
  expect(readFileSync(path, 'utf8')).toBe('');
});

it('refuses deep JSON, valid or not', () => {
  for (const text of [nested(MAX_JSON_DEPTH + 1), '['.repeat(100_000)]) {
    expect(() => parseJson(`\n${text}`, 'a.json', z.json())).toThrow(/a.json, line 2: nested too deeply/);
    expect(parseValidJson(text, z.unknown())).toBeUndefined();
  }
});

it('validates a trace of the greatest depth', () => {
  const event = { type: 'deliver', from: 0, message: JSON.parse(nested(MAX_JSON_DEPTH - 4)) };
  const trace = {
    schema: 'trace/1',
    nodes: [0],
    length: 1,
    steps: [{ step: 1, time: 0, event, effects: [], clock: [1] }],
  };
  expect(parseJson(JSON.stringify(trace), 'a.json', Trace).steps).toHaveLength(1);
});

it('finds the line that is too deep after any amount of flat text', () => {
  for (const count of [49, 50, 51, 1_000_000]) {
    const flat = '"a",\n'.repeat(count);
    expect(tooDeepLine(`[[],${flat}${nested(MAX_JSON_DEPTH - 1)}]`)).toBeUndefined();
    expect(tooDeepLine(`[[],${flat}${nested(MAX_JSON_DEPTH)}]`)).toBe(count + 1);
  }
});

it('counts no brackets in strings', () => {
  fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...'[]{}"\\') }), (text) => {
      const quoted = JSON.stringify(text);
      expect(tooDeepLine(nested(MAX_JSON_DEPTH, quoted))).toBeUndefined();
      expect(tooDeepLine(`[${quoted},${nested(MAX_JSON_DEPTH)}]`)).toBe(1);
    }),
    { seed: 1 },
  );
});
