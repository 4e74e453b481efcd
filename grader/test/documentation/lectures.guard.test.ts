import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { idsOf, readRuleExamples } from '../../src/course/rule-examples.ts';
import { command, root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { readPages } from './pages.ts';
import { followPage } from './shown-output.ts';

const PAGE = 'docs/for-teachers/lectures.md';

it('the page for lecturers shows what its command prints', async () => {
  const site = relative(root, join(scratchFolder(), 'site'));
  async function run(typed: string): Promise<string> {
    const args = typed
      .split(' ')
      .slice(4)
      .map((word) => word.replace('../site', site));
    const { stdout, stderr } = await command(root, 'handout', ...args);
    return (stderr + stdout).replaceAll(site, '../site');
  }
  await followPage(PAGE, { run, save: undefined });
});

it('the page for lecturers names examples that exist, with their titles', () => {
  const rows = [...readPages(PAGE)[0].text.matchAll(/\| ((\d+)\.\d+) \| (.*) \|$/gm)];
  expect(rows.length).toBeGreaterThan(15);
  for (const [, id, lab, title] of rows) {
    const example = readRuleExamples(readLab(Number(lab))).find((one) => idsOf(one).includes(id));
    expect(example?.title, id).toBe(title);
  }
});
