import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { plainText } from '../../../plain-text.ts';
import { browserCommands, type Command, canOpenFiles } from './browser-commands.ts';
import { serveLocally } from './local-server.ts';

/** After this time, the user is told why the command hasn't ended. */
const QUIET_MS = 3000;
/** An editor may first ask whether to open the address. */
const MAX_WAIT_MS = 30_000;

/** Whether to open a page that the user didn't ask for: a person is watching, and there is a browser to try. */
export function shouldOpenUnasked(): boolean {
  return process.stdout.isTTY === true && !process.env.CI && browserCommands('', process).length > 0;
}

/** Opens the address of a server that keeps running, without waiting for the browser. Print the address first. */
export function openAddress(address: string): void {
  void startBrowser(address).then((isStarted) => {
    if (!isStarted) console.error('No browser started. Open the address yourself.');
  });
}

/** Shows a self-contained HTML file in a browser, or prints how to open it. Resolves when the command may exit. */
export async function openPage(path: string): Promise<void> {
  const isShown = canOpenFiles(process)
    ? await withinLimit(startBrowser(pathToFileURL(path).href))
    : await serveUntilLoaded(path);
  if (!isShown)
    console.error(`No browser opened the page. Open this file in one:  ${plainText(resolve(path))}`);
}

async function serveUntilLoaded(path: string): Promise<boolean> {
  const body = readFileSync(path);
  let settle: (isLoaded: boolean) => void;
  const loaded = new Promise<boolean>((done) => {
    settle = done;
  });
  const page = { type: 'text/html; charset=utf-8', body, onSent: (): void => settle(true) };
  const { address, close } = await serveLocally({ answer: async (name) => (name === '' ? page : undefined) });
  const notice = setTimeout(
    () => console.error(`Waiting for a browser to open this address. Press Ctrl+C to stop.\n  ${address}`),
    QUIET_MS,
  );
  try {
    return await withinLimit(
      Promise.race([loaded, startBrowser(address).then((isStarted) => isStarted && loaded)]),
    );
  } finally {
    clearTimeout(notice);
    await close();
  }
}

/** The timer also keeps this process alive, which the browser's process doesn't. */
function withinLimit(isShown: Promise<boolean>): Promise<boolean> {
  return new Promise((done, reject) => {
    const timer = setTimeout(() => done(false), MAX_WAIT_MS);
    isShown.finally(() => clearTimeout(timer)).then(done, reject);
  });
}

/** Tries each command until one succeeds. A command may run until the user closes the browser. */
async function startBrowser(address: string): Promise<boolean> {
  for (const command of browserCommands(address, process)) {
    const problem = await run(command);
    if (problem === undefined) return true;
    console.error(plainText(`Could not start a browser: ${command[0]} ${problem}.`));
  }
  return false;
}

/** Resolves to what went wrong, if anything. */
function run([program, ...args]: Command): Promise<string | undefined> {
  return new Promise((done) => {
    const fail = ({ code }: NodeJS.ErrnoException): void =>
      done(code === 'ENOENT' ? 'was not found' : `can't be run (${code})`);
    try {
      // Detached, so that Ctrl+C doesn't close the browser.
      spawn(program, args, { detached: true, stdio: 'ignore' })
        .once('error', fail)
        .once('exit', (code) => done(code ? `exited with code ${code}` : undefined))
        .unref();
    } catch (error) {
      // Node throws the less common errors, such as that for a batch file on Windows.
      fail(error as NodeJS.ErrnoException);
    }
  });
}
