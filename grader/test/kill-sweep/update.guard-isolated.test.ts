/** An update that is killed, or stopped by a full disk, is finished by running it again. */
import { readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createCourse } from '../../src/authoring/course/create-course.ts';
import { updateCommand } from '../../src/cli/staff/authoring/update.ts';
import { git } from '../../src/git.ts';
import { writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { contentsOf, copyOf, killsOf, restore, sweep, withFullDisk } from './sweep.ts';

const [LAB, PRIVATE] = ['labs/lab1-x', 'solutions-private/lab1-x'];
const MERGED = `${LAB}/lab.ts`;
const lines = (first, last) => `${first}\n2\n3\n4\n5\n${last}\n`;

beforeEach(() => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
});

/** A course whose update merges, conflicts, moves, adds and deletes. */
async function outdatedCourse(isInGit) {
  const [staff, root] = [scratchFolder(), scratchFolder()];
  writeInto(staff, {
    'labs/course.json': '{}',
    'skeletons/empty': '',
    [MERGED]: lines(1, 6),
    [`${LAB}/moved.ts`]: lines('moved', 'moved'),
    [`${PRIVATE}/hidden/a.ts`]: 'received\n',
    [`${PRIVATE}/variants/old/a.ts`]: 'deleted\n',
  });
  await createCourse(root, staff, async () => Buffer.from('old tool'));
  rmSync(join(root, 'docs'), { recursive: true });
  writeInto(root, { [MERGED]: lines('course', 6), [`${PRIVATE}/hidden/a.ts`]: 'course\n' });
  if (isInGit)
    for (const args of ['init -q --template=', 'add -A', '-c user.name=n -c user.email=e commit -qm a'])
      git(root, args.split(' '));
  writeInto(staff, {
    [MERGED]: lines(1, 'tool'),
    [`${PRIVATE}/hidden/a.ts`]: 'tool\n',
    [`${LAB}/new/a`]: 'a',
  });
  renameSync(join(staff, LAB, 'moved.ts'), join(staff, LAB, 'new/moved.ts'));
  rmSync(join(staff, PRIVATE, 'variants'), { recursive: true });
  const run = async () =>
    expect(await updateCommand(root, { staff, yes: true }, async () => Buffer.from('new tool'))).toBe(1);
  const observe = () => Object.entries(contentsOf(root)).filter(([path]) => !path.startsWith('.git/'));
  // What is only staged is deleted by the next run, so one kill stands for all with the same files in place.
  const classify = () => JSON.stringify(observe().filter(([path]) => !/\.scratch\/./.test(path)));
  return { root, run, observe, classify };
}

it.each(['in', 'without'])('finishes an update %s git after a kill before each write', async (how) => {
  const course = await outdatedCourse(how === 'in');
  expect(await sweep(course)).toBeGreaterThan(20);
  expect(readFileSync(join(course.root, MERGED), 'utf8')).toBe(lines('course', 'tool'));
});

it('finishes an update after a full disk', async () => {
  const { root, run, observe } = await outdatedCourse(true);
  const start = copyOf(root);
  await run();
  const expected = observe();
  const runUntilFull = () => run().catch((error) => expect(error.code).toBe('ENOSPC'));
  let count = 0;
  for (restore(root, start); await withFullDisk(root, count, runUntilFull); restore(root, start)) {
    await run();
    expect(observe(), `full after ${count}`).toEqual(expected);
    count += 7;
  }
  expect(count).toBeGreaterThan(12);
});

it('keeps an edit that was made after the kill', async () => {
  const { root, run } = await outdatedCourse(false);
  restore(root, (await killsOf(root, run)).at(-1).left);
  writeInto(root, { [MERGED]: 'later' });
  await expect(run()).rejects.toThrow(`later edits of these files:\n  ${MERGED}\n`);
  expect(readFileSync(join(root, MERGED), 'utf8')).toBe('later');
  rmSync(join(root, MERGED));
  await run();
  expect(readFileSync(join(root, MERGED), 'utf8')).toBe(lines('course', 'tool'));
});
