import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it, onTestFinished, vi } from 'vitest';
import { TARBALL } from '../../src/authoring/course/course-files.ts';
import { createCourse } from '../../src/authoring/course/create-course.ts';
import { requireNamedTool } from '../../src/authoring/course/installed-tool.ts';
import { updateCommand } from '../../src/cli/staff/update.ts';
import { scratchFolder } from '../scratch-folder.ts';

const LAB = 'lab3-failure-detector';
const [HANDOUT, MANIFEST] = [`labs/${LAB}/README.md`, `labs/${LAB}/lab.ts`];
const pack = async () => Buffer.from('tool');
const read = (root, path) => readFileSync(join(root, path), 'utf8');
const edit = (root, path, from, to) => writeFileSync(join(root, path), read(root, path).replace(from, to));

it("an update merges the tool's changes with those of the course", async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const [staff, course] = [scratchFolder(), scratchFolder()];
  for (const path of ['labs', 'skeletons', `solutions-private/${LAB}`])
    cpSync(join(toolRoot(), path), join(staff, path), { recursive: true });
  await createCourse(course, staff, pack);
  edit(course, HANDOUT, '# Lab 3', '# Our lab');
  edit(course, MANIFEST, /seed: \d+/, 'seed: 100');
  edit(course, 'package.json', TARBALL, 'vendor/distributed-systems-labs-0.1.0.tgz');
  rmSync(join(course, 'labs/lab6-raft'), { recursive: true });
  edit(staff, HANDOUT, /$/, 'A new last line.\n');
  edit(staff, MANIFEST, /seed: \d+/, 'seed: 200');
  edit(staff, 'labs/course.json', /"title": "/, '$&Not ours');
  writeFileSync(join(staff, 'labs/lab6-raft/new.md'), 'new');
  writeFileSync(join(staff, `solutions-private/${LAB}/new.md`), 'new');
  expect(() => requireNamedTool(course)).toThrow(/uses version 0\.1\.0.*\n +npm install \.\/vendor/);

  expect(await updateCommand(course, { staff, yes: false }, pack)).toBe(1);
  expect(log.mock.calls.join('\n')).toMatch(
    /conflict: labs\/lab3\S+lab\.ts.*their scores: lab3.*Nothing was written/s,
  );
  expect(read(course, HANDOUT)).not.toContain('A new last line');

  expect(await updateCommand(course, { staff, yes: true }, pack)).toBe(1);
  expect(read(course, HANDOUT)).toMatch(/^# Our lab.*A new last line/s);
  expect(read(course, MANIFEST)).toMatch(/<<<<<<< course\n +seed: 100,\n=======\n +seed: 200,\n>>>>>>> tool/);
  expect(read(course, 'labs/course.json')).not.toContain('Not ours');
  expect(
    ['labs/lab6-raft', `solutions-private/${LAB}/new.md`].map((path) => existsSync(join(course, path))),
  ).toEqual([false, true]);
  requireNamedTool(course);
  expect(await updateCommand(course, { staff, yes: true }, pack)).toBe(0);

  edit(course, 'package.json', TARBALL, 'vendor/distributed-systems-labs-10.0.0.tgz');
  await expect(updateCommand(course, { staff, yes: true }, pack)).rejects.toThrow(/10\.0\.0\.tgz$/);
});
