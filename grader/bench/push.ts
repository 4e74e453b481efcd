import { appendFileSync, cpSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { handoutTree } from '../src/authoring/handout/contents.ts';
import { writeRepository } from '../src/authoring/handout/repository.ts';
import { listedLabNumbers, privateFolder, readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { withScratch } from '../src/files/scratch.ts';
import { program } from './commands.ts';
import { compare } from './compare.ts';

/** Compares a push that changes one lab with that lab's `--check`, in an assignment repository whose labs are all written. */
export async function benchPush(changed: readonly number[] | undefined): Promise<number> {
  const labs = listedLabNumbers(readCourseHere()).map(readLab);
  const tree = await handoutTree(toolRoot(), labs);
  await withScratch('bench', async (root) => {
    writeRepository(root, tree, 'Add labs');
    symlinkSync(join(toolRoot(), 'node_modules'), join(root, 'node_modules'), 'junction');
    for (const lab of labs)
      cpSync(join(privateFolder(lab), 'solution'), join(root, 'skeletons', lab.manifest.folder), {
        recursive: true,
      });
    const push = [program(root), 'feedback'];
    await compare(1, { 'the first push of all labs': push });
    for (const { manifest } of labs.filter(
      ({ manifest }) => changed?.some((n) => manifest.id === `lab${n}`) ?? true,
    )) {
      const folder = join(root, 'skeletons', manifest.folder);
      const own = readdirSync(folder).filter(
        (name) => name.endsWith('.ts') && !manifest.given.includes(name),
      );
      const check = [program(root), manifest.id, '--check'];
      await compare(3, { [`${manifest.id} --check`]: check, '  a push that changes it': push }, () => {
        for (const name of own) appendFileSync(join(folder, name), '// An edit\n');
      });
    }
  });
  return 0;
}
