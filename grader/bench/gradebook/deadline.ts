import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { toolRoot } from 'harness/runtime';
import { listFiles } from '../../src/files/list.ts';
import { writeTree } from '../../src/files/write.ts';
import { UsageError } from '../../src/usage-error.ts';
import { type Cost, measureCommand } from './measure.ts';
import { IdleOrganization } from './organization.ts';
import { syntheticTerm } from './term.ts';

export interface DeadlineCost extends Cost {
  readonly requests: number;
  /** Those that count against GitHub's hourly limit. */
  readonly countedRequests: number;
  /** The processor time of the processes that it started: git, as client and as server. NaN except on Linux. */
  readonly gitSeconds: number;
}

export interface IdleTerm {
  /** Runs `deadline`. Throws `UsageError` if it found something to do. */
  readonly measure: () => Promise<DeadlineCost>;
}

/** A term in the empty folder `scratch`, in which the `deadline` of a checkout has run once, and has nothing new. */
export async function withIdleTerm<T>(
  scratch: string,
  checkout: string,
  studentCount: number,
  use: (term: IdleTerm) => Promise<T>,
): Promise<T> {
  const folder = join(scratch, 'private');
  writeTree(folder, syntheticTerm(studentCount));
  const github = new IdleOrganization(join(scratch, 'github'));
  for (const { name, members } of await makeIdle(scratch, checkout, folder, github.heads))
    github.add(name, members);
  const workDone = (): string => JSON.stringify([resultVersions(folder), github.pushCount()]);
  const idle = workDone();
  const url = await github.start();
  const measure = async (): Promise<DeadlineCost> => {
    // The command inherits these.
    Object.assign(process.env, { GITHUB_API_URL: url, GITHUB_TOKEN: 'unused' });
    const before = { requests: github.requests, counted: github.countedRequests, seconds: childSeconds() };
    const cost = await measureCommand(checkout, ['deadline', '--yes', '--by', 'TA', '--private', folder]);
    if (workDone() !== idle) throw new UsageError(`\`deadline\` graded or published in ${checkout}.`);
    return {
      ...cost,
      requests: github.requests - before.requests,
      countedRequests: github.countedRequests - before.counted,
      gitSeconds: childSeconds() - before.seconds - cost.cpuSeconds,
    };
  };
  try {
    await measure();
    return await use({ measure });
  } finally {
    github.stop();
  }
}

export async function benchDeadline(scratch: string, studentCount: number): Promise<void> {
  console.log(`\ndeadline with nothing new, ${studentCount} students`);
  console.table(await withIdleTerm(scratch, toolRoot(), studentCount, ({ measure }) => measure()));
}

/** Runs `idle-term.ts` as if it were a file of `checkout`. */
async function makeIdle(
  scratch: string,
  checkout: string,
  folder: string,
  heads: string,
): Promise<{ name: string; members: string[] }[]> {
  const [here, outfile] = ['grader/bench/gradebook', join(scratch, 'idle-term.cjs')];
  const contents = readFileSync(join(toolRoot(), here, 'idle-term.ts'), 'utf8');
  const program = join(checkout, 'dist', 'cli.cjs');
  await build({
    stdin: { contents, loader: 'ts', resolveDir: join(checkout, here) },
    outfile,
    bundle: true,
    platform: 'node',
    loader: { '.css': 'empty' },
    external: ['esbuild', 'ts-morph', 'typescript', 'fs-native-extensions'],
    define: {
      'import.meta.dirname': JSON.stringify(join(checkout, 'dist')),
      'import.meta.url': JSON.stringify(program),
    },
  });
  // The first command of a checkout builds it.
  await measureCommand(checkout, ['deadline', '--help']);
  const env = { ...process.env, NODE_PATH: join(checkout, 'node_modules') };
  return JSON.parse(
    execFileSync(process.execPath, [outfile, folder, heads], { env, encoding: 'utf8', maxBuffer: 2 ** 30 }),
  );
}

function resultVersions(folder: string): string[] {
  const results = join(folder, 'results');
  return listFiles(results).map((path) => `${path} ${statSync(join(results, path)).mtimeMs}`);
}

/** The processor time of all descendants that have ended. Only Linux has it. */
function childSeconds(): number {
  if (!existsSync('/proc/self/stat')) return Number.NaN;
  const [user, system] = readFileSync('/proc/self/stat', 'utf8').replace(/.*\) /, '').split(' ').slice(13);
  return (Number(user) + Number(system)) / 100;
}
