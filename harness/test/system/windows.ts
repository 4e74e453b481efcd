import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished, vi } from 'vitest';

export function systemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}

/** Applies the file rules of Windows until the test ends. A virus scanner blocks the first `lockCount` renames and deletions. */
export function simulateWindows(lockCount = 0): void {
  const { openSync, fsyncSync, renameSync, rmSync } = fs;
  const modes = new Map<number, fs.OpenMode>();
  let attemptCount = 0;
  const spies = [
    vi.spyOn(process, 'platform', 'get').mockReturnValue('win32'),
    vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out'),
    vi.spyOn(fs, 'openSync').mockImplementation((path, mode, permissions) => {
      const descriptor = openSync(path, mode, permissions);
      modes.set(descriptor, mode);
      return descriptor;
    }),
    vi.spyOn(fs, 'fsyncSync').mockImplementation((descriptor) => {
      if (modes.get(descriptor) === 'r') throw systemError('EPERM');
      fsyncSync(descriptor);
    }),
    vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
      if (attemptCount++ < lockCount) throw systemError('EPERM');
      renameSync(from, to);
    }),
    vi.spyOn(fs, 'rmSync').mockImplementation((path, options) => {
      if (attemptCount++ < lockCount) throw systemError('EBUSY');
      rmSync(path, options);
    }),
  ];
  syncBuiltinESMExports();
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  });
}
