import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { beforeAll, describe, expect, it } from 'vitest';
import type { CheckJob } from '../../src/judge/records.ts';
import { type Judgement, runChecks } from '../../src/judge/supervisor.ts';
import { bundleSubmission } from '../../src/load/bundle.ts';
import { builtFile } from '../../src/load/source/installation.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import { lineOf } from './judge-texts.ts';

/** Stops a judge as soon as it has started a student's process. */
interface Stop {
  readonly controller: AbortController;
  /** The number of processes at that time. */
  processCount: number;
}

/** Judges `submission`, the text of a file that exports `serve`, with `checks`, the text of a check file. */
async function judge(
  submission: string,
  checks: string,
  job: Partial<CheckJob> = {},
  stop?: Stop,
  { isSeparate = false, program = builtFile('judge.cjs') } = {},
) {
  const exports = { serve: 'subject.ts' };
  const bundle = await bundleSubmission([{ path: 'subject.ts', text: submission }], exports, {
    mode: 'processes',
  });
  if (bundle.problems.length > 0) throw new Error(JSON.stringify(bundle.problems));
  const check = await build({
    stdin: {
      contents: `import { labTest, property, expect, fc } from 'harness/author';\n${checks}`,
      loader: 'ts',
    },
    bundle: true,
    write: false,
    format: 'cjs',
    external: ['harness/author'],
  });
  const mark = `mark-${process.pid}-${Math.random().toString(36).slice(2)}`;
  const poll =
    stop === undefined
      ? undefined
      : setInterval(() => {
          stop.processCount = Math.max(stop.processCount, processesWith(mark).length);
          if (stop.processCount > 0) stop.controller.abort(new Error('stopped'));
        }, 20);
  const judgement = await runChecks(
    {
      submission: bundle.code,
      exports,
      checks: [{ name: 'texts.check.ts', code: check.outputFiles[0]?.text ?? '' }],
      ids: [...checks.matchAll(/labTest\('([a-z-]+)'/g)].map((match) => match[1] ?? ''),
      seeds: [1],
      limitMs: 20_000,
      locked: true,
      mode: 'processes',
      // A unique variable finds the processes of this judge.
      ...(existsSync('/usr/bin/env') ? { launcher: ['/usr/bin/env', `MARK=${mark}`] } : {}),
      ...job,
    },
    {
      program,
      guardMs: 60_000,
      heapMiB: 256,
      isSeparate,
      ...(stop === undefined ? {} : { signal: stop.controller.signal }),
    },
  ).catch((error: Error): Judgement => {
    if (error.message !== 'stopped') throw error;
    return { outcomes: [], declared: [], starts: 1 };
  });
  clearInterval(poll);
  const map = new SourceMap(bundle.map);
  const outcome = (id: string) => judgement.outcomes.find((one) => one.id === id);
  return {
    ...judgement,
    outcome,
    verdicts: Object.fromEntries(judgement.outcomes.map(({ id, verdict }) => [id, verdict])),
    line: (id: string) => map.place(outcome(id)?.failure?.frames ?? [])?.line,
    mark,
    leftProcesses: processesWith(mark),
  };
}

function processesWith(mark: string): string[] {
  if (!existsSync('/proc/self/environ')) return [];
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter((pid) => {
      try {
        return readFileSync(`/proc/${pid}/environ`, 'utf8').includes(mark);
      } catch {
        return false;
      }
    });
}

const SERVER = `
import { createSocket } from 'node:dgram';
import { NotImplemented } from 'harness/student';
const all: unknown[] = [];
const answers: Record<string, (text: string, reply: (text: string) => void) => void> = {
  echo: (text, reply) => reply(text),
  mute() {},
  crashes() {
    throw new Error('not now'); // here: crashes
  },
  loops() { for (;;); },
  exits() { process.exit(0); },
  prints() { for (;;) console.log('x'.repeat(10_000)); },
  // The collector skips arrays of numbers, so the heap is full long before the processor time is used up.
  fills() { for (;;) all.push(new Array(1_000_000).fill(0.5)); },
  missing() {
    throw new NotImplemented('serve'); // here: missing
  },
  floods(text, reply) {
    for (let i = 0; i < 50; i++) reply('x');
    setImmediate(() => answers.floods(text, reply));
  },
};
export function serve(how: string) {
  if (how === 'never') return new Promise(() => {});
  if (how === 'throws') {
    console.log('x'.repeat(50_000));
    throw new Error('not today'); // here: throws
  }
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.on('message', (bytes, from) =>
      answers[how](String(bytes), (text) => socket.send(text, from.port, from.address)));
    socket.bind(0, '127.0.0.1', () => resolve(socket.address().port));
  });
}`;

/** A check that starts a server and expects it to echo a datagram. */
const expectEcho = (id: string, how: string, then = '') => `
labTest('${id}', async (student) => {
  const server = await student.start('your server');
  const port = await server.run(({ lab }, how) => lab.serve(how), '${how}', 'serve did not resolve');
  const peer = await student.udp();
  await peer.send(port, 'hello');
  const answer = String(await peer.next('no reply'));
  ${then}
  expect(answer, 'the answer').toBe('hello');
});`;

type Judged = Awaited<ReturnType<typeof judge>>;

describe("a student's process that fails", () => {
  const failures: readonly [string, string, RegExp][] = [
    ['throws before it listens', 'throws', /^threw Error: not today$/],
    ['crashes later', 'crashes', /^your server crashed: Error: not now$/],
    ['exits', 'exits', /^your server exited with code 0$/],
    ['never stops printing', 'prints', /^your server printed more than 1024 KiB and was stopped$/],
    ['runs out of memory', 'fills', /^your server (was killed by SIG|exited)/],
    ['never stops sending', 'floods', /^the check received more than 10000 unexpected datagrams$/],
    ['is not implemented', 'missing', /^serve is not implemented yet$/],
  ];
  let judged: Judged;
  beforeAll(async () => {
    const waits = `await student.within('it stopped', new Promise(() => {}));`;
    const checks = failures.map(([, id]) => expectEcho(id, id, id === 'floods' ? waits : ''));
    judged = await judge(
      SERVER,
      [expectEcho('before', 'echo'), ...checks, expectEcho('after', 'echo')].join(''),
    );
  });

  it('fails only its own check, and leaves no processes', () => {
    expect(judged.verdicts).toEqual({
      before: 'pass',
      ...Object.fromEntries(failures.map(([, id]) => [id, 'fail'])),
      after: 'pass',
    });
    expect(judged.starts).toBe(1);
    expect(judged.leftProcesses).toEqual([]);
  });

  it.each(failures)('is reported when it %s', (_, id, message) => {
    expect(judged.outcome(id)?.failure?.message).toMatch(message);
    expect(judged.line(id)).toBe(lineOf(SERVER, id) || undefined);
  });

  it('has its output truncated', () => {
    expect(judged.outcome('throws')?.output).toBe(
      `${'x'.repeat(16 * 1024)}\n… and ${50_001 - 16 * 1024} more characters\n`,
    );
  });

  it('is marked as not implemented', () => {
    expect(judged.outcome('missing')?.failure?.kind).toBe('not-implemented');
  });
});

// Only Linux shows the environment of other processes.
it("a student's process ends with its judge, even in a loop", { tags: ['linux'] }, async () => {
  const stop: Stop = { controller: new AbortController(), processCount: 0 };
  const judged = await judge(
    'export const serve = () => { for (;;); };',
    `labTest('loop', async (student) => { await (await student.start()).run(({ lab }) => lab.serve()); });`,
    {},
    stop,
  );
  expect(stop.processCount).toBeGreaterThan(0);
  // The system removes killed processes a moment later.
  await expect.poll(() => processesWith(judged.mark), { timeout: 60_000 }).toEqual([]);
});

it('the runs of a property share a process until one fails', async () => {
  const judged = await judge(
    `import { createSocket } from 'node:dgram';
    let count = 0;
    export const serve = () => new Promise((resolve) => {
      const socket = createSocket('udp4');
      socket.on('message', (bytes, from) =>
        socket.send(Number(String(bytes)) > 37 ? 'no' : bytes + '/' + ++count, from.port, from.address));
      socket.bind(0, '127.0.0.1', () => resolve(socket.address().port));
    });`,
    `labTest('property', property([fc.nat(1000)], async (student, n) => {
      const port = await student.shared('server', async (all) => (await all.start()).run(({ lab }) => lab.serve()));
      const peer = await student.udp();
      await peer.send(port, String(n));
      expect(String(await peer.next('no reply')).split('/')[0], 'the answer').toBe(String(n));
    }));`,
  );
  const failure = judged.outcome('property')?.failure;
  expect(failure).toMatchObject({ message: 'the answer', seed: 1, expected: '"38"', received: '"no"' });
  expect(failure?.counterexample[0]).toBe('with the random values [38]');
  expect(judged.leftProcesses).toEqual([]);
});

const MUTE = 'export const serve = () => new Promise(() => {});';
const neverEnds = (id: string) =>
  `labTest('${id}', async (student) => { await (await student.start()).run(({ lab }) => lab.serve()); });`;

describe('a check that gets no reply', () => {
  it('reports whether the process is in an endless loop', async () => {
    const checks = ['never', 'loops', 'mute'].map((how) => expectEcho(how, how));
    const judged = await judge(SERVER, checks.join(''), { limitMs: 1500, isAlone: true });
    expect(judged.outcomes.map(({ id, failure }) => [id, failure?.message])).toEqual([
      ['never', 'your server: serve did not resolve within 1.5 s'],
      ['loops', expect.stringContaining('your server did not return within 2 s of processor time')],
      ['mute', 'no reply within 1.5 s'],
    ]);
    expect(judged.leftProcesses).toEqual([]);
  });

  it('passes if it succeeds when it runs again', async () => {
    const judged = await judge(
      SERVER,
      `let tries = 0;
      labTest('slow', async (student) => {
        const server = await student.start();
        await server.run(({ lab }, how) => lab.serve(how), tries++ === 0 ? 'never' : 'echo');
      });`,
      { limitMs: 1000 },
    );
    expect(judged.verdicts).toEqual({ slow: 'pass' });
  });
});

/** Check code that waits until `count` checks run at the same time. */
const meeting = (count: number) => `let met = 0;
  let open;
  const all = new Promise((resolve) => { open = resolve; });
  const meet = (student) => {
    if (++met === ${count}) open();
    return student.within('other checks are missing', all);
  };
`;

describe('checks of processes', () => {
  it('run four at a time', async () => {
    const checks = ['one', 'two', 'three', 'four'].map((id) => `labTest('${id}', meet);`);
    const judged = await judge(MUTE, meeting(4) + checks.join('\n'));
    expect(judged.verdicts).toEqual({ one: 'pass', two: 'pass', three: 'pass', four: 'pass' });
  });

  it('are repeated in a new process if they fail in a used one', async () => {
    const once = `if (Reflect.has(globalThis, 'used')) throw new Error('loaded twice');
      Reflect.set(globalThis, 'used', true);`;
    const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
    const checks = ids.map(
      (id) =>
        `labTest('${id}', async (student) => { await (await student.start()).run(({ lab }) => { lab.serve; }); });`,
    );
    const judged = await judge(`${once}\nexport const serve = () => {};`, checks.join('\n'));
    expect(judged.verdicts).toEqual(Object.fromEntries(ids.map((id) => [id, 'pass'])));
    expect(judged.leftProcesses).toEqual([]);
  });

  it('run six at a time if nothing else runs', async () => {
    const checks = ['a', 'b', 'c', 'd', 'e'].map((id) => `labTest('${id}', meet);`);
    const hanging = `labTest('hanging', async (student) => { await meet(student); await (await student.start()).run(({ lab }) => lab.serve()); });`;
    const judged = await judge(
      MUTE,
      meeting(6) + checks.join('\n') + hanging,
      { limitMs: 1000, isAlone: true },
      undefined,
      {
        isSeparate: true,
      },
    );
    expect(judged.verdicts).toEqual({
      a: 'pass',
      b: 'pass',
      c: 'pass',
      d: 'pass',
      e: 'pass',
      hanging: 'fail',
    });
    expect(judged.starts).toBe(1);
  });

  it('each get a judge process if the first one ends early', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'ended-judge-'));
    const program = join(folder, 'judge.mjs');
    const real = JSON.stringify(pathToFileURL(builtFile('judge.cjs')).href);
    const mark = JSON.stringify(join(folder, 'mark'));
    const records = [
      { type: 'declared', checks: ['one', 'two', 'three'] },
      { type: 'start', id: 'one' },
      { type: 'start', id: 'two' },
      {
        type: 'end',
        outcome: { id: 'two', verdict: 'pass', runs: 1, ms: 1, output: 'printed in the first judge' },
      },
    ].map((record) => `${JSON.stringify(record)}\n`);
    writeFileSync(
      program,
      `import { existsSync, writeFileSync, writeSync } from 'node:fs';
      if (!existsSync(${mark})) {
        writeFileSync(${mark}, '');
        writeSync(3, ${JSON.stringify(records.join(''))});
        process.kill(process.pid, 'SIGKILL');
        await new Promise(() => setInterval(() => {}, 1000));
      }
      await import(${real});`,
    );
    const checks = `labTest('one', async (student) => { await student.start(); });
      labTest('two', () => {});
      ${neverEnds('three')}`;
    const judged = await judge(MUTE, checks, { limitMs: 1000, isAlone: true }, undefined, {
      isSeparate: true,
      program,
    });
    rmSync(folder, { recursive: true });
    expect(judged.verdicts).toEqual({ one: 'pass', two: 'pass', three: 'fail' });
    expect(judged.outcome('two')?.output).toBe('printed in the first judge');
    expect(judged.starts).toBe(3);
  });
});
