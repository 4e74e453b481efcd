/** The versions of each file that a student's or learner's repository has ever been given. */
import { spawnSync } from 'node:child_process';
import { MANIFEST } from './assignment-manifest.ts';

/** The paths and hashes in the committed versions of the manifest: an update lists new starter code, but may leave the old one in place. */
export function handedOutBefore(root: string): [path: string, hash: string][] {
  const log = spawnSync('git', ['log', '--patch', '--format=', '--', MANIFEST], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  // A downloaded assignment has no history.
  if (log.status !== 0) return [];
  return Array.from(log.stdout.matchAll(/"([^"]+)": ?"([0-9a-f]{64})"/g), ([, path = '', hash = '']) => [
    path,
    hash,
  ]);
}
