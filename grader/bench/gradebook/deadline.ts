import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { toolRoot } from 'harness/runtime';
import { listFiles } from '../../src/files/list.ts';
import { writeTree } from '../../src/files/write.ts';
import { UsageError } from '../../src/usage-error.ts';
import { type Cost, measure } from '../measure.ts';
import { run } from '../program.ts';
import { IdleOrganization } from './organization.ts';
import { syntheticTerm } from './term.ts';

export interface DeadlineCost extends Cost {
  readonly requests: number;
  /** Those that count against GitHub's hourly limit. */
  readonly countedRequests: number;
}

/** Writes a term to the empty folder `scratch`, and measures the second `deadline` of a checkout. Throws `UsageError` if it had work. */
export async function measureIdleDeadline(
  scratch: string,
  checkout: string,
  studentCount: number,
): Promise<DeadlineCost> {
  const folder = join(scratch, 'private');
  writeTree(folder, syntheticTerm(studentCount));
  const github = new IdleOrganization(join(scratch, 'github'));
  for (const { name, members } of await makeIdle(scratch, checkout, folder, github.heads))
    github.add(name, members);
  const workDone = (): string => JSON.stringify([resultVersions(folder), github.pushCount()]);
  const idle = workDone();
  const env = { GITHUB_API_URL: await github.start(), GITHUB_TOKEN: 'unused' };
  const deadline = (): Promise<void> =>
    run(checkout, ['deadline', '--yes', '--by', 'TA', '--private', folder], { env });
  try {
    await deadline();
    const { requests, countedRequests } = github;
    const cost = await measure(deadline);
    if (workDone() !== idle) throw new UsageError(`\`deadline\` graded or published in ${checkout}.`);
    return {
      ...cost,
      requests: github.requests - requests,
      countedRequests: github.countedRequests - countedRequests,
    };
  } finally {
    github.stop();
  }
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
  const env = { ...process.env, NODE_PATH: join(checkout, 'node_modules') };
  return JSON.parse(
    execFileSync(process.execPath, [outfile, folder, heads], { env, encoding: 'utf8', maxBuffer: 2 ** 30 }),
  );
}

function resultVersions(folder: string): string[] {
  const results = join(folder, 'results');
  return listFiles(results).map((path) => `${path} ${statSync(join(results, path)).mtimeMs}`);
}
