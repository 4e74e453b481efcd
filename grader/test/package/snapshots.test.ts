import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readSnapshots } from '../../src/authoring/course/released.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('reads the list in a staff folder of version 6 as one snapshot', () => {
  const file = join(scratchFolder(), 'files-6.0.0.json');
  writeFileSync(file, JSON.stringify({ 'a.ts': '0123456789abcdef' }));
  expect(readSnapshots(file)).toEqual([new Map([['a.ts', '0123456789abcdef']])]);
});
