import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { openPrinter } from '../../../src/term/exam/pdf.ts';
import { UsageError } from '../../../src/usage-error.ts';
import { scratchFolder } from '../../scratch-folder.ts';

afterEach(() => vi.unstubAllEnvs());

it.each([
  ['No usable sandbox!', /chromium can't start its sandbox.*sudo sysctl.*leave out --pdf/s],
  ['libnss3.so: cannot open shared object file', /chromium did not start.*leave out --pdf/s],
])('names a remedy if Chromium says: %s', async (log, message) => {
  const folder = scratchFolder();
  writeFileSync(join(folder, 'chromium'), `#!/bin/sh\necho '${log}' >&2\nexit 1\n`, { mode: 0o755 });
  vi.stubEnv('PATH', folder);
  const opened = openPrinter();
  await expect(opened).rejects.toThrow(UsageError);
  await expect(opened).rejects.toThrow(message);
});
