import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { beforeEach, expect, it, vi } from 'vitest';
import { safeHandoutTree } from '../../src/authoring/handout/safe-tree.ts';
import { createLab } from '../../src/authoring/lab/new-lab.ts';
import { labsWithPrivatePart } from '../../src/authoring/lab/private-part.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { foldersOf } from '../../src/submissions/selection.ts';
import { writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';

const [OURS, OWN] = ['lab7-transactions', 'lab7-votes'];
const read = (...path) => readFileSync(join(...path), 'utf8');
let root = '';
const unlist = () => writeInto(root, { 'labs/course.json': read(toolRoot(), 'labs/course.json') });

beforeEach(() => {
  root = scratchFolder();
  vi.stubEnv('DS_LABS_COURSE', root);
  unlist();
  createLab(root, OURS);
});

it('refuses the number of an optional lab that the course lists', () => {
  expect(() => createLab(root, OWN)).toThrow('already lists lab7');
});

it('hands out the own lab, even if it resembles our solution, and nothing of ours', async () => {
  unlist();
  createLab(root, OWN);
  const body =
    '{ const owed = ledger.debts.get(account) ?? 0; ledger.debts.set(account, owed + amount * rate); return ledger.settle(account, owed); }';
  const secret = `export function ours() ${body}`;
  writeInto(root, {
    [`solutions-private/${OURS}/solution/a.ts`]: secret,
    [`labs/${OWN}/a.ts`]: `function own() ${body}`,
  });
  const handout = () => safeHandoutTree(root, [readLab(7)], undefined);
  const paths = [...(await handout()).keys()];
  expect(new Set(paths.join().match(/lab7-\w+/g))).toEqual(new Set([OWN]));
  writeInto(root, { [`labs/${OWN}/a.ts`]: secret });
  await expect(handout()).rejects.toThrow('contain secrets');
});

it("doesn't take our private part for that of the own lab", () => {
  unlist();
  createLab(root, OWN);
  rmSync(join(root, 'solutions-private', OWN), { recursive: true });
  expect(labsWithPrivatePart()).toEqual([]);
});

it("doesn't take our starter code for work on the own lab", () => {
  const entries = [OURS, OWN].map((folder) => ({
    path: `skeletons/${folder}/a.ts`,
    mode: '100644',
    id: folder,
    size: 1,
  }));
  const lab = { id: 'lab7', folder: OWN, files: ['*.ts'], given: [], required: ['a.ts'], starterCode: {} };
  expect(foldersOf(entries, lab)).toEqual([`skeletons/${OWN}/`]);
});
