import { pathToFileURL } from 'node:url';

/** With one of these variables, the browser runs on another machine, and we don't know that machine's name for this one. */
const REMOTE = [
  'SSH_CONNECTION',
  'REMOTE_CONTAINERS',
  'CODESPACES',
  'VSCODE_PROXY_URI',
  'LAB_PROXY_URL',
  'CI',
];

/** The address of `folder` for VS Code on the browser's machine, if it has one. */
export function editorUrlOf(folder: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  if (REMOTE.some((name) => env[name])) return undefined;
  const { host, pathname } = pathToFileURL(folder);
  if (env.WSL_DISTRO_NAME) return `vscode://vscode-remote/wsl+${env.WSL_DISTRO_NAME}${pathname}`;
  return `vscode://file${host && `//${host}`}${pathname}`;
}
