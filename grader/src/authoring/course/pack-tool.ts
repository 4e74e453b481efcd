import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { cleanUpAtExit, toolRoot } from 'harness/runtime';
import { UsageError } from '../../usage-error.ts';

/** The tarball of the running tool. With it, other machines can install a course, wherever the tool came from. */
export async function packTool(): Promise<Buffer> {
  const scratch = mkdtempSync(join(tmpdir(), 'lab-pack-'));
  const remove = (): void => rmSync(scratch, { recursive: true, force: true });
  const cancelCleanup = cleanUpAtExit(remove);
  try {
    const { failed, stderr, shortMessage } = await execa(
      'npm',
      [
        'pack',
        toolRoot(),
        '--pack-destination',
        scratch,
        '--cache',
        join(scratch, 'cache'),
        '--offline',
        '--loglevel=error',
      ],
      { cwd: scratch, reject: false },
    );
    const name = readdirSync(scratch).find((one) => one.endsWith('.tgz'));
    if (failed || name === undefined)
      throw new UsageError(
        `Nothing was written, because \`npm pack\` could not copy the tool:\n${stderr || shortMessage}`,
      );
    return readFileSync(join(scratch, name));
  } finally {
    cancelCleanup();
    remove();
  }
}
