import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { FileStore } from '../../src/cluster/file-store.ts';
import { deleteFolder, replaceFile } from '../../src/system/locked-files.ts';
import { simulateWindows } from './windows.ts';

const home = mkdtempSync(join(tmpdir(), 'lab-windows-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

describe('on Windows', () => {
  it.each([0, 3])('a store syncs a file that is locked %i times', (lockCount) => {
    simulateWindows(lockCount);
    const path = join(home, `node-${lockCount}.json`);
    const store = new FileStore(path);
    store.put('rnd', 4);
    store.sync();
    expect(new FileStore(path).get('rnd')).toBe(4);
  });

  it('a folder is deleted when its lock ends', () => {
    simulateWindows(3);
    const folder = mkdtempSync(join(home, 'locked-'));
    deleteFolder(folder);
    expect(existsSync(folder)).toBe(false);
  });

  it('a lock that never ends is reported', () => {
    simulateWindows(Number.POSITIVE_INFINITY);
    expect(() => replaceFile(join(home, 'a'), join(home, 'b'))).toThrow('EPERM');
  });

  it('other errors are reported at once', () => {
    simulateWindows();
    expect(() => replaceFile(join(home, 'a'), join(home, 'b'))).toThrow('ENOENT');
    expect(Atomics.wait).not.toHaveBeenCalled();
  });
});
