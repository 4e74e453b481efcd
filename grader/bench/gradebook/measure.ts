import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { UsageError } from '../../src/usage-error.ts';

export interface Cost {
  readonly wallSeconds: number;
  readonly cpuSeconds: number;
  readonly peakMegabytes: number;
}

/**
 * Loaded into the measured process. Reports its usage on descriptor 3, when asked and at the end. On Linux, `maxRSS` would start
 * at the size of the parent.
 */
const PROBE = `
import { readFileSync, writeSync } from 'node:fs';
function report() {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const peak = process.platform === 'linux' ? /VmHWM:\\s*(\\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1] : maxRSS;
  const cost = { wallSeconds: process.uptime(), cpuSeconds: (userCPUTime + systemCPUTime) / 1e6, peakMegabytes: peak / 1024 };
  writeSync(3, JSON.stringify(cost) + '\\n');
}
process.on('exit', report).on('message', report).channel.unref();
`;

function start(checkout: string, args: readonly string[]) {
  const probe = `--import=data:text/javascript,${encodeURIComponent(PROBE)}`;
  const child = spawn(process.execPath, [probe, join(checkout, 'grader/bin/run.mjs'), ...args], {
    cwd: checkout,
    stdio: ['ignore', 'pipe', 'inherit', 'pipe', 'ipc'],
  });
  const failure = new UsageError(`\`${args.join(' ')}\` failed in ${checkout}.`);
  const reader = (descriptor: number): (() => Promise<string>) => {
    const lines = createInterface(child.stdio[descriptor] as Readable)[Symbol.asyncIterator]();
    return async () => {
      const { done, value } = await lines.next();
      if (done) throw failure;
      return value;
    };
  };
  return { child, failure, exited: once(child, 'exit'), nextLine: reader(1), nextCost: reader(3) };
}

/** The cost of a command of a checkout, with the start of its process. */
export async function measureCommand(checkout: string, args: readonly string[]): Promise<Cost> {
  const { failure, exited, nextCost } = start(checkout, args);
  const [exitCode] = await exited;
  if (exitCode !== 0) throw failure;
  return JSON.parse(await nextCost());
}

/**
 * The cost of submitting the last form of a served page and loading the page that it leads to. The memory is the peak of the
 * server, which has also shown the overview.
 */
export async function measureEdit(checkout: string, folder: string, page: string): Promise<Cost> {
  const args = ['report', '--serve', '--by', 'TA', '--private', folder];
  const { child, failure, exited, nextLine, nextCost } = start(checkout, args);
  const costSoFar = async (): Promise<Cost> => {
    child.send('report');
    return JSON.parse(await nextCost());
  };
  try {
    let address: string | undefined;
    while (address === undefined) address = /http:\S+/.exec(await nextLine())?.[0];
    const load = async (path: string, request: RequestInit = {}): Promise<string> => {
      const url = new URL(`report/${path}`, address);
      const response = await fetch(url, { ...request, headers: { origin: url.origin, connection: 'close' } });
      if (!response.ok) throw new UsageError(`${failure.message} ${path}: ${await response.text()}`);
      return response.text();
    };
    await load('index.html');
    const form = (await load(page)).split('<form').at(-1) ?? '';
    const comment = 'Measured edit';
    const body = new URLSearchParams({ points: '1', comment });
    for (const [, name = '', value = ''] of form.matchAll(/type="hidden" name="(.*?)" value="(.*?)"/g))
      body.set(name, value);
    const before = await costSoFar();
    if (!(await load('adjust', { method: 'POST', body })).includes(comment)) throw failure;
    const after = await costSoFar();
    return {
      wallSeconds: after.wallSeconds - before.wallSeconds,
      cpuSeconds: after.cpuSeconds - before.cpuSeconds,
      peakMegabytes: after.peakMegabytes,
    };
  } finally {
    child.kill();
    await exited;
  }
}
