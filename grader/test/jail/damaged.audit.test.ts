import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { openJail, type Sandbox } from '../../src/jail/sandbox.ts';
import { readRepository } from '../../src/submissions/read-repository.ts';
import { UnreadableSubmission } from '../../src/submissions/selection.ts';
import { Repository, reference, skeleton } from '../attacks/repository.ts';
import { scratchFolder } from '../scratch-folder.ts';

const lab = readLab(4);
const COMMITS = [skeleton('lab4'), reference('lab4')];
const ACCEPTORS = COMMITS.map((files) => files['skeletons/lab4-paxos/acceptor.ts']);

type Damage = (content: Buffer, at: number) => Buffer | undefined;
const bytes = (minLength: number, maxLength: number) => fc.uint8Array({ minLength, maxLength });
const replaced = (count: number) => (added: Uint8Array) => (content: Buffer, at: number) =>
  Buffer.concat([content.subarray(0, at), added, content.subarray(at + count)]);
const damages: fc.Arbitrary<Damage> = fc.oneof(
  bytes(1, 1).map(replaced(1)),
  bytes(1, 64).map(replaced(0)),
  bytes(0, 200).map((content) => () => Buffer.from(content)),
  fc.constant<Damage>((content, at) => content.subarray(0, at)),
  fc.constant<Damage>(() => undefined),
);

describe('a damaged repository', { tags: ['jail'] }, () => {
  const scratch = scratchFolder();
  let sandbox: Sandbox;
  beforeAll(() => {
    sandbox = openJail();
    const repository = new Repository(join(scratch, 'loose'));
    const parents: string[] = [];
    for (const files of COMMITS) parents.unshift(repository.commit(files, { parents: parents.slice(0, 1) }));
    repository.git('bundle', 'create', '-q', '../whole.bundle', 'HEAD', 'main');
    cpSync(repository.folder, join(scratch, 'packed'), { recursive: true });
    execFileSync('git', ['gc', '-q'], { cwd: join(scratch, 'packed') });
  });
  afterAll(() => sandbox.remove());

  it.each([
    ['loose', /^loose\/\.git\/objects\//],
    ['loose', /^loose\/\.git\/(?!objects\/)/],
    ['packed', /^packed\/\.git\/(objects\/pack|packed-refs)/],
    ['whole.bundle', /^whole\.bundle$/],
  ])('%s is read correctly or rejected if a file that matches %s is damaged', async (name, pattern) => {
    const paths = readdirSync(scratch, { recursive: true, encoding: 'utf8' })
      .filter((path) => pattern.test(path) && statSync(join(scratch, path)).isFile())
      .map((path) => join(scratch, path))
      .sort();
    await fc.assert(
      fc.asyncProperty(fc.constantFrom(...paths), damages, fc.nat(), async (path, damage, place) => {
        const before = readFileSync(path);
        const after = damage(before, place % Math.max(1, before.length));
        rmSync(path);
        if (after !== undefined) writeFileSync(path, after);
        try {
          const { labs } = await readRepository(sandbox, join(scratch, name), 'HEAD', [lab]);
          const overlay = labs.get('lab4')!;
          if (overlay instanceof UnreadableSubmission) return;
          expect(ACCEPTORS).toContain(overlay.files.find((file) => file.path === 'acceptor.ts')?.text);
        } catch (error) {
          expect(error).toBeInstanceOf(UnreadableSubmission);
          expect(String(error)).not.toMatch(/undefined|\n.*\n.*\n.*\n.*\n.*\n/);
        } finally {
          rmSync(path, { force: true });
          writeFileSync(path, before);
        }
      }),
      { numRuns: 40 },
    );
  });
});
