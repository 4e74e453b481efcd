// `npm run setup`: installs the programs that tests and grading need, if they are missing.
import './node-version.mjs';
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, dirname, join } from 'node:path';

// On an old Node, its package isn't installed. A static import would fail before the version is checked.
const { findChromium } = await import('./chromium.mjs');
const PLAYWRIGHT = dirname(createRequire(import.meta.url).resolve('playwright-core/package.json'));

const FOR_TESTS = [
  ['OpenSSL (certificates for tests)', 'openssl'],
  ['Python (tests of the autograder for Classroom 50)', 'python3'],
];
const PROGRAMS = [
  {
    name: 'Chromium (browser tests and PDF)',
    program: 'chromium',
    isInstalled: () => findChromium() !== undefined,
    apt: 'chromium',
    brew: '--cask chromium',
    /** For machines without apt, or without the right to use it. */
    installForUser: () => run(process.execPath, join(PLAYWRIGHT, 'cli.js'), 'install', 'chromium'),
  },
  {
    name: 'bubblewrap (the jail for grading)',
    program: 'bwrap',
    isInstalled: () => isOnPath('bwrap'),
    apt: 'bubblewrap',
    onlyLinux: true,
  },
  // A course doesn't have the tool's tests.
  ...(existsSync(join(import.meta.dirname, 'test.mjs')) ? FOR_TESTS : []).map(([name, program]) => ({
    name,
    program,
    isInstalled: () => isOnPath(program),
    apt: program,
    onlyLinux: true,
  })),
];

const isOnPath = (command) =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .some((folder) => folder !== '' && existsSync(join(folder, command)));
const run = (command, ...args) =>
  spawnSync(command, args, { stdio: ['ignore', 'ignore', 'inherit'] }).status === 0;
const missingPrograms = () =>
  PROGRAMS.filter(
    (program) => (process.platform === 'linux' || !program.onlyLinux) && !program.isInstalled(),
  );

/** Installs what is missing. Returns whether everything is there, and prints what to install by hand if not. */
export function installPrograms() {
  const packages = missingPrograms().map(({ apt }) => apt);
  if (packages.length > 0) installWithApt(packages);
  for (const { name, installForUser } of missingPrograms()) {
    if (installForUser === undefined) continue;
    console.log(`Installing ${name} for this user …`);
    installForUser();
  }
  const missing = missingPrograms();
  for (const one of missing) console.error(`Missing: ${one.name}. To install it: ${howToInstall(one)}`);
  return missing.length === 0;
}

/** Only `test:full` needs it. Not all systems with apt have this package, so its test is skipped without it. */
export function installFirefox() {
  if (!isOnPath('firefox-esr')) installWithApt(['firefox-esr']);
}

function howToInstall({ program, apt, brew }) {
  if (process.platform === 'darwin') return `brew install ${brew}`;
  // These packages have the same names in Debian and Fedora.
  const manager = ['apt-get', 'dnf'].find(isOnPath);
  return manager ? `sudo ${manager} install ${apt}` : `add the program ${program} to the PATH`;
}

function installWithApt(packages) {
  const isRoot = process.getuid?.() === 0;
  if (!isOnPath('apt-get') || !(isRoot || (isOnPath('sudo') && run('sudo', '-n', 'true')))) return;
  const [command, ...prefix] = [...(isRoot ? [] : ['sudo', '-n']), 'env', 'DEBIAN_FRONTEND=noninteractive'];
  const apt = (...args) => run(command, ...prefix, 'apt-get', '-y', '-q', '--no-install-recommends', ...args);
  console.log(`Installing ${packages.join(' and ')} with apt …`);
  // An outdated index may still name packages that can be installed.
  apt('update');
  apt('install', ...packages);
}

if (process.argv[1] === import.meta.filename) {
  if (installPrograms()) console.log('All programs are installed.');
  else process.exitCode = 1;
}
