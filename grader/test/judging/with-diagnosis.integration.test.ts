import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

it("names the faulty line in a failure's report", async () => {
  const cwd = scratchFolder();
  cpSync(join(privateFolder(readLab(3)), 'solution'), join(cwd, 'impl'), { recursive: true });
  const path = join(cwd, 'impl', 'mon-leader-detector.ts');
  // It throws nothing and matches no hint, so only the diagnosis can find it.
  const mistake = 'this.trusted = this.ids.length;';
  const text = readFileSync(path, 'utf8').replace('this.trusted = this.highest();', mistake);
  writeFileSync(path, text);
  const line = text.split('\n').findIndex((one) => one.includes(mistake)) + 1;

  const { stdout } = await runCommand(cwd, 'lab3', '--check', '--impl', 'impl', '--only', 'highest-leads');
  expect(stdout).toMatch(new RegExp(`\\b${line}\\b.*${mistake}`));
});
