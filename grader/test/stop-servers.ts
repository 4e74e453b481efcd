import { readdirSync, readFileSync } from 'node:fs';
import { isInScratchFolder } from './scratch-folder.ts';

/** A command leaves its page server running on purpose. This stops those in the scratch folders of this process. */
export function stopPageServers(): void {
  // Without /proc, a server stops by itself a few seconds after the last test, because its folder is gone.
  if (process.platform !== 'linux') return;
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    try {
      const [, program = '', record = ''] = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
      if (program.endsWith('page-server.cjs') && isInScratchFolder(record)) process.kill(Number(pid));
    } catch {
      // The process has ended.
    }
  }
}
