import { createRequire } from 'node:module';
import vm from 'node:vm';
import { bundleSubmission, SourceMap, SUBMISSION_URL, submissionFrames } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { untilInterrupted } from '../../feedback/viewer/page/local-server.ts';
import { plainText } from '../../plain-text.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import { readWithNotices } from '../../submissions/student-files.ts';
import { UsageError } from '../../usage-error.ts';

interface RunningServer {
  readonly port: number;
  close(): Promise<void>;
}

/** `npm run labN -- --serve NAME PORT`: runs a server of the submission until Ctrl+C. Returns the exit code. */
export async function serve(
  lab: Lab,
  folder: string,
  [name = '', given, ...rest]: readonly string[],
): Promise<number> {
  const { id, exports, servers = {} } = lab.manifest;
  const names = Object.keys(servers);
  const server = servers[name];
  const port = Number(given);
  if (server === undefined || !/^\d{1,5}$/.test(given ?? '') || port > 65_535 || rest.length > 0) {
    throw new UsageError(
      `--serve requires a server (${names.join(', ')}) and a port:  ${commandLine(id, '--serve')} ${names[0]} 8080`,
    );
  }
  const path = exports[server.start] ?? '';
  const bundle = await bundleSubmission(
    readWithNotices(folder, lab).files,
    { [server.start]: path },
    { mode: 'processes' },
  );
  const [problem] = bundle.problems;
  if (problem !== undefined)
    throw new UsageError(`${shownPath(folder, problem.path)}:${problem.line} ${plainText(problem.message)}`);
  const map = new SourceMap(bundle.map);
  const fail = (error: unknown): never => {
    const place = error instanceof Error ? map.place(submissionFrames(error.stack ?? '')) : undefined;
    const where = place === undefined ? '' : ` (${shownPath(folder, place.path)}:${place.line})`;
    console.error(`Your server failed: ${plainText(String(error))}${where}`);
    process.exit(1);
  };
  process.once('uncaughtException', fail);
  const load = vm.runInThisContext(bundle.code, { filename: SUBMISSION_URL });
  const files: Record<string, () => Record<string, (port: number) => Promise<RunningServer>>> = load(
    createRequire(import.meta.url),
  );
  const running = await files[path]?.()[server.start]?.(port).catch(fail);
  if (running === undefined) throw new UsageError(`${path} does not export ${server.start}.`);
  console.log(`Your server runs on port ${running.port}. Try it in another terminal:`);
  console.log(`  ${server.example.replaceAll('PORT', String(running.port))}`);
  console.log('Press Ctrl+C to stop it.');
  await untilInterrupted();
  await running.close();
  return 0;
}
