import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newLecturer } from './lecturer.ts';
import { readPages, root } from './pages.ts';
import { followPage } from './shown-output.ts';

it('an author catches the bug of the tutorial, and the examples of the reference pass the audit', async () => {
  const { run, save } = newLecturer();
  await run('cd ../my-course');
  save('labs/course.json', readFileSync(join(root, 'labs/course.json'), 'utf8'));
  save('package.json', JSON.stringify({ type: 'module' }));

  // The second audit of the tutorial passes, and the first one doesn't.
  const auditExitCodes = [1, 0];
  await followPage('docs/for-lab-authors.md', {
    run: (command: string) => run(command, command.includes(' audit ') ? auditExitCodes.shift() : 0),
    save,
  });
  expect(auditExitCodes).toEqual([]);

  const [{ text }] = readPages('docs/lab-reference.md');
  const examples = [...text.matchAll(/^```ts\n\/\/ (\S+)\n(.*?)^```/gms)];
  expect(examples).toHaveLength(3);
  for (const [, path, code] of examples) save(path, code);
  await run('npx ds-labs skeletons --lab lab12');
  expect(await run('npx ds-labs audit lab12')).toContain('6 of 6 mutants');
});
