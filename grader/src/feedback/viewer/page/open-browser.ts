/** Shows a page or an address in a browser, or says how to reach it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { quote } from '../../../course/shell-text.ts';
import { plainText } from '../../../plain-text.ts';
import { canOpenFiles, chosenBrowser, hasBrowser, isOverSsh } from './browser-choice.ts';
import { pageAddress } from './page-address.ts';

/** A command that hasn't failed by now is the browser itself. */
const MAX_START_MS = 3000;

/** Whether to open a page that the user didn't ask for: a person is watching, and there is a browser to try. */
export function shouldOpenUnasked(): boolean {
  return process.stdout.isTTY === true && !process.env.CI && hasBrowser(process);
}

/** Opens the address of a server that keeps running, without waiting for the browser. Print the address first. */
export function openAddress(address: string): void {
  void startBrowser(address).then((isStarted) => {
    if (!isStarted) console.error('No browser started. Open the address yourself.');
  });
}

/** Over ssh, prints how to reach these addresses of servers on this machine. */
export function adviseTunnel(...addresses: readonly string[]): void {
  const forwards = addresses
    .map((address) => new URL(address))
    .filter(({ hostname }) => hostname === '127.0.0.1')
    .map(({ port }) => `-L ${port}:127.0.0.1:${port}`);
  if (forwards.length > 0) adviseOverSsh(`ssh -N ${forwards.join(' ')} USER@SERVER`);
}

/** Shows a self-contained HTML file in a browser, or prints how to open it. Resolves when the command may exit. */
export async function openPage(path: string): Promise<void> {
  const address = hasBrowser(process) ? await addressOf(path) : undefined;
  if (address !== undefined && (await withinLimit(startBrowser(address))))
    console.error(`Opening ${plainText(path)} at ${address}`);
  else {
    const file = plainText(resolve(path));
    console.error(`No browser opened the page. Open this file in one:  ${file}`);
    adviseOverSsh(`scp USER@SERVER:${quote(file)} .`);
  }
}

/** This machine doesn't know the name by which the user reaches it. */
function adviseOverSsh(command: string): void {
  if (isOverSsh(process.env))
    console.error(`Over ssh, first run this on your own computer, with your login and server:\n  ${command}`);
}

async function addressOf(path: string): Promise<string | undefined> {
  return canOpenFiles(process) ? pathToFileURL(path).href : pageAddress(path);
}

/** The timer also keeps this process alive, which the browser's process doesn't. */
function withinLimit(isStarted: Promise<boolean>): Promise<boolean> {
  return new Promise((done, reject) => {
    const timer = setTimeout(() => done(true), MAX_START_MS);
    isStarted.finally(() => clearTimeout(timer)).then(done, reject);
  });
}

/** Resolves when the launcher ends. It may run until the user closes the browser. */
async function startBrowser(address: string): Promise<boolean> {
  if (!hasBrowser(process)) return false;
  try {
    const child = await launch(address);
    child.unref();
    const code = child.exitCode ?? (await once(child, 'exit'))[0];
    if (code) throw new Error(`${child.spawnfile} exited with code ${code}`);
    return true;
  } catch (error) {
    const { code, path, message } = error as NodeJS.ErrnoException;
    const problem = code === 'ENOENT' ? `${path} was not found` : message;
    console.error(plainText(`Could not start a browser: ${problem}.`));
    return false;
  }
}

/** `open` ignores `$BROWSER`, and on macOS it starts only applications, while editors put a script there. */
async function launch(address: string): Promise<ChildProcess> {
  const [program, ...args] = chosenBrowser(process.env);
  if (program === undefined) return (await import('open')).default(address);
  // Detached, so that Ctrl+C doesn't close the browser.
  const child = spawn(program, [...args, address], { detached: true, stdio: 'ignore' });
  await once(child, 'spawn');
  return child;
}
