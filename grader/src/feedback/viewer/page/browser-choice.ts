/** Decides from the environment whether the user can see a browser that we start, and which one they want. */
import { existsSync } from 'node:fs';

export interface Surroundings {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
}

/** `$BROWSER` decides. Without it, the user must sit at this machine's screen. */
export function hasBrowser({ platform, env }: Surroundings): boolean {
  if (env.BROWSER) return env.BROWSER !== 'none';
  if (isOverSsh(env)) return false;
  return platform !== 'linux' || Boolean(env.DISPLAY || env.WAYLAND_DISPLAY || env.WSL_DISTRO_NAME);
}

/** The program and arguments in `$BROWSER`, which is a path that may contain spaces, or a command line. Empty if it isn't set. */
export function chosenBrowser({ BROWSER: command = '' }: NodeJS.ProcessEnv): string[] {
  if (existsSync(command)) return [command];
  const words = command.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replace(/(["'])(.*?)\1/g, '$2'));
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
