// @module-tag jail
import { existsSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { openJail, openWithoutJail, type Sandbox } from '../../../src/jail/sandbox.ts';
import { runInSandbox } from '../../../src/term/exam/runs.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { reference, submission } from './term.ts';

const lab = readLab(4);
const RUN = { id: 'pn-undisturbed', failing: {} };
let jail: Sandbox;
let noJail: Sandbox;
beforeAll(() => {
  jail = openJail();
  noJail = openWithoutJail();
});
afterAll(() => {
  jail.remove();
  noJail.remove();
});

/** Runs a function body as code that escaped from the judge's realm, and returns its result. */
async function runEscaped(sandbox: Sandbox, body: string): Promise<unknown> {
  const code = `const { labTest } = require('harness/author');
const builtin = (name) => process.getBuiltinModule(name);
labTest('${RUN.id}', () => { throw new Error(JSON.stringify((() => { ${body} })())); });`;
  const {
    runs: [{ reason: message }],
  } = await runInSandbox(sandbox, lab, submission(), [RUN], undefined, [{ name: 'replaced', code }]);
  return JSON.parse(message.slice(message.indexOf('{'), message.lastIndexOf('}') + 1));
}

describe("a student's code that runs for an oral exam", () => {
  it('has no access to files, the network or other processes, even outside its realm', async () => {
    const folder = scratchFolder();
    const [secret, target] = [join(folder, 'roster.csv'), join(folder, 'marks.csv')];
    writeFileSync(secret, 'ada');
    const body = `
      const attempt = (run) => { try { return run(); } catch (error) { return error.code ?? error.message; } };
      const fs = builtin('fs');
      return {
        read: attempt(() => fs.readFileSync(${JSON.stringify(secret)}, 'utf8')),
        write: attempt(() => fs.writeFileSync(${JSON.stringify(target)}, '100') ?? 'written'),
        interfaces: Object.keys(builtin('os').networkInterfaces()).filter((name) => name !== 'lo').length,
        network: fs.readlinkSync('/proc/self/ns/net'),
        signal: attempt(() => process.kill(${process.pid}, 0)),
        uid: process.getuid(),
      };`;
    const network = readlinkSync('/proc/self/ns/net');
    const jailed = await runEscaped(jail, body);
    expect(jailed).toMatchObject({ read: 'ENOENT', write: 'ENOENT', interfaces: 0, signal: 'ESRCH' });
    expect(jailed).not.toMatchObject({ network });
    if (process.getuid?.() === 0) expect(jailed).toMatchObject({ uid: 65534 });
    expect(existsSync(target)).toBe(false);
    // Without the jail, the same code succeeds.
    const free = await runEscaped(noJail, body);
    expect(free).toMatchObject({ read: 'ada', write: 'written', signal: true, network });
  });

  it('never runs outside the jail', async () => {
    const networks = new Set<string>();
    const timer = setInterval(() => {
      for (const pid of descendants(process.pid))
        if (read(`/proc/${pid}/cmdline`).includes('/dist/judge.cjs')) networks.add(networkOf(pid));
    }, 5);
    try {
      await runInSandbox(jail, lab, submission(), [RUN]);
    } finally {
      clearInterval(timer);
    }
    networks.delete('ended');
    expect(networks.size).toBeGreaterThan(0);
    expect(networks).not.toContain(readlinkSync('/proc/self/ns/net'));
  });

  it('may have an unavailable global in a line that never runs, as in grading', async () => {
    const text = reference('acceptor.ts');
    const withTimer = `${text}\nexport const later = () => setTimeout(() => {}, 1);\n`;
    const made = await runInSandbox(jail, lab, submission({ 'acceptor.ts': withTimer }), [RUN]);
    expect(made.problem).toBeUndefined();
    expect(made.runs).toMatchObject([{ verdict: 'pass' }]);
  });

  it.each([
    ['imports of Node.js modules', "import { writeFileSync } from 'node:fs';\n"],
    ['deeply nested expressions', `export const a = ${'('.repeat(60_000)}1${')'.repeat(60_000)};\n`],
  ])('is rejected with %s', async (_, code) => {
    const files = submission({ 'acceptor.ts': code + reference('acceptor.ts') });
    expect((await runInSandbox(jail, lab, files, [RUN])).problem.text).toMatch(/^acceptor\.ts:/);
  });
});

/** All processes that `pid` started, directly or indirectly. */
function descendants(pid: number): number[] {
  const parents = new Map(
    readdirSync('/proc').flatMap((name): [number, number][] => {
      const stat = /^\d+$/.test(name) ? read(`/proc/${name}/stat`) : '';
      const parent = /\) \S (\d+)/.exec(stat)?.[1];
      return parent === undefined ? [] : [[Number(name), Number(parent)]];
    }),
  );
  const isBelow = (one: number | undefined): boolean =>
    one !== undefined && (one === pid || isBelow(parents.get(one)));
  return [...parents.keys()].filter((one) => one !== pid && isBelow(one));
}

/** The network namespace of a process: `hidden` if it belongs to another user. */
function networkOf(pid: number): string {
  try {
    return readlinkSync(`/proc/${pid}/ns/net`);
  } catch {
    return existsSync(`/proc/${pid}`) ? 'hidden' : 'ended';
  }
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
