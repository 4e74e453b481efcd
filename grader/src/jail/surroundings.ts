/** What `doctor` checks outside the jail. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { isInCourseContainer } from '../course-container.ts';

/** The result of one check of `doctor`. */
export interface ProbeResult {
  readonly what: string;
  readonly holds: boolean;
  /** It may be fine although it doesn't hold, so `doctor` still succeeds. */
  readonly isWarning?: boolean;
  readonly found: string;
  /** How to fix it. */
  readonly remedies: readonly string[];
}

/** It has security fixes for reading the repositories of others. */
const MIN_GIT_WITH_FIXES = '2.39.4';

export function checkSurroundings(): ProbeResult[] {
  const { stdout } = spawnSync('git', ['--version'], { encoding: 'utf8' });
  const ofContainer = isInCourseContainer()
    ? [checkVolume(readFileSync('/proc/self/mountinfo', 'utf8'))]
    : [];
  return [checkGit(stdout ?? ''), ...ofContainer];
}

/** `printed` is the output of `git --version`. */
export function checkGit(printed: string): ProbeResult {
  const what = `git is ${MIN_GIT_WITH_FIXES} or newer`;
  const found = /\d+\.\d+\.\d+/.exec(printed)?.[0];
  if (found === undefined)
    return {
      what,
      holds: false,
      found: 'git doesn’t start',
      remedies: ['Install git:  sudo apt-get install git'],
    };
  if (found.localeCompare(MIN_GIT_WITH_FIXES, 'en', { numeric: true }) >= 0)
    return { what, holds: true, found, remedies: [] };
  const remedy = `git ${MIN_GIT_WITH_FIXES} has security fixes for reading the repositories of others. Ubuntu and Debian add such fixes without changing the version, so install your system's updates. On other systems, install a newer git.`;
  return { what, holds: false, isWarning: true, found, remedies: [remedy] };
}

/** `mounts` is the text of `/proc/self/mountinfo` in the course's container. Its fifth column is the mount point. */
export function checkVolume(mounts: string): ProbeResult {
  const holds = mounts.split('\n').some((row) => row.split(' ')[4]?.endsWith('/node_modules'));
  const remedy =
    'In the settings of Docker Desktop, under General, choose "Apple Virtualization framework" instead of "Docker VMM". Then start the container again, and run `npm ci` in it.';
  return {
    what: 'the container has its own node_modules',
    holds,
    found: holds ? 'a volume' : 'the volume `modules` of the Compose file is not mounted',
    remedies: holds ? [] : [remedy],
  };
}
