import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { handoutTree } from '../../src/authoring/handout/contents.ts';
import { writeRepository } from '../../src/authoring/handout/repository.ts';
import { updateHandout } from '../../src/authoring/handout/update.ts';
import { HandoutManifest, hashesOf, MANIFEST, type Tree } from '../../src/course/assignment-manifest.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../src/jail/sandbox.ts';
import type { Overlay } from '../../src/submissions/overlay.ts';
import { readFolder } from '../../src/submissions/read-folder.ts';
import { type ReadSubmission, readRepository } from '../../src/submissions/read-repository.ts';
import { git, root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

const labs = [2, 3].map(readLab);
const CHECKS = 'labs/lab3-failure-detector/checks/leader-detector.check.ts';
const GIVEN = 'skeletons/lab2-networking/running-server.ts';
const OWN = 'skeletons/lab3-failure-detector/mon-leader-detector.ts';

const space = scratchFolder();
let sandbox: Sandbox;
let current: Tree;
let older: Tree;

/** The assignment repository as an older version of this checkout would write it. */
function olderThan(tree: Tree): Tree {
  const files = new Map(tree);
  for (const path of [CHECKS, GIVEN, OWN, 'README.md'])
    files.set(
      path,
      Buffer.concat([tree.get(path) ?? Buffer.alloc(0), Buffer.from('\nexport type Older = 1;\n')]),
    );
  files.delete(MANIFEST);
  const manifest = HandoutManifest.parse(JSON.parse(String(tree.get(MANIFEST))));
  return files.set(MANIFEST, Buffer.from(JSON.stringify({ ...manifest, files: hashesOf(files) })));
}

function repository(name: string, tree: Tree): string {
  const folder = join(space, name);
  mkdirSync(folder);
  writeRepository(folder, tree, 'Hand out');
  return folder;
}

async function commit(folder: string): Promise<void> {
  await git(folder, 'add', '-A');
  await git(folder, 'commit', '-qm', 'Work');
}

function flagsOf({ labs }: ReadSubmission): readonly (readonly string[])[] {
  return [...labs.values()].map((overlay) => (overlay as Overlay).flags);
}

/** The flags of both labs, read from the repository and from its working tree. */
async function flags(folder: string): Promise<readonly (readonly string[])[]> {
  const committed = flagsOf(await readRepository(sandbox, folder, 'HEAD', labs));
  expect(flagsOf(readFolder(folder, labs))).toEqual(committed);
  return committed;
}

describe('an assignment repository', { tags: ['jail'] }, () => {
  beforeAll(async () => {
    sandbox = openJail();
    current = await handoutTree(root, labs);
    older = olderThan(current);
  });
  afterAll(() => sandbox.remove());

  it('has no flags if nothing was changed, even after an update', async () => {
    const folder = repository('older', older);
    expect(await flags(folder)).toEqual([[], []]);
    updateHandout(folder, current);
    expect(await flags(folder)).toEqual([[], []]);
  });

  it('has no flags for student files, comments in given files, documents, settings and package-lock.json', async () => {
    const folder = repository('own', current);
    for (const path of [OWN, GIVEN]) appendFileSync(join(folder, path), '// mine\n');
    writeFileSync(join(folder, 'skeletons/lab3-failure-detector/own.test.ts'), 'export {};\n');
    writeFileSync(join(folder, 'notes.md'), 'notes\n');
    writeFileSync(join(folder, 'README.md'), 'Ada and Grace\n');
    writeFileSync(join(folder, '.vscode/tasks.json'), '{}\n');
    writeFileSync(join(folder, 'package-lock.json'), '{}\n');
    await commit(folder);
    expect(await flags(folder)).toEqual([[], []]);
  });

  it('has no flags if its manifest is invalid', async () => {
    const folder = repository('unknown', current);
    appendFileSync(join(folder, CHECKS), '// mine\n');
    writeFileSync(join(folder, MANIFEST), '{"files":{"__proto__":1}}');
    await commit(folder);
    expect(await flags(folder)).toEqual([[], []]);
  });

  it('has flags for changed check files, changed given files of the lab, and code outside the labs', async () => {
    const folder = repository('changed', older);
    for (const path of [CHECKS, GIVEN]) appendFileSync(join(folder, path), 'export type Mine = 1;\n');
    writeFileSync(join(folder, 'acceptor.ts'), 'export {};\n');
    await commit(folder);
    const [two = [], three = []] = await flags(folder);
    expect(two).toEqual([expect.stringContaining(CHECKS), expect.stringContaining('acceptor.ts')]);
    expect(two[0]).toContain(GIVEN);
    expect(three).toEqual([expect.stringContaining(CHECKS), expect.stringContaining('acceptor.ts')]);
    expect(three[0]).not.toContain(GIVEN);
  });
});
