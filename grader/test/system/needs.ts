/** What a test can need besides Node and git. It says so with a tag, as in `it('…', { tags: ['jail'] }, …)`. */
import { spawnSync } from 'node:child_process';

/** Why this system can't run a test. */
export interface Obstacle {
  readonly reason: string;
  readonly remedy: string;
}

/** For each tag. Undefined if the system has what the tag stands for. */
export type Obstacles = Readonly<Record<string, Obstacle | undefined>>;

export interface System {
  readonly platform: NodeJS.Platform;
  readonly isRoot: boolean;
  readonly path: string;
  /** Returns undefined if the program isn't on `path`. */
  run(command: string, path: string): { readonly status: number | null; readonly stdout: string } | undefined;
}

const THIS_SYSTEM: System = {
  platform: process.platform,
  isRoot: process.getuid?.() === 0,
  path: process.env.PATH ?? '',
  run(command, path) {
    const [program = '', ...args] = command.split(' ');
    const done = spawnSync(program, args, { env: { ...process.env, PATH: path }, encoding: 'utf8' });
    return done.error === undefined ? done : undefined;
  },
};

const NOT_LINUX: Obstacle = {
  reason: 'this is not Linux',
  remedy: 'use Linux, or a virtual machine with it',
};

export function findObstacles(system: System = THIS_SYSTEM): Obstacles {
  const linux = system.platform === 'linux' ? undefined : NOT_LINUX;
  // The `openssl` of macOS is LibreSSL, which writes other keys and certificates.
  const hasOpenSsl = system.run('openssl version', system.path)?.stdout.startsWith('OpenSSL');
  return {
    linux,
    unix: system.platform === 'win32' ? NOT_LINUX : undefined,
    bash: findMissing(system, 'bash', 'bash'),
    openssl: hasOpenSsl ? undefined : { reason: 'OpenSSL is missing', remedy: 'install openssl' },
    prlimit: linux ?? findMissing(system, 'prlimit', 'util-linux'),
    firefox: findMissing(system, 'firefox-esr', 'firefox-esr'),
    jail: linux ?? findJailObstacle(system),
  };
}

function findMissing(system: System, program: string, packageName: string): Obstacle | undefined {
  if (system.run(`${program} --version`, system.path) !== undefined) return undefined;
  return { reason: `${program} is missing`, remedy: `install ${packageName}` };
}

const JAIL_PACKAGES = {
  bwrap: 'bubblewrap',
  bash: 'bash',
  prlimit: 'util-linux',
  setpriv: 'util-linux',
  unshare: 'util-linux',
};

/** Uses none of the jail's code, so that a bug in it fails its tests instead of skipping them. */
function findJailObstacle(system: System): Obstacle | undefined {
  // The jail takes its programs only from /usr, which it mounts.
  const inUsr = system.path.split(':').filter((folder) => folder.startsWith('/usr'));
  const path = [...inUsr, '/usr/bin', '/usr/local/bin'].join(':');
  for (const [program, packageName] of Object.entries(JAIL_PACKAGES)) {
    const missing = findMissing({ ...system, path }, program, packageName);
    if (missing !== undefined) return missing;
  }
  if (!system.run('bwrap --help', path)?.stdout.includes('--disable-userns'))
    return { reason: 'bubblewrap is too old', remedy: 'install bubblewrap 0.8 or newer' };
  const asNobody = system.isRoot ? 'unshare --mount setpriv --reuid=65534 --regid=65534 --clear-groups ' : '';
  const emptyJail = `${asNobody}bwrap --unshare-all --ro-bind / / --proc /proc --dev /dev true`;
  if (system.run(emptyJail, path)?.status === 0) return undefined;
  return {
    reason: "bubblewrap can't create its namespaces",
    remedy:
      'allow user namespaces (on Ubuntu: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0)',
  };
}
