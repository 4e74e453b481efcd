/** How often the first screen of `--check` shows the faulty line of a student's mistake. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { SourceFile } from 'harness/runtime';
import { type Lab, listedLabNumbers, readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { withScratch } from '../src/files/scratch.ts';
import { writeTree } from '../src/files/write.ts';
import { UsageError } from '../src/usage-error.ts';
import { program } from './commands.ts';
import { filesOfMistake, firstScreen, readMistakes, showsFault } from './lines/mistakes.ts';

export async function benchLines(
  labs: readonly number[] = listedLabNumbers(readCourseHere()),
  only = '',
): Promise<number> {
  const names = only.split(',').flatMap((word) => word.trim() || []);
  const isSelected = (name: string): boolean => names.length === 0 || names.some((one) => name.includes(one));
  const selection = labs
    .map(readLab)
    .map((lab) => ({ lab, mistakes: readMistakes(lab).filter(({ name }) => isSelected(name)) }))
    .filter(({ mistakes }) => mistakes.length > 0);
  if (selection.length === 0)
    throw new UsageError(
      'No mistake is selected. Compare --lab and --only with solutions-private/*/mistakes.json.',
    );
  const screens = mkdtempSync(join(tmpdir(), 'lab-screens-'));
  console.log(`The screens are saved in ${screens}`);
  for (const { lab, mistakes } of selection) {
    const { id } = lab.manifest;
    let shownCount = 0;
    for (const mistake of mistakes) {
      const { name, kind, file, lines } = mistake;
      const files = filesOfMistake(lab, mistake);
      const report = await check(lab, name, files);
      writeFileSync(join(screens, `${id}-${name}.txt`), `${firstScreen(report)}\n`);
      const isShown = showsFault(report, mistake, files);
      if (isShown) shownCount++;
      console.log(`  ${isShown ? 'shown ' : 'missed'}  ${name} (${kind}, ${file}:${lines.join(',')})`);
    }
    console.log(`${id}: ${shownCount} of ${mistakes.length} first screens show the faulty line`);
  }
  return 0;
}

/** Runs the students' command in a fresh folder, so that it sees no saved failures. */
async function check(lab: Lab, name: string, files: readonly SourceFile[]): Promise<string> {
  return withScratch('bench', async (cwd) => {
    const folder = join(cwd, 'impl');
    writeTree(
      folder,
      files.map(({ path, text }) => [path, text]),
    );
    const args = [program(), lab.manifest.id, '--check', '--impl', folder];
    const { exitCode, stdout, stderr } = await execa(process.execPath, args, {
      cwd,
      reject: false,
      env: { NO_COLOR: '1' },
    });
    if (stdout === '' || (exitCode !== 0 && exitCode !== 1))
      throw new UsageError(`Can't measure ${name}, because --check gave no verdict:\n${stdout}${stderr}`);
    return stdout;
  });
}
