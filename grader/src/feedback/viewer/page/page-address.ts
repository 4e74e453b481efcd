/** Addresses of pages that still work after the command has ended. All commands in a folder share one server in the background. */
import { spawn } from 'node:child_process';
import { hostname } from 'node:os';
import { dirname, resolve } from 'node:path';
import { builtFile } from 'harness/runtime';
import { sha256 } from '../../../files/hash.ts';
import { plainText } from '../../../plain-text.ts';
import { addPage, readRecord, type ServerRecord } from './server-record.ts';

const MAX_ANSWER_MS = 10_000;

/** The address of a self-contained HTML file. If no server starts, prints why, and returns undefined. */
export async function pageAddress(page: string): Promise<string | undefined> {
  const file = recordFile();
  const problem = (await isServing(readRecord(file))) ? '' : await startServer(file);
  const record = problem === '' ? readRecord(file) : undefined;
  if (record !== undefined) return addPage(file, record, resolve(page));
  console.error(plainText(`Could not serve the page. ${problem}`));
  return undefined;
}

/**
 * Each machine, folder and proxy has its own server. A container shares the folder with its host, a copy of the folder includes the
 * original's record, and a server accepts only the proxy that it started with.
 */
function recordFile(): string {
  const place = [hostname(), process.cwd(), process.env.LAB_PROXY_URL, process.env.VSCODE_PROXY_URI].join(
    '\n',
  );
  return resolve('.lab', 'page-servers', `${sha256(place).slice(0, 16)}.json`);
}

async function isServing(record: ServerRecord | undefined): Promise<boolean> {
  if (record === undefined) return false;
  try {
    const signal = AbortSignal.timeout(MAX_ANSWER_MS);
    const response = await fetch(record.directAddress, { signal, redirect: 'error' });
    return (await response.text()) === record.id;
  } catch {
    return false;
  }
}

/** Resolves to what went wrong, or to an empty text. */
function startServer(file: string): Promise<string> {
  const child = spawn(process.execPath, [builtFile('page-server.cjs'), file], {
    // Windows can't delete or rename the current folder of a process.
    cwd: dirname(process.execPath),
    // An editor's debugger would attach to the server, and wait for its end.
    env: { ...process.env, NODE_OPTIONS: '' },
    detached: true,
    windowsHide: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  return new Promise((done) => {
    child.once('error', ({ message }) => done(message));
    child.once('close', () => done('The server exited while it started.'));
    child.stdout.once('data', (line: Buffer) => {
      child.stdout.destroy();
      child.unref();
      done(line.toString().trim());
    });
  });
}
