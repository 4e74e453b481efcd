import { join } from 'node:path';
import { expect, it } from 'vitest';
import { serveReport } from '../../src/term/report/serve.ts';
import { root } from '../handout/handout.ts';
import { findingsIn, ON_TIME, roster, rows, termWith } from './cases.ts';

it('grades only the work of the student whose button was pressed', async () => {
  const starter = join(root, 'skeletons', 'lab3-failure-detector');
  const folder = termWith({
    ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
    ...rows(...['ada', 'bob'].map((login) => `3,${login},${starter},,${ON_TIME},staff,0`)),
  });
  const server = await serveReport({ folder, by: 'ta' });
  const body = new URLSearchParams({ action: 'grade', lab: 'lab3', owner: 'ada' });
  const page = await (await fetch(`${server.address}report/index.html`, { method: 'POST', body })).text();
  await server.close();
  expect(page).toContain('Grading is under way');
  expect(findingsIn(folder, 'not-graded').map(({ owners }) => owners)).toEqual([['bob']]);
});
