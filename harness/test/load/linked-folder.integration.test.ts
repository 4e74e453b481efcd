import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readSubmission } from '../../src/load/source/read-submission.ts';
import { checkTypes } from '../../src/load/type-check.ts';

it('finds type errors in a folder that is reached through a link', async () => {
  const home = mkdtempSync(join(tmpdir(), 'lab-link-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const [real, link] = [join(home, 'private', 'lab'), join(home, 'lab')];
  mkdirSync(real, { recursive: true });
  symlinkSync(real, link, 'junction');
  writeFileSync(join(real, 'a.ts'), "export const a: number = '';\n");
  expect(await checkTypes(readSubmission(link, ['*.ts']))).toMatchObject([{ path: 'a.ts', line: 1 }]);
});
