import { join } from 'node:path';
import { beforeAll, it } from 'vitest';
import { cloneOf, writeAssignment } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { readPages, runnableCommands } from './pages.ts';
import { runDocumented } from './shell.ts';

const home = scratchFolder();
const pages = readPages('grader/handout/tree/README.md', 'docs/for-students/getting-started.md');

beforeAll(() => writeAssignment(join(home, 'assignment'), [1]));

it.each(runnableCommands(pages))('a new student can run: %s', async (command) =>
  runDocumented(command, await cloneOf(join(home, 'assignment'), join(scratchFolder(), 'clone'))),
);
