import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { releaseLists } from '../../src/authoring/course/released.ts';
import { TOOL } from '../../src/course/tool.ts';

it('lists the files of this version (for a release, never in a fork: npx vitest run package/released -u)', async () => {
  for (const [path, text] of Object.entries(releaseLists(toolRoot(), TOOL.version)))
    await expect(text).toMatchFileSnapshot(join(toolRoot(), path));
});
