/** Uses the tool as a teacher does. npm fetches its dependencies from the registry, unless they are in its cache. */
import { lstatSync, mkdirSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { afterAll, beforeAll, expect } from 'vitest';
import { TOOL } from '../../src/course/tool.ts';
import { git } from '../../src/git.ts';
import { scratchFolder } from '../scratch-folder.ts';

export const root = toolRoot();
/** Without what `npm test` and Vitest add, which could lead back to this checkout. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_(?!config_(registry|cache)$)|VITEST|NODE_(ENV|PATH)$|INIT_CWD$)/.test(name),
    ),
  ),
  PATH: process.env.PATH.split(delimiter)
    .filter((path) => !path.includes('node_modules'))
    .join(delimiter),
  npm_config_audit: 'false',
  // npx must not download a command that is missing.
  npm_config_yes: 'false',
};

export async function run(cwd, [program, ...args], exitCode = 0) {
  const result = await execa(program, args, { cwd, env, extendEnv: false, reject: false, all: true });
  // Vitest would take a printed stack for its own, and crash while it looks for the bundle's source map.
  const printed = result.all.replace(/^\s+at /gm, '    in ');
  expect(result.exitCode, `${result.command}\n${printed}`).toBe(exitCode);
  return result;
}

const packed = scratchFolder();
export async function tarball() {
  if (readdirSync(packed).length === 0) await run(root, ['npm', 'pack', '--pack-destination', packed]);
  return join(packed, readdirSync(packed)[0]);
}

export function commitAll(folder) {
  git(folder, ['init', '-q']);
  // Compression would take most of the time of the commit and of a clone.
  for (const setting of ['core.compression', 'pack.window']) git(folder, ['config', setting, '0']);
  git(folder, ['add', '-A']);
  git(folder, ['-c', 'user.name=Tove', '-c', 'user.email=tove@example.invalid', 'commit', '-qm', 'Start']);
}

/** The times of folders also reveal files that were deleted again. */
function snapshot(folder) {
  return ['.', ...readdirSync(folder, { recursive: true })].sort().map((path) => {
    const { size, mtimeMs } = lstatSync(join(folder, path));
    return `${path} ${size} ${mtimeMs}`;
  });
}

/** Each run draws other secret seeds, so a failure can't be repeated without them. */
function formatFailures({ lab, grading, checks }) {
  const failures = checks
    .filter(({ verdict }) => verdict !== 'pass')
    .map(({ id, verdict, reason, failure }) => `${id} (${verdict}): ${reason ?? failure?.message}`);
  return [`${lab.id} with seeds ${grading?.seeds.join(', ')}`, ...failures].join('\n');
}

/** Installs the tool for the tests of a file, which must write nothing into its folder. `source` gives what npm installs. */
export function installTool(source: () => string | Promise<string>) {
  const home = scratchFolder();
  const tool = join(home, 'node_modules', TOOL.name);
  const course = join(home, 'my course');
  const npx = (words, exitCode = 0, cwd = course) =>
    run(cwd, ['npx', 'ds-labs', ...words.split(' ')], exitCode);
  /** Starts the link that npx finds, because npx itself takes as long as most commands. */
  const dsLabs = (words, exitCode = 0, cwd = course) =>
    run(cwd, [join(home, 'node_modules/.bin/ds-labs'), ...words.split(' ')], exitCode);
  let installed: string[] | undefined;

  beforeAll(async () => {
    // Without --prefix, npm would use a project in a folder above. Without --allow-git, npm 12 refuses git.
    await run(home, ['npm', 'install', '--prefix', '.', '--allow-git=root', await source()]);
    await run(home, ['chmod', '-R', 'a-w', tool]);
    installed = snapshot(tool);
  });
  afterAll(async () => {
    const used = installed && snapshot(tool);
    await run(home, ['chmod', '-R', 'u+w', '.']);
    expect(used, 'the tool has written into its own folder').toEqual(installed);
  });

  async function expectAllPointsInJail(lab, solution) {
    const term = `../private-${lab}`;
    mkdirSync(join(course, term));
    await dsLabs(`grade seeds --private ${term}`);
    const { stdout } = await dsLabs(`grade ${solution} --lab ${lab} --private ${term} --json`);
    const results = [JSON.parse(stdout)].flat();
    expect(results, results.map(formatFailures).join('\n')).toMatchObject([
      { points: 100, unofficial: [], grading: { sandbox: 'bubblewrap' } },
    ]);
  }

  return { home, tool, course, npx, dsLabs, expectAllPointsInJail };
}
