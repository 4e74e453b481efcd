import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { Child, type ChildEnd, killGroup, waitPatiently } from 'harness/runtime';
import { UsageError } from '../usage-error.ts';
import { processTree, type Usage, usageOf } from './process-usage.ts';
import { type JailPlan, jailCommand, type Programs } from './recipe.ts';

/** A jail is also stopped at its time limit, and if it uses too much processor time or memory. */
type Excess = 'too-long' | 'cpu' | 'memory';
export type JailRun = ChildEnd<Excess>;

/** Describes why a jail ended, for messages. */
export function formatEnding({ ending, exit, stderr }: JailRun): string {
  const error = errorLine(stderr);
  return {
    itself: error === '' ? exit : `${exit}: ${error}`,
    silent: 'no output for too long',
    'too-long': 'time limit exceeded',
    flood: 'too much output',
    cpu: 'too much processor time',
    memory: 'too much memory',
    stopped: 'stopped',
  }[ending];
}

/** The line of standard error that names the error. */
export function errorLine(stderr: string): string {
  const lines = stderr.trim().split('\n');
  return lines.find((line) => /^(\w*Error|FATAL ERROR|\w+): /.test(line)) ?? lines.at(-1) ?? '';
}

export interface JailOptions {
  /** Standard input. */
  readonly input?: string;
  /** Called with each line of JSON on standard output. Other lines are ignored. */
  readonly onRecord: (record: unknown) => void;
  /** The jail is killed after this time without output, and after this time in total. A busy machine gets longer. */
  readonly silenceMs: number;
  readonly wallMs: number;
  /** The jail is killed if its output is longer, in characters. */
  readonly maxOutput?: number;
  /** The jail is killed if all its processes together use more. */
  readonly maxUsage?: Usage;
  readonly signal?: AbortSignal;
}

const USAGE_INTERVAL_MS = 1000;
const MAX_OUTPUT = 64 * 1024 * 1024;

/**
 * Runs `command` in a jail and waits until all its processes are gone: when bubblewrap ends, the kernel kills
 * the jail's first process and with it all others. Must be called from the main thread, because the jail ends
 * with the thread.
 */
export function runInJail(
  plan: JailPlan,
  command: readonly string[],
  options: JailOptions,
): Promise<JailRun> {
  return runCommand(jailCommand(plan, command), options);
}

/**
 * Runs `command` without a jail, for `--sandbox=none`, with `scratch` as its temporary folder. Processes that
 * have lost their parent and left its process group survive.
 */
export function runWithoutJail(
  command: readonly string[],
  scratch: string,
  options: JailOptions,
  env: Readonly<Record<string, string>> = {},
): Promise<JailRun> {
  return runCommand(command, options, { ...env, TMPDIR: scratch });
}

async function runCommand(
  command: readonly string[],
  { input = '', onRecord, silenceMs, wallMs, maxOutput = MAX_OUTPUT, maxUsage, signal }: JailOptions,
  env: Readonly<Record<string, string>> = {},
): Promise<JailRun> {
  const child = new Child<Excess>(command, {
    env: { PATH: '/usr/bin:/bin', TZ: 'UTC', ...env },
    usesStdout: true,
    maxOutput,
    // Judge processes have their own groups. Without a jail, they would keep running.
    beforeStop: (root) => {
      for (const pid of processTree(root).keys()) killGroup(pid);
    },
  });
  child.onRecord = (record) => {
    if (record !== undefined) onRecord(record);
  };
  child.write(input);
  child.endInput();
  child.guard(silenceMs);
  child.stopOn(signal);
  const cancelLimit = waitPatiently(wallMs, () => child.stop('too-long'));
  const watch = setInterval(() => {
    if (maxUsage === undefined || child.pid === undefined) return;
    const { cpuMs, bytes } = usageOf(child.pid);
    if (cpuMs > maxUsage.cpuMs) child.stop('cpu');
    else if (bytes > maxUsage.bytes) child.stop('memory');
  }, USAGE_INTERVAL_MS);
  const end = await child.ended;
  cancelLimit();
  clearInterval(watch);
  // No submission is to blame for this.
  if (!end.hasStarted) throw new UsageError(`${command[0]} ${end.exit}`);
  return end;
}

/** Finds the programs that the jail requires, or returns the names of missing ones. */
export function findPrograms(): Programs | { readonly missing: readonly string[] } {
  const places = [...(process.env.PATH ?? '').split(delimiter), '/usr/bin', '/bin', '/usr/local/bin'].filter(
    (one) => one.startsWith('/usr'),
  );
  const find = (name: string) => places.map((folder) => join(folder, name)).find((path) => existsSync(path));
  const names = ['bash', 'bwrap', 'prlimit', 'setpriv', 'unshare'] as const;
  const missing = names.filter((name) => find(name) === undefined);
  const path = (name: (typeof names)[number]) => find(name) ?? name;
  if (missing.length > 0) return { missing };
  return {
    bash: path('bash'),
    bwrap: path('bwrap'),
    prlimit: path('prlimit'),
    setpriv: path('setpriv'),
    unshare: path('unshare'),
  };
}

export function isRoot(): boolean {
  return process.getuid?.() === 0;
}
