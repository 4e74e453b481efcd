import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { parseJson } from '../../src/files/json.ts';
import { jsonLines } from '../../src/files/json-lines.ts';

const Lab = z.object({ labs: z.array(z.object({ id: z.string(), points: z.number() })) });

describe('an error in a JSON file', () => {
  it.each([
    [
      'a wrong value',
      '{\n "labs": [\n  {"id": "lab1",\n   "points": "5"}]}',
      /^x\.json, line 4: labs\.0\.points: /,
    ],
    ['a missing value', '{\n "labs": [\n  {"id": "lab1"}]}', /^x\.json, line 3: labs\.0\.points: /],
    ['a missing comma', '{\n "labs": []\n "x": 1}', /^x\.json, line 3: invalid JSON/],
    ['a missing end', '{\n "labs": [', /^x\.json, line 2: invalid JSON/],
  ])('has the line of %s', (_, text, message) => {
    expect(() => parseJson(text, 'x.json', Lab, { advice: 'Fix it.' })).toThrow(message);
    expect(() => parseJson(text, 'x.json', Lab, { advice: 'Fix it.' })).toThrow(/\nFix it\.$/);
  });
});

describe('jsonLines', () => {
  it('accepts all JSON, and finds the line of each key', () => {
    fc.assert(
      fc.property(fc.dictionary(fc.stringMatching(/^[a-z]+$/), fc.jsonValue()), (value) => {
        const text = JSON.stringify(value, null, 1);
        const { lines, invalidLine } = jsonLines(text);
        expect(invalidLine).toBeUndefined();
        for (const key of Object.keys(value))
          expect(text.split('\n')[(lines.get(key) ?? 0) - 1]).toContain(JSON.stringify(key));
      }),
    );
  });

  it('rejects the same texts as JSON.parse', () => {
    const part = fc.constantFrom('{', '}', '[', ']', ',', ':', '"a"', '1', '01', '-', 'null', ' ', '\n', '"');
    fc.assert(
      fc.property(fc.array(part, { maxLength: 7 }), (parts) => {
        let isValid = true;
        try {
          JSON.parse(parts.join(''));
        } catch {
          isValid = false;
        }
        expect(jsonLines(parts.join('')).invalidLine === undefined).toBe(isValid);
      }),
      { numRuns: 500 },
    );
  });
});
