import { existsSync } from 'node:fs';

export interface Surroundings {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
}

export type Command = readonly [program: string, ...args: string[]];

/** `start` would pass the address through a shell. */
const WINDOWS_HANDLER = 'url.dll,FileProtocolHandler';

/** The commands that may open `address`, in the order to try them: those in `$BROWSER`, then the system's. */
export function browserCommands(address: string, { platform, env }: Surroundings): Command[] {
  if (env.BROWSER === 'none') return [];
  const chosen = (env.BROWSER ?? '').split(platform === 'win32' ? ';' : /:(?!\/\/)/);
  return [
    ...chosen.flatMap((entry) => parseEntry(entry, address)),
    ...systemCommands(address, { platform, env }),
  ];
}

/**
 * Whether the browser is sure to see our files. A snap on Linux reads neither `/tmp` nor hidden folders of the home folder.
 * In WSL, and with the `$BROWSER` of a remote editor, it runs on another system. Windows doesn't decode UTF-8 in a
 * `file:` address, which a user name may need.
 */
export function canOpenFiles({ platform, env }: Surroundings): boolean {
  return platform === 'darwin' && !env.BROWSER;
}

/** If so, the user doesn't sit at this machine's screen. */
export function isOverSsh(env: NodeJS.ProcessEnv): boolean {
  return Boolean(env.SSH_CONNECTION || env.SSH_CLIENT || env.SSH_TTY);
}

/** An entry is a path, which may contain spaces, or a command line, in which `%s` stands for the address. */
function parseEntry(entry: string, address: string): Command[] {
  if (existsSync(entry)) return [[entry, address]];
  const words = entry.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  const [program, ...args] = words.map((word) => word.replace(/(["'])(.*?)\1/g, '$2'));
  if (!program) return [];
  if (!args.some((word) => word.includes('%s'))) return [[program, ...args, address]];
  return [[program, ...args.map((word) => word.replaceAll('%s', () => address))]];
}

function systemCommands(address: string, { platform, env }: Surroundings): Command[] {
  if (isOverSsh(env)) return [];
  if (platform === 'darwin') return [['open', address]];
  if (platform === 'win32') return [['rundll32', WINDOWS_HANDLER, address]];
  const desktop: Command[] = env.DISPLAY || env.WAYLAND_DISPLAY ? [['xdg-open', address]] : [];
  if (!env.WSL_DISTRO_NAME) return desktop;
  return [
    ['rundll32.exe', WINDOWS_HANDLER, address],
    // `appendWindowsPath = false` in wsl.conf takes it off the PATH.
    ['/mnt/c/Windows/System32/rundll32.exe', WINDOWS_HANDLER, address],
    ['wslview', address],
    ...desktop,
  ];
}
