import { describe, expect, it } from 'vitest';
import { defineLab } from '../../src/author.ts';
import { bundleForModes, exportsFor, modesOf, problemsIn, promisesAllowed } from '../../src/judge/bundles.ts';
import { judgeTexts } from './judge-texts.ts';

const checks = (...lines: string[]) =>
  `import { expect, fc, labTest, property } from 'harness/author';\n${lines.join('\n')}`;

/** `wait` is fulfilled when `open` is called. */
const GATE = `export class Subject {
  #open!: (value: string) => void;
  readonly #opened = new Promise<string>((resolve) => { this.#open = resolve; });
  wait() { return this.#opened; }
  open(by: string) { this.#open(by); }
  async fail() { await null; throw new Error('no gate'); }
  lose() { void this.fail(); }
}`;
const promises = { job: { mode: 'promises' } } as const;

describe('a check of mode promises', () => {
  it('logs each call and when its promise settles', async () => {
    const { outcomes } = await judgeTexts(
      GATE,
      checks(
        `labTest('log', async (student) => {
          const gate = new student.Subject();
          const waits = [gate.wait(), gate.wait()];
          gate.open('me');
          expect(await Promise.all(waits), 'who opened').toEqual(['you', 'you']);
        });`,
      ),
      promises,
    );
    expect(outcomes[0]?.failure).toMatchObject({
      kind: 'expectation',
      message: 'who opened',
      received: '["me", "me"]',
      counterexample: [
        'const subject = new Subject()',
        'p1 = subject.wait()',
        'p2 = subject.wait()',
        'subject.open("me")',
        'p1 is fulfilled: "me"',
        'p2 is fulfilled: "me"',
      ],
    });
  });

  it('fails in a deadlock, with the pending call and the last call', async () => {
    const judged = await judgeTexts(
      GATE,
      checks(
        `labTest('before', async (student) => { const gate = new student.Subject(); gate.open('a'); await gate.wait(); });`,
        `labTest('stuck', async (student) => { const gate = new student.Subject(); await gate.wait(); gate.open('a'); });`,
        `labTest('after', async () => { await null; });`,
      ),
      promises,
    );
    expect(judged.verdicts).toEqual({ before: 'pass', stuck: 'fail', after: 'pass' });
    expect(judged.outcomes[1]?.failure).toMatchObject({
      kind: 'thrown',
      message: 'deadlock: p1 = subject.wait() is never settled; the last call was Subject.wait',
      call: 'Subject.wait',
      counterexample: ['const subject = new Subject()', 'p1 = subject.wait()'],
    });
    expect(judged.starts).toBe(1);
  });

  it('fails on an unhandled rejection, with the line that threw', async () => {
    const judged = await judgeTexts(
      GATE,
      checks(`labTest('lost', async (student) => { new student.Subject().lose(); });`),
      promises,
    );
    expect(judged.outcomes[0]?.failure?.message).toBe('unhandled rejection: threw Error: no gate');
    expect(judged.place('lost')).toMatchObject({ path: 'subject.ts', line: 6 });
    expect(judged.starts).toBe(1);
  });

  it('can expect a rejection', async () => {
    const { outcomes } = await judgeTexts(
      GATE,
      checks(
        `labTest('handled', async (student) => {
          const error = await new student.Subject().fail().catch((error) => error);
          expect(error.message, 'why').toBe('no gate');
        });`,
      ),
      promises,
    );
    expect(outcomes[0]?.verdict).toBe('pass');
  });

  it('can be a property, which shrinks even if a promise stays pending', async () => {
    const submission = `export class Subject { async above(n: number) { await null; if (n > 37) await new Promise(() => {}); return n; } }`;
    const { outcomes } = await judgeTexts(
      submission,
      checks(
        `labTest('property', property([fc.nat(1000)], async (student, n) => {
          expect(await new student.Subject().above(n), 'the number').toBe(n);
        }));`,
      ),
      promises,
    );
    expect(outcomes[0]?.failure).toMatchObject({
      counterexample: ['const subject = new Subject()', 'p1 = subject.above(38)'],
      replay: { values: [38] },
      seed: 1,
    });
  });

  it('can be replayed', async () => {
    const submission = `export class Subject { async above(n: number) { return n > 37 ? 0 : n; } }`;
    const check = checks(
      `labTest('property', property([fc.nat(1000)], async (student, n) => {
        expect(await new student.Subject().above(n), 'the number').toBe(n);
      }));`,
    );
    const replays = { property: [{ values: [500], lost: [], stopAtViolation: false }] };
    const { outcomes } = await judgeTexts(submission, check, { job: { mode: 'promises', replays } });
    expect(outcomes[0]).toMatchObject({ runs: 1, failure: { expected: '500', received: '0' } });
  });

  it('can call methods and iterators that use private fields', async () => {
    const { outcomes } = await judgeTexts(
      `export class Subject { #n = 0; async *[Symbol.asyncIterator]() { while (this.#n < 3) yield this.#n++; } }`,
      checks(
        `labTest('iterates', async (student) => {
          const seen = [];
          for await (const n of new student.Subject()) seen.push(n);
          expect(seen, 'the numbers').toEqual([0, 1, 2]);
        });`,
      ),
      promises,
    );
    expect(outcomes[0]?.failure).toBeUndefined();
    expect(outcomes[0]?.verdict).toBe('pass');
  });
});

describe('a check of mode simulated', () => {
  it('can’t be async', async () => {
    const { outcomes } = await judgeTexts(
      'export class Subject {}',
      checks(`labTest('async', async () => {});`),
    );
    expect(outcomes[0]?.failure).toMatchObject({
      kind: 'check',
      message: expect.stringContaining("set `mode: 'promises'` for its part"),
    });
  });
});

describe('a check of mode processes', () => {
  const sleep = 'const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));';

  it('waits in real time, and fails at its limit', async () => {
    const { verdicts, outcomes, starts } = await judgeTexts(
      'export class Subject {}',
      checks(
        sleep,
        `labTest('short', async () => { await sleep(20); });`,
        `labTest('never', async () => { await new Promise(() => {}); });`,
        `labTest('wrong', async () => { await sleep(1); expect(1, 'one').toBe(2); });`,
      ),
      { job: { mode: 'processes', limitMs: 100, isAlone: true } },
    );
    expect(verdicts).toEqual({ short: 'pass', never: 'fail', wrong: 'fail' });
    expect(outcomes[1]?.failure?.message).toBe('the check did not end within 0.5 s');
    expect(outcomes[2]?.failure?.message).toBe('one');
    expect(starts).toBe(1);
  });
});

describe('a lab with several modes', () => {
  const manifest = defineLab({
    id: 'lab1',
    title: 'Getting started',
    folder: 'lab1-x',
    files: ['**/*.ts'],
    promises: ['later/*.ts'],
    exports: { now: 'now.ts', later: 'later/later.ts' },
    seed: 1,
    parts: [
      { id: 'a', title: 'A' },
      { id: 'b', title: 'B', mode: 'promises' },
    ],
  });
  const now = { path: 'now.ts', text: 'export const now = 1;' };

  it('has a bundle for each mode, with the exports for this mode', async () => {
    expect(modesOf(manifest)).toEqual(['simulated', 'promises']);
    expect(exportsFor(manifest, 'simulated')).toEqual({ now: 'now.ts' });
    expect(exportsFor(manifest, 'promises')).toEqual({ later: 'later/later.ts' });
    expect(exportsFor(manifest, 'processes')).toEqual({});
    const later = {
      path: 'later/later.ts',
      text: 'export const later = async () => { for await (const x of []) x; };',
    };
    const bundles = await bundleForModes([now, later], manifest);
    expect(bundles.get('simulated')?.code).not.toContain('later');
    expect(bundles.get('promises')?.code).toContain('for await (const x of [])');
  });

  it('reports each problem once', async () => {
    const bundles = await bundleForModes([{ path: 'other.ts', text: '' }], manifest);
    expect(problemsIn(bundles).map(({ kind, path }) => [kind, path])).toEqual([
      ['missing', 'now.ts'],
      ['missing', 'later/later.ts'],
    ]);
  });

  it('allows promises only in the listed files', () => {
    expect(['now.ts', 'later/later.ts'].map(promisesAllowed(manifest))).toEqual([false, true]);
    expect(promisesAllowed({})('now.ts')).toBe(false);
  });
});
