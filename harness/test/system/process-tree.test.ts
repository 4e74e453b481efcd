import { afterEach, describe, expect, it, vi } from 'vitest';
import { exitUnlessHandled, killTree } from '../../src/system/process-tree.ts';
import { simulateWindows } from './windows.ts';

afterEach(() => vi.restoreAllMocks());

describe('on Windows', () => {
  it('a process is killed by its handle, never by its id', () => {
    simulateWindows();
    const killById = vi.spyOn(process, 'kill').mockReturnValue(true);
    const child = { pid: 2 ** 30, kill: vi.fn() };
    killTree(child);
    expect(child.kill).toHaveBeenCalledOnce();
    expect(killById).not.toHaveBeenCalled();
  });

  it.each([
    ['Ctrl+C lets another listener finish', 'SIGINT', 1, []],
    ['closing the terminal ends the process with a supported signal', 'SIGHUP', 0, ['SIGTERM']],
  ] as const)('%s', (_name, signal, listenerCount, sent) => {
    simulateWindows();
    const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
    vi.spyOn(process, 'listenerCount').mockReturnValue(listenerCount);
    exitUnlessHandled(signal);
    expect(kill.mock.calls.map(([, name]) => name)).toEqual(sent);
  });
});
