/**
 * A process claims a lock with an empty file whose name identifies it, and has the lock if it then finds no other claim. No two processes
 * use the same name, so the claim of a killed process can be deleted without a race, and a full disk can't leave half a claim.
 */
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { hostname, uptime } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { cleanUpAtExit } from 'harness/runtime';
import { UsageError } from '../usage-error.ts';
import { sha256 } from './hash.ts';
import { isRunning } from './write.ts';

const MAX_PAUSE_MS = 200;
/** How long one other process may have the lock before the user is told, and before this one gives up. */
const NOTICE_MS = 5000;
const MAX_WAIT_MS = 600_000;

/** The claims of `withLock` that this process has now. */
const held = new Set<string>();

/** Runs `work` while no other process does. Throws `UsageError` if one does. */
export async function withLock<T>(path: string, work: () => T | Promise<T>): Promise<T> {
  const other = claim(path);
  if (other !== undefined) throw inUse(other);
  held.add(ownClaim(path));
  try {
    return await work();
  } finally {
    held.delete(ownClaim(path));
    rmSync(ownClaim(path), { force: true });
  }
}

/** For a process that is about to end. Another machine can't tell that its claims are stale. */
export function releaseLocks(): void {
  for (const claim of held) rmSync(claim, { force: true });
}

/**
 * Releases the locks if a signal ends this process. Returns a function that cancels this. Use it only while waiting: as long as it is
 * active, Ctrl+C can't stop synchronous code.
 */
export function releaseLocksAtExit(): () => void {
  return cleanUpAtExit(() => releaseLocks());
}

/** Like `withLock`, for short, synchronous work: waits for its turn. */
export function withLockSync<T>(path: string, work: () => T): T {
  let holder = { claim: '', waitedMs: 0 };
  for (let other = claim(path); other !== undefined; other = claim(path)) {
    if (other !== holder.claim) holder = { claim: other, waitedMs: 0 };
    if (holder.waitedMs > MAX_WAIT_MS) throw inUse(other);
    // Two processes that claimed the lock at the same time must not do so again.
    const pauseMs = Math.random() * MAX_PAUSE_MS;
    if (holder.waitedMs < NOTICE_MS && holder.waitedMs + pauseMs >= NOTICE_MS)
      console.error(`Waiting for another command. If none is running, delete ${other}.`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    holder.waitedMs += pauseMs;
  }
  try {
    return work();
  } finally {
    rmSync(ownClaim(path), { force: true });
  }
}

/** Takes the lock, or returns the claim that is in the way. */
function claim(path: string): string | undefined {
  const earlier = otherClaim(path);
  if (earlier !== undefined) return earlier;
  writeFileSync(ownClaim(path), '');
  const simultaneous = otherClaim(path);
  if (simultaneous !== undefined) rmSync(ownClaim(path));
  return simultaneous;
}

function otherClaim(path: string): string | undefined {
  for (const name of readdirSync(dirname(path))) {
    // Claims up to version 10, and those on systems without /proc, have no start time.
    const [, lock, host, pid, start] = /^(.+)\.([0-9a-f]{8})-(\d+)(?:-(\d+))?$/.exec(name) ?? [];
    if (lock !== basename(path) || name === basename(ownClaim(path))) continue;
    const file = join(dirname(path), name);
    // On a network drive, a process of another machine may still be running.
    if (host !== hostId() || (mayBeRunning(Number(pid), start) && !isFromBeforeBoot(file))) return file;
    rmSync(file, { force: true });
  }
  return undefined;
}

/** A new container uses the same low process ids as the one before it, so a process must also have the start time of the claim. */
function mayBeRunning(pid: number, start: string | undefined): boolean {
  if (pid === process.pid || !isRunning(pid)) return false;
  return start === undefined || (startTimeOf(pid) ?? start) === start;
}

/** In ticks since the system started, which no change of the clock affects. Undefined if the system doesn't tell. */
export function startTimeOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // It is field 22. Field 2 is the program's name in parentheses, which can contain anything.
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19];
  } catch {
    return undefined;
  }
}

/** After a restart, another process may have the id in a claim. */
function isFromBeforeBoot(file: string): boolean {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats !== undefined && stats.mtimeMs < Date.now() - uptime() * 1000;
}

function ownClaim(path: string): string {
  const start = startTimeOf(process.pid);
  return `${path}.${hostId()}-${process.pid}${start === undefined ? '' : `-${start}`}`;
}

function hostId(): string {
  return sha256(hostname()).slice(0, 8);
}

function inUse(claim: string): UsageError {
  return new UsageError(
    `Another process is using this folder, and may be waiting for an answer in a terminal. Try again. If none is running, delete ${claim}.`,
  );
}
