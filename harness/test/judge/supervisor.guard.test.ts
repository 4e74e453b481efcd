import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { bundleProblems } from '../../src/load/esbuild.ts';
import { NotExamined } from '../../src/load/problem.ts';
import { builtFile } from '../../src/load/source/installation.ts';
import { checkTypes } from '../../src/load/type-check.ts';
import { type Judged, judgeTexts } from './judge-texts.ts';

const SUBJECT = `export class Subject {
  fine() { return 1; }
  loop() {
    for (;;);
  }
  copies() {
    for (let all = [0]; ; ) all = [...all, 0];
  }
  count(n: number) { for (let i = 0; i !== n; i++) console.log(i); }
  matches() { return /^(a+)+$/.test('a'.repeat(50) + 'b'); }
  search() { return Array.prototype.includes.call({ length: 2 ** 50 }, 1); }
}`;
const check = (id: string, body: string) => `labTest('${id}', (student) => { ${body} });`;
const checks = (...bodies: string[]) => `import { labTest } from 'harness/author';\n${bodies.join('\n')}`;
const LOOPS = 'new student.Subject().loop();';
const PASSES = check('fine', 'new student.Subject().fine();');

describe('an endless loop', () => {
  const counts = (id: string, n: number) => check(id, `new student.Subject().count(${n});`);

  it('fails each check with its line, even if the check catches the error', async () => {
    const judged = await judgeTexts(
      SUBJECT,
      checks(check('a', LOOPS), check('b', `try { ${LOOPS} } catch {}`), PASSES),
    );
    expect(judged.verdicts).toEqual({ a: 'fail', b: 'fail', fine: 'pass' });
    expect([judged.place('a')?.line, judged.place('b')?.line]).toEqual([4, 4]);
    expect(judged.starts).toBe(1);
  });

  it('has its whole budget in a later check', async () => {
    const { verdicts } = await judgeTexts(SUBJECT, checks(counts('endless', -1), counts('long', 5000)));
    expect(verdicts).toEqual({ endless: 'fail', long: 'pass' });
  });

  it('has the same outcome whichever check finds it', async () => {
    const texts = checks(check('other', 'throw 1;'), counts('a', -1), counts('b', -1));
    const { outcome } = await judgeTexts(SUBJECT, texts, { job: { remembersLoops: true } });
    expect(outcome('a')).toEqual({ ...outcome('b'), verdict: 'fail', id: 'a', ms: expect.any(Number) });
  });

  it('is stopped by processor time if built-in functions do its work', async () => {
    const texts = checks(
      ...['copies', 'matches'].map((id) => check(id, `new student.Subject().${id}();`)),
      PASSES,
    );
    const judged = await judgeTexts(SUBJECT, texts, {
      job: { limitMs: 300 },
      supervisor: { confirm: 'none' },
    });
    expect(judged.verdicts).toEqual({ copies: 'fail', matches: 'fail', fine: 'pass' });
    expect([judged.place('copies')?.line, judged.place('matches')?.line]).toEqual([7, 10]);
  });

  it('fails no check that uses up its processor time only once', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'stall-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const once = `if (process.getBuiltinModule('fs').mkdirSync(${JSON.stringify(join(folder, 'ran'))}, { recursive: true }))
      new student.Subject().matches();`;
    const { verdicts, starts } = await judgeTexts(SUBJECT, checks(check('once', once)), {
      job: { limitMs: 300 },
      supervisor: { confirm: 'none' },
    });
    expect([verdicts, starts]).toEqual([{ once: 'pass' }, 2]);
  });
});

it('runs skipped checks as long as the caller needs them', async () => {
  const loops = ['a', 'b', 'c', 'd'].map((id) => check(id, 'new student.Subject().matches();'));
  const others = ['e', 'f', 'g'].map((id) => check(id, ''));
  const needed = (outcomes) => (outcomes.some(({ verdict }) => verdict === 'pass') ? [] : ['f', 'e']);
  const { verdicts } = await judgeTexts(SUBJECT, checks(...loops, ...others), {
    job: { limitMs: 300 },
    supervisor: { needed },
  });
  expect(verdicts).toMatchObject({ d: 'fail', e: 'inconclusive', f: 'pass', g: 'inconclusive' });
});

describe('checks that run alone', () => {
  const progress: string[] = [];
  let judged: Judged;
  beforeAll(async () => {
    judged = await judgeTexts(
      SUBJECT,
      checks(check('loop', LOOPS), PASSES, check('search', 'new student.Subject().search();')),
      {
        job: { limitMs: 300, isAlone: true },
        supervisor: {
          isSeparate: true,
          onProgress: (one) =>
            progress.push(one.type === 'start' ? `${one.id} starts` : `${one.outcome.id} ends`),
        },
      },
    );
  });

  it('each have a judge process, one after the other', () => {
    expect(judged.verdicts).toEqual({ loop: 'fail', fine: 'pass', search: 'fail' });
    expect(progress).toEqual([
      'loop starts',
      'loop ends',
      'fine starts',
      'fine ends',
      'search starts',
      'search ends',
    ]);
    expect(judged.starts).toBe(3);
  });

  it('fail with the line of a loop', () => {
    expect(judged.outcome('loop')?.failure?.cause).toBe('loop');
    expect(judged.place('loop')).toMatchObject({ path: 'subject.ts', fn: 'Subject.loop', line: 4 });
  });

  it('fail without a line if V8 can’t interrupt a built-in function', () => {
    expect(judged.outcome('search')?.failure?.cause).toBe('loop');
    expect(judged.place('search')).toBeUndefined();
  });
});

describe('a judge process', () => {
  /** Runs `program` instead of the judge. It may use `realJudge` and `mark`, a path in a new folder. */
  async function judgeWith(program: string, guardMs = 120_000) {
    const folder = mkdtempSync(join(tmpdir(), 'killed-judge-'));
    const path = join(folder, 'judge.mjs');
    writeFileSync(
      path,
      `import { existsSync, writeFileSync, writeSync } from 'node:fs';
      const realJudge = ${JSON.stringify(pathToFileURL(builtFile('judge.cjs')).href)};
      const mark = ${JSON.stringify(join(folder, 'mark'))};
      const forever = new Promise(() => setInterval(() => {}, 1000));
      ${program}`,
    );
    try {
      return await judgeTexts(SUBJECT, checks(PASSES), { supervisor: { program: path, guardMs } });
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
  const declared = JSON.stringify({ type: 'declared', checks: ['fine'] });
  const declare = `writeSync(3, ${JSON.stringify(`${declared}\n`)});`;
  const kill = `process.kill(process.pid, 'SIGKILL'); await forever;`;

  it('makes all checks inconclusive if it is always killed', async () => {
    expect((await judgeWith(`${declare} ${kill}`)).verdicts).toEqual({ fine: 'inconclusive' });
  });

  it('is restarted if it is killed once', async () => {
    const judged = await judgeWith(
      `if (!existsSync(mark)) { writeFileSync(mark, ''); ${declare} ${kill} } await import(realJudge);`,
    );
    expect(judged.verdicts).toEqual({ fine: 'pass' });
  });

  it('causes an error if it is killed before it reads the checks', async () => {
    await expect(judgeWith(kill)).rejects.toThrow(NotExamined);
  });

  it('has six times the usual limit to start', async () => {
    await expect(judgeWith('await forever;', 50)).rejects.toThrow('the judge did not respond for 0.3 s');
  });
});

describe('a tool that examines a submission', () => {
  it('throws if it is stopped', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'long-types-'));
    // The type checker needs minutes for this.
    const text = `export const sum = 1${'+1'.repeat(200_000)};\nexport const chain = sum${'.a()'.repeat(100_000)};\n`;
    writeFileSync(join(folder, 'a.ts'), text);
    try {
      const submission = { folder, files: [{ path: 'a.ts', text }], outside: [] };
      await expect(checkTypes(submission, { guardMs: 300 })).rejects.toThrow(NotExamined);
      // For example because the structure check has already rejected the submission.
      const stop = new AbortController();
      const result = checkTypes(submission, { signal: stop.signal });
      stop.abort();
      await expect(result).rejects.toThrow(NotExamined);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('throws if it crashes', () => {
    expect(() => bundleProblems(new Error('The service was stopped: write EPIPE'))).toThrow(NotExamined);
  });
});
