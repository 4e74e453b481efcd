import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { servePages } from '../../../../src/feedback/viewer/page/page-server.ts';
import { readRecord } from '../../../../src/feedback/viewer/page/server-record.ts';
import { scratchFolder } from '../../../scratch-folder.ts';

const HOUR = 3_600_000;
let [file, address] = ['', ''];

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  file = join(scratchFolder(), 'server.json');
  await servePages(file);
  address = readRecord(file).directAddress;
});

afterEach(() => void vi.useRealTimers());

it('stops a day after the last request', async () => {
  for (const hours of [23, 2]) {
    vi.advanceTimersByTime(hours * HOUR);
    expect((await fetch(address)).status).toBe(200);
  }
  vi.advanceTimersByTime(24 * HOUR);
  await expect(fetch(address)).rejects.toThrow();
  expect(vi.getTimerCount()).toBe(0);
});

it('stops when its record is deleted', async () => {
  rmSync(file);
  vi.advanceTimersToNextTimer();
  await expect(fetch(address)).rejects.toThrow();
});
