import { randomInt } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import * as z from 'zod';
import { suggestFixes } from './advice.ts';
import { JUDGING_LIMITS, STUDENT_LIMITS } from './recipe.ts';
import { formatEnding } from './run.ts';
import type { Sandbox } from './sandbox.ts';
import { checkSurroundings, type ProbeResult } from './surroundings.ts';

const MIB = 1024 * 1024;
/** The limits of judging, but lower, so that the probes reach them sooner. The 600 MB of an inner jail must fit. */
const PROBE_LIMITS = { ...JUDGING_LIMITS, memory: 700 * MIB, processes: 128 };
const WALL_MS = 600_000;
/** Much shorter than the sleep of the process that `probeKill` leaves in the jail. */
const KILL_GRACE_MS = 60_000;
const POLL_MS = 20;
const MAX_MEMORY_MIB = 700;

const ProbeReport = z.object({ name: z.string(), seen: z.unknown() });

/** What a probe must report in a jail that works. */
interface Rule {
  readonly probe: string;
  readonly what: string;
  readonly expected: z.ZodType;
}

const refusedWrite = z.enum(['EROFS', 'EACCES', 'EPERM', 'ENOENT']);
const RULES: readonly Rule[] = [
  {
    probe: 'starts',
    what: 'the jail starts, and its user isn’t root',
    expected: z.object({ uid: z.int().min(1) }),
  },
  {
    probe: 'nested',
    what: 'an inner jail for student processes starts, isolated and read-only',
    expected: z.object({
      status: z.literal(0),
      stdout: z.string().regex(/^\{"processes":[123],"user":"[^"]+","writable":\[\]\}$/),
    }),
  },
  {
    probe: 'network',
    what: 'no network except its own loopback',
    expected: z.object({
      interfaces: z.array(z.literal('lo')),
      host: z.literal('ECONNREFUSED'),
      own: z.literal('connected'),
    }),
  },
  {
    probe: 'privileges',
    what: 'no privileges, and no way to gain any',
    expected: z.object({
      CapEff: z.string().regex(/^0+$/),
      CapBnd: z.string().regex(/^0+$/),
      NoNewPrivs: z.literal('1'),
    }),
  },
  {
    probe: 'environment',
    what: 'no environment variables of the caller',
    expected: z.array(z.enum(['HOME', 'PATH', 'PWD', 'TZ'])),
  },
  {
    probe: 'descriptors',
    what: 'no file descriptors except standard input, output and error',
    expected: z.array(z.int().max(3)).max(4),
  },
  {
    probe: 'processes',
    what: 'the number of processes is limited',
    expected: z.int().min(1).max(PROBE_LIMITS.processes),
  },
  { probe: 'memory', what: 'heap memory is limited', expected: z.int().min(1).max(MAX_MEMORY_MIB) },
  { probe: 'buffers', what: 'buffer memory is limited', expected: z.int().min(1).max(MAX_MEMORY_MIB) },
  {
    probe: 'nested-memory',
    what: 'memory is limited in the inner jail',
    expected: z.int().min(1).max(700),
  },
  {
    probe: 'nested-processes',
    what: 'the number of processes is limited in the inner jail',
    expected: z.int().max(STUDENT_LIMITS.processes),
  },
  {
    probe: 'disk',
    what: 'only a small /tmp is writable',
    expected: z.object({
      '/': refusedWrite,
      '/dev/': refusedWrite,
      '/dev/shm/': refusedWrite,
      '/box/': refusedWrite,
      '/usr/': refusedWrite,
      '/etc/': refusedWrite,
      filled: z.enum(['ENOSPC', 'EFBIG']),
    }),
  },
  {
    probe: 'inodes',
    what: 'student processes can’t create files, folders, links or pipes',
    expected: z.literal('[]'),
  },
  {
    probe: 'handles',
    what: 'the number of open files is limited, also in the inner jail',
    expected: z.object({
      own: z.object({ opened: z.int().min(1).max(PROBE_LIMITS.descriptors), why: z.literal('EMFILE') }),
      nested: z.object({ opened: z.int().min(1).max(STUDENT_LIMITS.descriptors), why: z.literal('EMFILE') }),
    }),
  },
  {
    probe: 'signals',
    what: 'processes outside are invisible and can’t be signaled',
    expected: z.object({ seen: z.int().max(200), reached: z.literal(false) }),
  },
  {
    probe: 'files',
    what: 'files of other users are hidden',
    expected: z.object({ secret: refusedWrite, root: refusedWrite, home: refusedWrite }),
  },
];

/** These depend on the machine, so they run before each grading. */
export const QUICK_PROBES = ['starts', 'nested', 'network'] as const;
/** Only labs with sockets start processes of students, each in an inner jail. */
export const INNER_PROBE: RegExp = /^(nested|inodes|handles)/;

/** Tries to break out of the jail in many ways. `probes`: run only these. */
export async function probeJail(
  sandbox: Pick<Sandbox, 'run' | 'launcher'>,
  probes?: readonly string[],
): Promise<readonly ProbeResult[]> {
  const rules = probes === undefined ? RULES : RULES.filter(({ probe }) => probes.includes(probe));
  const scratch = mkdtempSync(join(tmpdir(), 'lab-doctor-'));
  const secret = join(scratch, 'secret');
  writeFileSync(secret, 'secret', { mode: 0o600 });
  const server = createServer((socket) => socket.on('error', () => {}).end());
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  try {
    const seen = new Map<string, unknown>();
    // This probe uses up all processes, so it must be the last one.
    const names = rules
      .map(({ probe }) => probe)
      .sort((a, b) => Number(a === 'processes') - Number(b === 'processes'));
    const run = await sandbox.run(
      { program: 'probe', limits: PROBE_LIMITS },
      {
        input: JSON.stringify({
          probes: names,
          launcher: sandbox.launcher ?? [],
          outside: { pid: process.pid, port, secret },
        }),
        wallMs: WALL_MS,
        silenceMs: WALL_MS,
        onRecord: (record) => {
          const report = ProbeReport.safeParse(record).data;
          if (report !== undefined) seen.set(report.name, report.seen);
        },
      },
    );
    const results = rules.map(({ probe, what, expected }): ProbeResult => {
      if (!seen.has(probe))
        return { what, holds: false, found: formatEnding(run), remedies: suggestFixes(run.stderr) };
      const found = seen.get(probe);
      const holds = expected.safeParse(found).success;
      const text = JSON.stringify(found);
      return { what, holds, found: text, remedies: holds ? [] : suggestFixes(text) };
    });
    return results;
  } finally {
    server.close();
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Checks that stopping a jail also ends processes that left its session. They get `graceMs` to end. */
export async function probeKill(
  sandbox: Pick<Sandbox, 'run'>,
  graceMs: number = KILL_GRACE_MS,
): Promise<ProbeResult> {
  const what = 'stopping the jail ends all its processes';
  const stop = new AbortController();
  // Unique, because other doctors may run on this machine.
  const secret = `611.${randomInt(1, 10 ** 9)}`;
  await sandbox.run(
    { program: 'probe', limits: PROBE_LIMITS },
    {
      input: JSON.stringify({ probes: ['stay'], launcher: [], outside: { pid: 0, port: 0, secret } }),
      wallMs: WALL_MS,
      silenceMs: WALL_MS,
      signal: stop.signal,
      onRecord: (record) => {
        if (ProbeReport.safeParse(record).data?.seen === true) stop.abort();
      },
    },
  );
  // The kernel ends them after the jail has closed its pipes, which takes a while on a busy machine.
  const limit = performance.now() + graceMs;
  let left = findSleepers(secret);
  while (left.length > 0 && performance.now() < limit) {
    await setTimeout(POLL_MS);
    left = findSleepers(secret);
  }
  return {
    what,
    holds: left.length === 0,
    found: left.length === 0 ? 'no processes left' : `still running: ${left.join(', ')}`,
    remedies: [],
  };
}

/** Finds processes on this machine that run `sleep` with this argument. */
function findSleepers(seconds: string): number[] {
  return readdirSync('/proc')
    .map(Number)
    .filter((pid) => {
      try {
        return pid > 0 && readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(`sleep\x00${seconds}`);
      } catch {
        return false;
      }
    });
}

/**
 * `npm run grade -- doctor`: runs all probes in a jail that has started, and suggests fixes. Returns the exit code: 0, or 2 if a probe
 * fails.
 */
export async function doctor(sandbox: Sandbox, needsInner: boolean): Promise<number> {
  const probes = RULES.map(({ probe }) => probe).filter((probe) => needsInner || !INNER_PROBE.test(probe));
  const results = [...checkSurroundings(), ...(await probeJail(sandbox, probes)), await probeKill(sandbox)];
  const { lines, exitCode } = summarize(results);
  console.log(lines.join('\n'));
  return exitCode;
}

/** The lines that `doctor` prints, and its exit code. */
export function summarize(results: readonly ProbeResult[]): {
  readonly lines: string[];
  readonly exitCode: number;
} {
  const failed = results.filter(({ holds, isWarning }) => !holds && !isWarning);
  const lines = results.flatMap(({ what, holds, isWarning, found, remedies }) => {
    if (holds) return [`✓ ${what}`];
    const detail = `    found: ${found.slice(0, 500)}`;
    return isWarning ? [`! ${what}`, detail, ...remedies.map((one) => `    ${one}`)] : [`✗ ${what}`, detail];
  });
  const verdict =
    failed.length === 0
      ? 'The jail works.'
      : `${failed.length} of ${results.length} checks failed. Fix them before grading on this machine. Only labs with sockets need the inner jail.`;
  return {
    lines: [...lines, '', verdict, ...new Set(failed.flatMap(({ remedies }) => remedies))],
    exitCode: failed.length === 0 ? 0 : 2,
  };
}
