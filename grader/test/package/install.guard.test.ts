/** Uses the tool as a teacher does. npm fetches its dependencies from the registry, unless they are in its cache. */
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as XLSX from '@e965/xlsx';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TOOL } from '../../src/course/tool.ts';
import { sha256 } from '../../src/files/hash.ts';
import { git, line } from '../../src/git.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { exerciseOf, missingFiles } from '../site/read-site.ts';

const root = toolRoot();
const NEW_SOLUTION = 'solutions-private/lab12-broadcast/solution';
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

async function run(cwd, [program, ...args], exitCode = 0) {
  const result = await execa(program, args, { cwd, env, extendEnv: false, reject: false, all: true });
  // Vitest would take a printed stack for its own, and crash while it looks for the bundle's source map.
  const printed = result.all.replace(/^\s+at /gm, '    in ');
  expect(result.exitCode, `${result.command}\n${printed}`).toBe(exitCode);
  return result;
}

const packed = scratchFolder();
async function tarball() {
  if (readdirSync(packed).length === 0) await run(root, ['npm', 'pack', '--pack-destination', packed]);
  return join(packed, readdirSync(packed)[0]);
}

/** A repository of the working tree, including changes that aren't committed. */
function gitUrl() {
  const folder = scratchFolder();
  for (const path of line(git(root, ['ls-files', '-co', '--exclude-standard'])).split('\n'))
    if (existsSync(join(root, path))) cpSync(join(root, path), join(folder, path));
  commitAll(folder);
  return `git+${pathToFileURL(folder)}`;
}

function commitAll(folder) {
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

function hashesIn(folder) {
  const files = readdirSync(folder, { recursive: true }).filter((path) =>
    lstatSync(join(folder, path)).isFile(),
  );
  return Object.fromEntries(files.map((path) => [path, sha256(readFileSync(join(folder, path)))]));
}

/** Each run draws other secret seeds, so a failure can't be repeated without them. */
function formatFailures({ lab, grading, checks }) {
  const failures = checks
    .filter(({ verdict }) => verdict !== 'pass')
    .map(({ id, verdict, reason, failure }) => `${id} (${verdict}): ${reason ?? failure?.message}`);
  return [`${lab.id} with seeds ${grading?.seeds.join(', ')}`, ...failures].join('\n');
}

const home = scratchFolder();
const tool = join(home, 'node_modules', TOOL.name);
const [course, staffCourse] = [join(home, 'my course'), join(home, 'staff course')];
const npx = (words, exitCode = 0, cwd = course) =>
  run(cwd, ['npx', 'ds-labs', ...words.split(' ')], exitCode);
/** Starts the link that npx finds, because npx itself takes as long as most commands. */
const dsLabs = (words, exitCode = 0, cwd = course) =>
  run(cwd, [join(home, 'node_modules/.bin/ds-labs'), ...words.split(' ')], exitCode);
let installed: string[];

beforeAll(async () => {
  // Without --prefix, npm would use a project in a folder above. Without --allow-git, npm 12 refuses git.
  await run(home, ['npm', 'install', '--prefix', '.', '--allow-git=root', gitUrl()]);
  await run(home, ['chmod', '-R', 'a-w', tool]);
  installed = snapshot(tool);
});
afterAll(() => run(home, ['chmod', '-R', 'u+w', '.']));

async function expectAllPointsInJail(cwd, lab, solution) {
  const term = `../private-${lab}`;
  mkdirSync(join(cwd, term));
  await dsLabs(`grade seeds --private ${term}`, 0, cwd);
  const { stdout } = await dsLabs(`grade ${solution} --lab ${lab} --private ${term} --json`, 0, cwd);
  const results = [JSON.parse(stdout)].flat();
  expect(results, results.map(formatFailures).join('\n')).toMatchObject([
    { points: 100, unofficial: [], grading: { sandbox: 'bubblewrap' } },
  ]);
}

describe('the tool, installed from a git URL', () => {
  // So all tests in this file also hold for a tarball.
  it('has the same files as a tarball', async () => {
    const folder = scratchFolder();
    await run(folder, ['tar', '-xzf', await tarball()]);
    expect(hashesIn(tool)).toEqual(hashesIn(join(folder, 'package')));
  });

  it('prints its version, and asks for a course outside one', async () => {
    expect((await dsLabs('--version', 0, home)).stdout).toBe(TOOL.version);
    expect((await dsLabs('lab3 --check', 2, home)).stderr).toContain('ds-labs init');
  });

  it('makes a repository for learning alone, outside a course', async () => {
    await npx('learn my-labs', 0, home);
    await run(join(home, 'my-labs'), ['npm', 'ci']);
    const { stdout } = await run(join(home, 'my-labs'), ['npm', 'start']);
    expect(stdout).toMatch(/Lab 7.*npm run lab1 -- --check/s);
  });

  it('makes a site for learning alone, outside a course', async () => {
    expect((await dsLabs('handout --site my-site --lab 1', 0, home)).stdout).toContain('for learning alone');
    expect(missingFiles(join(home, 'my-site'))).toEqual([]);
  });

  it('has entry points that Node imports, with types', async () => {
    const code = `
      import { Node } from '${TOOL.name}/student';
      import { defineLab } from '${TOOL.name}/author';
      // @ts-expect-error
      defineLab.missing;
      console.log(typeof Node, typeof defineLab);`;
    for (const name of ['use.mjs', 'typed.mts']) writeFileSync(join(home, name), code);
    expect((await run(home, ['node', 'use.mjs'])).stdout).toBe('function function');
    await run(home, 'npx tsc --noEmit --strict --module nodenext --types node typed.mts'.split(' '));
  });
});

describe('a course without our solutions', () => {
  beforeAll(async () => {
    await run(home, ['npx', 'ds-labs', 'init', 'my course']);
    await npx('new-lab lab12-broadcast');
  });

  it('gives the editor the types of all labs', () => run(course, ['npm', 'run', 'check:types']));

  it('checks the starter code, also from a subfolder', async () => {
    const { stdout } = await npx('lab3 --check --json', 1, join(course, 'skeletons'));
    expect(JSON.parse(stdout)).toMatchObject({ points: 0, scope: 'public' });
  });

  it('makes a site with its own lab', async () => {
    const site = join(scratchFolder(), 'site');
    await run(course, ['npm', 'run', 'handout', '--', '--site', site, '--lab', '1,12']);
    expect([exerciseOf(site, 'lab12').site.isCourse, missingFiles(site)]).toEqual([true, []]);
  });

  it('hands out a repository that works without the package', async () => {
    const out = join(scratchFolder(), 'students');
    await run(course, ['npm', 'run', 'handout', '--', '--out', out]);
    await run(out, ['npm', 'ci']);
    cpSync(join(course, NEW_SOLUTION), join(out, 'skeletons/lab12-broadcast'), { recursive: true });
    await run(out, ['npm', 'run', 'lab12', '--', '--check']);
  });

  it('grades in the jail', () => expectAllPointsInJail(course, 12, NEW_SOLUTION));

  it('audits the new lab', () => dsLabs('audit lab12'));

  it('writes an autograder for Gradescope', async () => {
    await dsLabs('handout --gradescope --lab 12');
    expect(existsSync(join(home, 'lab12-autograder.zip'))).toBe(true);
  });

  describe('reads', () => {
    const term = join(home, 'term');
    const inTerm = (words) => dsLabs(`${words} --private ../term`);
    const names = async () => {
      await inTerm('report');
      return JSON.parse(readFileSync(join(term, 'report/report.json'), 'utf8')).students.map(
        ({ name }) => name,
      );
    };
    const roster = (name) => [
      ['name', 'studentId', 'login'],
      ...['ada', 'bob', 'cyd', 'dan'].map((login, i) => [i === 0 ? name : login, `100${i + 1}`, login]),
    ];
    beforeAll(() => run(home, ['tar', '-xzf', join(root, 'solutions-private/releases/version-3.tar.gz')]));

    it('a policy, results and tables as CSV, UTF-16 and .xlsx', async () => {
      expect(await names()).toContain('Ada Ås');
      const text = roster('Ada Øy')
        .map((row) => row.join('\t'))
        .join('\r\n');
      writeFileSync(join(term, 'roster.csv'), `\ufeff${text}`, 'utf16le');
      expect(await names()).toContain('Ada Øy');
      rmSync(join(term, 'roster.csv'));
      const book = XLSX.utils.book_new(XLSX.utils.aoa_to_sheet(roster('Ada Ærø')));
      writeFileSync(join(term, 'roster.xlsx'), XLSX.write(book, { type: 'buffer' }));
      expect(await names()).toContain('Ada Ærø');
    });

    it("Canvas's export and oral marks", async () => {
      await inTerm('canvas ../term/canvas-export.csv --out ../filled.csv');
      expect(readFileSync(join(home, 'filled.csv'), 'utf8')).toMatch(/1001,,A,100/);
      await inTerm('oral import ../term/oral/marking.csv');
    });

    it('git bundles, to grade and to compare them', async () => {
      const { stdout } = await inTerm('grade ../term/handed-in/lab1-ada.bundle --lab 1 --json');
      const { points, of } = JSON.parse(stdout);
      expect([points, of > 60]).toEqual([of, true]);
      await inTerm('similarity --lab 4 --out ../similar');
      expect(readdirSync(join(home, 'similar'), { recursive: true }).join()).toContain('pair-001.html');
    });

    it('a saved failure', async () => {
      const from = '../failures/lab4-pn-races';
      const { stdout } = await dsLabs(`lab4 --replay ${from}/failure.json --impl ${from}/submission`, 1);
      expect(stdout).toContain('Two values are chosen');
    });
  });

  it.each([
    ['bench sim', /checkout/],
    ['demo', /solutions/],
    ['audit lab3', /solutions/],
    ['lab3 --check --solution', /solutions/],
  ])('says what `%s` lacks', async (words, message) => {
    const { stderr } = await dsLabs(words, 2);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/Internal error|ENOENT/);
  });

  it('creates a course that installs elsewhere, and keeps its files in an update', async () => {
    const clone = join(scratchFolder(), 'clone');
    commitAll(course);
    git(home, ['clone', '-q', course, clone]);
    expect((await run(clone, ['npm', 'ci'])).all).not.toContain('allowScripts');
    await run(clone, ['npm', 'install']);
    const versionsIn = (folder) => {
      const { packages } = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8'));
      return Object.entries(packages).map(([path, { version }]) => `${path}@${version}`);
    };
    const untested = versionsIn(clone).filter((one) => !versionsIn(root).includes(one));
    expect(untested).toEqual(['@undefined', `node_modules/${TOOL.name}@${TOOL.version}`]);
    cpSync(await tarball(), join(clone, 'vendor/next.tgz'));
    await run(clone, ['npm', 'install', './vendor/next.tgz']);
    // As the workflow for official grading starts it.
    await run(clone, ['node', 'node_modules/.bin/ds-labs', 'lab12', '--check', '--solution']);
    const changed = line(git(clone, ['ls-files', '-mo', '--exclude-standard'])).split('\n');
    expect(changed.sort()).toEqual(['package-lock.json', 'package.json', 'vendor/next.tgz']);
  });
});

describe('a course with our solutions', () => {
  beforeAll(async () => {
    await run(home, ['npx', 'ds-labs', 'init', 'staff course', '--staff', root]);
    // The starter code of a new lab must pass the scan for our secrets too.
    await dsLabs('new-lab lab12-broadcast', 0, staffCourse);
  });

  it('gives the editor the types of the private files', () =>
    run(staffCourse, ['npm', 'run', 'check:types']));

  it('runs the hidden checks too', async () => {
    const { stdout } = await dsLabs('lab3 --check --json', 1, staffCourse);
    expect(JSON.parse(stdout)).toMatchObject({ points: 0, scope: 'all' });
  });

  it('hands out a repository without our secrets', () => dsLabs('handout --out ../students', 0, staffCourse));

  it("grades Lab 2 in the jail, which also needs Node's types and inner jails", () =>
    expectAllPointsInJail(staffCourse, 2, 'solutions-private/lab2-networking/solution'));
});

it('the tool has written nothing into its own folder', () => expect(snapshot(tool)).toEqual(installed));
