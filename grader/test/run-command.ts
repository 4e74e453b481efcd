import { Console } from 'node:console';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { OWN_CODE_VARIABLE } from 'harness/runtime';
import { vi } from 'vitest';
import { runCli } from '../src/cli/cli.ts';

/** Runs a command in this process, as `npm run` does in its own, with `cwd` as the current folder. */
export async function runCommand(cwd: string, ...args: string[]) {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const printed = Promise.all([text(stdout), text(stderr)]);
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => stdout.write(chunk)),
    vi.spyOn(process.stderr, 'write').mockImplementation((chunk) => stderr.write(chunk)),
  ];
  vi.stubGlobal('console', new Console(stdout, stderr));
  const before = process.cwd();
  process.chdir(cwd);
  let exitCode: number;
  try {
    exitCode = await runCli(args);
  } finally {
    process.chdir(before);
    vi.unstubAllGlobals();
    for (const spy of spies) spy.mockRestore();
    stdout.end();
    stderr.end();
  }
  const [out, err] = await printed;
  // As `execa` does: without the last line break.
  return { stdout: out.replace(/\n$/, ''), stderr: err.replace(/\n$/, ''), exitCode };
}

/** Until the test ends, commands take the code in `folder` for our own, as they do for the mutants of an audit. */
export function markAsOwnCode(folder: string): void {
  vi.stubEnv(OWN_CODE_VARIABLE, folder);
}
