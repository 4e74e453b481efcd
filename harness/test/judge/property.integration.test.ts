import { describe, expect, it } from 'vitest';
import { judgeTexts } from './judge-texts.ts';

const checks = (...lines: string[]) =>
  `import { expect, fc, labTest, listener, property } from 'harness/author';\n${lines.join('\n')}`;

describe('a property', () => {
  const sumCheck = checks(
    `labTest('sum', property([fc.array(fc.nat(100))], (student, list) => {
      expect(new student.Subject().sum(list), 'the sum').toBe(list.reduce((a, b) => a + b, 0));
    }, { runs: 200 }));`,
  );
  const ignoresAbove = (limit: number) =>
    `export class Subject { sum(list: number[]) { console.log('sum of', list.length); return list.reduce((a, b) => a + (b > ${limit} ? 0 : b), 0); } }`;

  it('runs the given number of times if it holds', async () => {
    const { outcomes } = await judgeTexts(ignoresAbove(100), sumCheck);
    expect(outcomes).toMatchObject([{ id: 'sum', verdict: 'pass', runs: 200 }]);
  });

  it('shrinks to the smallest failing values', async () => {
    const { outcomes } = await judgeTexts(ignoresAbove(36), sumCheck);
    expect(outcomes).toMatchObject([
      {
        verdict: 'fail',
        output: 'sum of 1\n',
        failure: {
          message: 'the sum',
          expected: '37',
          received: '0',
          counterexample: ['const subject = new Subject()', 'subject.sum([37]) // → 0'],
          seed: 1,
        },
      },
    ]);
  });

  it('depends only on the seed', async () => {
    const runs = async (seed: number) => {
      const { outcomes } = await judgeTexts(ignoresAbove(90), sumCheck, { job: { seeds: [seed] } });
      return { ...outcomes[0], ms: 0 };
    };
    const first = await runs(7);
    expect(await runs(7)).toEqual(first);
    expect((await runs(8)).runs).not.toBe(first.runs);
  });

  it('runs with every seed', async () => {
    const { outcomes } = await judgeTexts(ignoresAbove(100), sumCheck, { job: { seeds: [1, 2, 3] } });
    expect(outcomes[0]?.runs).toBe(600);
  });
});

describe('a run', () => {
  it('logs the fields that the check sets', async () => {
    const { outcomes } = await judgeTexts(
      'export class Subject { limit = 1; isAbove(n: number) { return n > this.limit; } }',
      checks(
        `labTest('limit', (student) => {
          const subject = new student.Subject();
          subject.limit = 5;
          expect(subject.isAbove(5), '5 is above 5').toBe(true);
        });`,
      ),
    );
    expect(outcomes[0]?.failure?.counterexample).toEqual([
      'const subject = new Subject()',
      'subject.limit = 5',
      'subject.isAbove(5) // → false',
    ]);
  });

  it('gets a new instance of the submission', async () => {
    const { outcomes } = await judgeTexts(
      'const seen: number[] = [];\nexport class Subject { count() { return seen.push(1); } }',
      checks(
        `labTest('fresh', property([fc.nat()], (student) => {
          expect(new student.Subject().count(), 'a new module').toBe(1);
        }, { runs: 5 }));`,
        `labTest('again', (student) => { expect(new student.Subject().count(), 'also in the next check').toBe(1); });`,
      ),
    );
    expect(outcomes.map(({ verdict }) => verdict)).toEqual(['pass', 'pass']);
  });

  it('logs calls in order, with nested calls and results', async () => {
    const { outcomes } = await judgeTexts(
      `export class Subject {
         observers: any[] = [];
         subscribe(o: any) { this.observers.push(o); }
         change(to: number) { for (const o of this.observers) o.onChange(to); return 'done'; }
       }`,
      checks(
        `labTest('calls', (student) => {
          const one = new student.Subject();
          const two = new student.Subject();
          const a = listener('A', 'onChange');
          one.subscribe(a.observer);
          two.subscribe(a.observer);
          two.change(7);
          expect(a.heard, 'A heard').toEqual([]);
        });`,
      ),
    );
    expect(outcomes[0]?.failure?.counterexample).toEqual([
      'const subject = new Subject()',
      'const subject2 = new Subject()',
      'subject.subscribe(A)',
      'subject2.subscribe(A)',
      'subject2.change(7) // → "done"',
      '  A.onChange(7)',
    ]);
    expect(outcomes[0]?.failure).toMatchObject({
      expected: '[]',
      received: '[{"args": [7], "method": "onChange"}]',
      call: 'Subject.change',
    });
  });

  it('reports how numbers were compared', async () => {
    const { outcomes } = await judgeTexts(
      'export class Subject {}',
      checks(
        `labTest('more', () => expect(6, 'rounds').toBeGreaterThan(6));
         labTest('least', () => expect(5, 'rounds').toBeGreaterThanOrEqual(6));
         labTest('less', () => expect(6, 'rounds').toBeLessThan(6));
         labTest('most', () => expect(7, 'rounds').toBeLessThanOrEqual(6));
         labTest('equal', () => expect(7, 'rounds').toBe(6));`,
      ),
    );
    expect(outcomes.map(({ failure }) => [failure?.message, failure?.expected, failure?.received])).toEqual([
      ['rounds', 'more than 6', '6'],
      ['rounds', 'at least 6', '5'],
      ['rounds', 'less than 6', '6'],
      ['rounds', 'at most 6', '7'],
      ['rounds', '6', '7'],
    ]);
  });

  it('passes original objects to the submission, not logging proxies', async () => {
    const { outcomes } = await judgeTexts(
      'export class Subject { private x = 1; same(other: Subject) { return other === this && other.x === 1; } }',
      checks(
        `labTest('same', (student) => { const s = new student.Subject(); expect(s.same(s), 'it is itself').toBe(true); });`,
      ),
    );
    expect(outcomes[0]?.verdict).toBe('pass');
  });

  it('names a method that is no method, and keeps the stack of a broken check out of its message', async () => {
    const { outcomes } = await judgeTexts(
      'export class Subject { get a() { return 1; } b = 1; static c() {} }',
      checks(`labTest('a', (student) => { new student.Subject().a(); });
        labTest('b', (student) => { new student.Subject().b(); });
        labTest('c', (student) => { new student.Subject().c(); });
        labTest('broken', (student) => { new student.Subject().b; [].oops(); });`),
    );
    expect(outcomes.map(({ failure }) => failure?.message)).toEqual([
      'Subject has no method a, which the check calls: yours is a getter',
      'Subject has no method b, which the check calls: yours is a field',
      'Subject has no method c, which the check calls: yours is static',
      expect.stringMatching(/^the check could not go on: TypeError: .*oops is not a function.*$/),
    ]);
    expect(outcomes[3]?.failure).toMatchObject({
      kind: 'check',
      stack: expect.stringMatching(/\n +at .*:\d+/),
    });
  });

  it('fails for a missing export', async () => {
    const { outcomes } = await judgeTexts(
      'export class Other {}',
      checks(`labTest('missing', (student) => { new student.Subject(); });`),
    );
    expect(outcomes[0]?.failure).toMatchObject({
      kind: 'missing-export',
      message: 'subject.ts does not export Subject: write `export` before its declaration, and keep its name',
    });
  });

  it('does not blame the submission for an error in the check', async () => {
    const { outcomes } = await judgeTexts(
      'export class Subject {}',
      checks(`labTest('broken', () => { undefined.field; });`),
    );
    expect(outcomes[0]?.failure?.kind).toBe('check');
  });
});

describe('a listener', () => {
  it("can't be changed by the submission, and throws on request", async () => {
    const { outcomes } = await judgeTexts(
      `export class Subject {
         overwrite(o: any) { o.onTrust = () => {}; }
         notify(o: any) { try { o.onTrust(1); } catch (e: any) { return e.message; } }
       }`,
      checks(
        `labTest('frozen', (student) => { new student.Subject().overwrite(listener('A', 'onTrust').observer); });`,
        `labTest('throws', (student) => {
          const throwing = listener('Bad', 'onTrust', { throws: true });
          expect(new student.Subject().notify(throwing.observer), 'the error').toBe('Bad throws in onTrust, on purpose');
          expect(throwing.heard, 'the calls').toEqual([{ method: 'onTrust', args: [1] }]);
        });`,
      ),
    );
    expect(outcomes[0]?.failure?.message).toMatch(/^threw TypeError: Cannot assign to read only property/);
    expect(outcomes[1]?.verdict).toBe('pass');
  });
});
