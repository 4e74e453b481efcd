/** The laws of the marking sheet: an exam has one outcome, and no grade is final before that is imported. */
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { importMarks } from '../../src/term/exam/marking.ts';
import { FORMAT_FILE } from '../../src/term/gradebook/folder/folder-format.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { Uploads } from '../gradebook/doubt.ts';

afterEach(() => vi.useRealTimers());

const SHEET = 'oral/marking.csv';

/** Ada has full points in both labs, and a row for each. */
class Examined extends Uploads {
  constructor() {
    super({ finalGrade: undefined });
    this.upload('lab3', '2020-02-05T12:00', 100)
      .upload('lab4', '2020-02-19T12:00', 100)
      .at('2020-05-30T12:00');
    // The first decision gives the folder today's format.
    this.decide('note', 'lab3', '');
  }

  /** Each row is an outcome, a date and points. */
  fill(...rows: string[]) {
    const lines = rows.map((row, i) => `lab${3 + i}/ada/ada,Asked,ta,${row}\n`);
    return this.write(SHEET, `packet,reason,by,outcome,at,points\n${lines.join('')}`);
  }

  import() {
    return importMarks(this.folder, this.course, join(this.folder, SHEET), new Date().toISOString()).rows;
  }

  get outcome() {
    const { isFinal, grades } = this.ada();
    return { isFinal, passed: grades.labPartPassed };
  }
}

it('decides by the last attempt, whichever rows have it, and only once it is imported', () => {
  const attempt = fc.record({
    outcome: fc.constantFrom('passed', 'failed'),
    rows: fc.constantFrom([0], [1], [0, 1]),
  });
  fc.assert(
    fc.property(fc.array(attempt, { minLength: 2, maxLength: 4 }), (attempts) => {
      const one = new Examined();
      const sheet = [',,', ',,'];
      for (const [i, { outcome, rows }] of attempts.entries()) {
        for (const row of rows) sheet[row] = `${outcome},2020-05-1${i},`;
        expect(one.fill(...sheet).outcome).toEqual({ isFinal: false, passed: undefined });
        one.import();
        expect(one.outcome).toEqual({ isFinal: true, passed: outcome === 'passed' });
        expect(one.import()).toEqual([]);
      }
    }),
    { seed: 147, numRuns: 15 },
  );
});

it.each(['2020-05-10', ''])('refuses two outcomes of one exam (date: "%s")', (at) => {
  const one = new Examined().fill(`passed,${at},`, `failed,${at},`);
  expect(() => one.import()).toThrow(/row 3: an oral exam has one grade.*row 2/);
  expect(one.book().adjustments.map(({ kind }) => kind)).toEqual(['note']);
});

it('follows corrections of the same day, and fails again if the pass is revoked', () => {
  const one = new Examined();
  one.fill(',,', 'failed,2020-05-10,').import();
  const [pass] = one.fill('passed,2020-05-10,', ',,').import();
  expect(one.outcome.passed).toBe(true);
  one.decide('revoke', undefined, pass.id);
  expect(one.outcome).toEqual({ isFinal: true, passed: false });
});

it('keeps a pass when an earlier failure in another lab is imported after it', () => {
  const one = new Examined();
  const [pass] = one.fill('passed,2020-05-17,', ',,').import();
  one.fill('passed,2020-05-17,', 'failed,2020-05-10,').import();
  expect(one.outcome).toEqual({ isFinal: true, passed: true });
  expect(one.import()).toEqual([]);
  one.decide('revoke', undefined, pass.id);
  expect(one.outcome.passed).toBe(false);
});

it('ends a failure in another lab with a pass that is recorded by hand', () => {
  const one = new Examined();
  one.fill(',,', 'failed,2020-05-10,').import();
  one.decide('oral-passed', 'lab3', '');
  expect(one.outcome).toEqual({ isFinal: true, passed: true });
});

it.each([
  ['points', 'packet,outcome,points\nlab3/ada/ada,,-5\n'],
  ['a misspelled outcome', 'packet,outcome\nlab3/ada/ada,fial\n'],
  ['a misspelled packet', 'packet,outcome\nlab3/ada/aad,failed\n'],
  ['a damaged file', 'packet,outcome,outcome\n'],
])('keeps the grade open for %s, and names the import', (_, text) => {
  const one = new Examined().write(SHEET, text);
  expect(one.outcome.isFinal).toBe(false);
  expect(one.ada().labs[0].blockers[0].text).toMatch(/^oral\/marking\.csv.* import \S+marking\.csv/);
});

it('leaves a grade of an earlier version final, until the sheet changes', () => {
  const one = new Examined();
  for (const lab of ['lab3', 'lab4'])
    release(one.book(), { lab, by: 'ta', at: '2020-05-01T10:00:00Z', reveal: false });
  one.fill('failed,2020-05-10,').write(FORMAT_FILE, one.read(FORMAT_FILE).replace(/\b13\b/, '11'));
  expect(one.outcome).toEqual({ isFinal: true, passed: true });
  one.decide('note', 'lab3', '');
  expect(one.read('waivers.jsonl')).toContain('read-marks');
  expect(one.outcome).toEqual({ isFinal: true, passed: true });
  expect(one.fill('failed,2020-05-11,').outcome.isFinal).toBe(false);
});
