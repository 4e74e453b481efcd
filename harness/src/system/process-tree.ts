import type { ChildProcess } from 'node:child_process';

/** Kills a Node process and all processes that it started. Except on Windows, it must have been started with `detached`. */
export function killTree(child: Pick<ChildProcess, 'pid' | 'kill'>): void {
  if (child.pid === undefined) return;
  if (process.platform === 'win32') {
    // Windows soon reuses the id of an ended process; this call uses its handle. Node keeps the children of a process in a job
    // object, which ends them with their parent.
    child.kill('SIGKILL');
  } else killGroup(child.pid);
}

export function killGroup(leader: number): void {
  try {
    process.kill(-leader, 'SIGKILL');
  } catch {
    // The group has already ended.
  }
}

/** Ends this process after a `once` listener has handled `signal`, unless another listener wants to shut down in order. */
export function exitUnlessHandled(signal: NodeJS.Signals): void {
  // On Windows, `process.kill` ends a process without calling its listeners, and rejects SIGHUP.
  if (process.platform !== 'win32') process.kill(process.pid, signal);
  else if (process.listenerCount(signal) === 0) process.kill(process.pid, 'SIGTERM');
}
