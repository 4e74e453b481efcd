import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sha256 } from '../../src/files/hash.ts';
import { startTimeOf, withLock } from '../../src/files/lock.ts';
import { scratchFolder } from '../scratch-folder.ts';

const HOST = sha256(hostname()).slice(0, 8);
const ALIVE = process.ppid;
/** Above the highest id on any system. */
const DEAD = 2 ** 31 - 1;

/** What happens to a new command if this claim is there. */
async function outcomeWith(claim) {
  const folder = scratchFolder();
  writeFileSync(join(folder, `a.lock.${claim}`), '');
  const outcome = await withLock(join(folder, 'a.lock'), () => 'runs').catch(({ message }) => message);
  if (outcome !== 'runs') expect(outcome).toContain(`a.lock.${claim}`);
  expect(readdirSync(folder)).toEqual(outcome === 'runs' ? [] : [`a.lock.${claim}`]);
  return outcome === 'runs' ? outcome : 'is refused';
}

it.each([
  ['a live process', 'is refused', `${HOST}-${ALIVE}`],
  ['another host', 'is refused', `00000000-${DEAD}`],
  ['a dead process', 'runs', `${HOST}-${DEAD}`],
  ['an earlier process with its own id', 'runs', `${HOST}-${process.pid}`],
])("with version 10's claim of %s, a command %s", async (_, outcome, claim) => {
  expect(await outcomeWith(claim)).toBe(outcome);
});

it.runIf(existsSync('/proc/self/stat'))('tells a process from an earlier one with its id', async () => {
  expect(await outcomeWith(`${HOST}-${ALIVE}-${startTimeOf(ALIVE)}`)).toBe('is refused');
  expect(await outcomeWith(`${HOST}-${ALIVE}-${Number(startTimeOf(ALIVE)) + 1}`)).toBe('runs');
  expect(await outcomeWith(`00000000-${ALIVE}-1`)).toBe('is refused');
  expect(Number(startTimeOf(process.pid))).toBeGreaterThan(Number(startTimeOf(ALIVE)));
  const folder = scratchFolder();
  expect(await withLock(join(folder, 'a'), () => readdirSync(folder))).toEqual([
    `a.${HOST}-${process.pid}-${startTimeOf(process.pid)}`,
  ]);
});
