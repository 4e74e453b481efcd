import { spawn } from 'node:child_process';

interface Surroundings {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
  readonly isTerminal: boolean;
}

/** The command that opens an address, or `undefined` if no person sits at this machine's screen. */
export function browserCommand({ platform, env, isTerminal }: Surroundings): readonly string[] | undefined {
  const isRemote = env.SSH_CONNECTION || env.SSH_CLIENT || env.SSH_TTY;
  if (!isTerminal || env.CI || isRemote || env.BROWSER === 'none') return undefined;
  if (platform === 'darwin') return ['open'];
  // `start` would pass the address through a shell.
  if (platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler'];
  if (env.WSL_DISTRO_NAME) return ['wslview'];
  return env.DISPLAY || env.WAYLAND_DISPLAY ? ['xdg-open'] : undefined;
}

/** On a desktop, opens an address without waiting for the browser. Print the address first: it may not work. */
export function openBrowser(address: string): void {
  const { platform, env, stdout } = process;
  const [program, ...args] = browserCommand({ platform, env, isTerminal: stdout.isTTY === true }) ?? [];
  if (program === undefined) return;
  // Detached, so that Ctrl+C doesn't close the browser.
  spawn(program, [...args, address], { detached: true, stdio: 'ignore' })
    .once('error', () => console.error(`Could not start a browser with ${program}. Open the page yourself.`))
    .unref();
}
