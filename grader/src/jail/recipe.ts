/**
 * Builds the command lines of the jail. It has its own namespaces, no network except loopback, a read-only
 * file system except a small tmpfs, and resource limits.
 */

/** Limits of a process in a jail, in bytes. All but `tmpfs` apply to each process separately. */
export interface Limits {
  /** Processes and threads together. */
  readonly processes: number;
  /** Private writable memory, including buffers, which V8's own limit ignores. */
  readonly memory: number;
  /** Size of one file. */
  readonly file: number;
  /** Size of /tmp, the only writable folder. 0: no /tmp. */
  readonly tmpfs: number;
  readonly descriptors: number;
  /** CPU time in seconds. */
  readonly cpu?: number;
}

const MIB = 1024 * 1024;

/**
 * The bundler and two judge processes with a heap of 512 MiB each need at most 1.3 GB.
 * Checks with sockets run up to 18 student processes at a time, with 5 threads each and 2 for their jail.
 */
export const JUDGING_LIMITS: Limits = {
  processes: 256,
  memory: 3_000_000_000,
  file: 64 * MIB,
  tmpfs: 64 * MIB,
  descriptors: 512,
};

/** git writes everything it fetches to one file. */
export const READING_LIMITS: Limits = { ...JUDGING_LIMITS, file: 200_000_000, tmpfs: 256 * MIB, cpu: 60 };

/** For one student process. Node alone needs 11 threads. */
export const STUDENT_LIMITS: Limits = {
  processes: 24,
  memory: 600_000_000,
  file: 0,
  tmpfs: 0,
  descriptors: 256,
};

/** The user id for student code if the caller is root. Inner jails and limits don't work for root. */
export const NOBODY = 65534;

/** Paths in the jail. */
export const BOX = '/box';
/** Besides `BOX`, the only folder that student processes can read. It is filled before they start. */
const STUDENT_FOLDER = '/tmp/student';

/** Mount points in the tree, for mounts made by root. */
export const MODULES = 'mnt/modules';
export const SOURCE_FOLDER = 'mnt/folder';
export const SOURCE_FILE = 'mnt/file';

/** Paths of the programs that the jail requires. */
export interface Programs {
  readonly bash: string;
  readonly bwrap: string;
  readonly prlimit: string;
  readonly setpriv: string;
  readonly unshare: string;
}

/** A file or folder that is visible in the jail, read-only. */
export interface Bind {
  readonly from: string;
  readonly to: string;
  readonly isFolder: boolean;
}

export interface JailPlan {
  readonly programs: Programs;
  /** The caller is root and must switch to `NOBODY`. */
  readonly asNobody: boolean;
  /** The files of this checkout, with `etc/passwd` and `etc/hosts`. `NOBODY` must be able to read them. */
  readonly tree: string;
  /** The folder of installed packages. */
  readonly modules: string;
  readonly bind?: Bind | undefined;
  readonly limits: Limits;
  /** Environment variables in addition to PATH, HOME and TZ. */
  readonly env?: Readonly<Record<string, string>>;
  /** Links in the jail, each with its target. */
  readonly links?: Readonly<Record<string, string>>;
  /** The jail stays in its caller's network, which must come from `ownNetworkPrefix`. */
  readonly sharesNetwork?: boolean;
}

/** Closes all inherited descriptors above 2. Without close-on-exec they would be open in the jail. */
const CLOSE_OTHERS = `for f in /proc/$$/fd/*; do n=$` + `{f##*/}; [ "$n" -gt 2 ] && eval "exec $n>&-"; done`;

/**
 * Runs as root in a separate mount namespace: mounts folders that only root can reach at paths that `NOBODY`
 * can reach. File permissions still apply. The arguments are pairs of paths, ended by `--`.
 */
const MOUNT = 'while [ "$1" != -- ]; do mount --bind -- "$1" "$2" || exit 97; shift 2; done; shift';

/** The command line that runs `command` in a jail, with only descriptors 0, 1 and 2 open. */
export function jailCommand(plan: JailPlan, command: readonly string[]): readonly string[] {
  const { programs, limits, bind, tree } = plan;
  const start = [
    programs.bash,
    '--norc',
    '-c',
    [CLOSE_OTHERS, ...(plan.asNobody ? [MOUNT] : []), 'exec "$@"'].join('; '),
    'jail',
  ];
  const source = `${tree}/${bind?.isFolder === true ? SOURCE_FOLDER : SOURCE_FILE}`;
  const mounts = [plan.modules, `${tree}/${MODULES}`, ...(bind === undefined ? [] : [bind.from, source])];
  return [
    ...(plan.asNobody
      ? [programs.unshare, '--mount', '--propagation', 'private', ...start, ...mounts, '--']
      : start),
    ...(plan.asNobody ? [programs.setpriv, ...AS_NOBODY] : []),
    ...[
      programs.bwrap,
      '--unshare-all',
      ...(plan.sharesNetwork ? ['--share-net', '--unshare-user', '--disable-userns'] : []),
      '--die-with-parent',
      '--new-session',
      '--clearenv',
      '--hostname',
      'lab',
    ],
    ...SYSTEM,
    ...['--size', String(limits.tmpfs), '--tmpfs', '/tmp'],
    ...mountReadOnly(`${tree}/etc/passwd`, '/etc/passwd'),
    ...mountReadOnly(`${tree}/etc/hosts`, '/etc/hosts'),
    ...mountReadOnly(tree, BOX),
    ...mountReadOnly(plan.asNobody ? `${tree}/${MODULES}` : plan.modules, `${BOX}/node_modules`),
    ...(bind === undefined ? [] : mountReadOnly(plan.asNobody ? source : bind.from, bind.to)),
    ...Object.entries(plan.links ?? {}).flatMap(([path, target]) => ['--symlink', target, path]),
    ...['--dir', STUDENT_FOLDER, '--chdir', BOX],
    ...setEnvironment({ ...plan.env, HOME: '/tmp' }),
    ...READ_ONLY_ROOT,
    ...limitResources(programs.prlimit, limits),
    ...command,
  ];
}

/**
 * The command that runs a student's process in an inner jail, up to `node`. The inner jail shares the network
 * of the outer one. It can read the system, the files of this checkout and `STUDENT_FOLDER`, and can write
 * nothing.
 */
export function innerJailPrefix(programs: Programs): readonly string[] {
  return [
    programs.bwrap,
    ...[
      '--unshare-user',
      '--disable-userns',
      '--unshare-pid',
      '--unshare-ipc',
      '--unshare-uts',
      '--unshare-cgroup-try',
    ],
    ...['--die-with-parent', '--new-session', '--clearenv', '--hostname', 'node'],
    ...SYSTEM,
    ...mountReadOnly('/etc/passwd', '/etc/passwd'),
    ...mountReadOnly('/etc/hosts', '/etc/hosts'),
    ...mountReadOnly(BOX, BOX),
    ...mountReadOnly(STUDENT_FOLDER, STUDENT_FOLDER),
    ...['--chdir', '/'],
    ...setEnvironment({ HOME: '/' }),
    ...READ_ONLY_ROOT,
    ...limitResources(programs.prlimit, STUDENT_LIMITS),
  ];
}

/** The command that runs a program of ours in a network that has only loopback. It sees all files. */
export function ownNetworkPrefix(programs: Programs): readonly string[] {
  return [programs.bwrap, '--dev-bind', '/', '/', '--unshare-net', '--die-with-parent'];
}

/** The command with which root runs a program as `NOBODY`, where no jail can start. */
export function separateUserPrefix(limits: Limits): readonly string[] {
  return [
    // If memory runs out, the kernel kills these processes before the grader.
    ...['sh', '-c', 'echo 1000 > /proc/self/oom_score_adj; exec "$@"', 'sh'],
    ...['setpriv', ...AS_NOBODY],
    // A limit of processes would also count those of this user in other containers.
    ...['prlimit', `--fsize=${limits.file}`, `--nofile=${limits.descriptors}`, '--core=0'],
  ];
}

const AS_NOBODY = [
  `--reuid=${NOBODY}`,
  `--regid=${NOBODY}`,
  '--clear-groups',
  '--inh-caps=-all',
  '--no-new-privs',
];

const SYSTEM = [
  ...['--ro-bind', '/usr', '/usr', '--symlink', 'usr/lib', '/lib', '--symlink', 'usr/lib64', '/lib64'],
  ...['--symlink', 'usr/bin', '/bin', '--proc', '/proc', '--dev', '/dev'],
] as const;

/** Otherwise `/` and `/dev` would be writable, without a size limit. */
const READ_ONLY_ROOT = ['--remount-ro', '/dev', '--remount-ro', '/'] as const;

function mountReadOnly(from: string, to: string): string[] {
  return ['--ro-bind', from, to];
}

function setEnvironment(env: Readonly<Record<string, string>>): string[] {
  return Object.entries({ PATH: '/usr/bin', TZ: 'UTC', ...env }).flatMap(([name, value]) => [
    '--setenv',
    name,
    value,
  ]);
}

/** Limits are set inside the jail: outside, parallel jails of one user would share the limit of processes. */
/** Since version 24, Node reserves 0.5 GB when it starts. The limit counts them, although they aren't used. */
const RESERVED = Number.parseInt(process.versions.node, 10) >= 24 ? 530_000_000 : 0;

function limitResources(prlimit: string, limits: Limits): string[] {
  return [
    prlimit,
    `--nproc=${limits.processes}`,
    `--data=${limits.memory + RESERVED}`,
    `--fsize=${limits.file}`,
    `--nofile=${limits.descriptors}`,
    '--core=0',
    ...(limits.cpu === undefined ? [] : [`--cpu=${limits.cpu}`]),
  ];
}
