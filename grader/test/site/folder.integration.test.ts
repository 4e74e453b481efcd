import { chmodSync, lstatSync, mkdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { requireSiteFolder, writeSite } from '../../src/authoring/site/site-folder.ts';
import { handoutCommand } from '../../src/cli/staff/authoring/handout.ts';
import { listFiles } from '../../src/files/list.ts';
import { writeOutputFolder } from '../../src/files/output-folder.ts';
import { UsageError } from '../../src/usage-error.ts';
import { writeInto } from '../gradebook/folders.ts';
import { root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

let folder = '';
beforeEach(() => {
  folder = join(scratchFolder(), 'site');
});

function publish(to: string, ...paths: string[]): void {
  requireSiteFolder(to, `${to}-private`);
  writeSite(to, new Map(paths.map((path) => [path, Buffer.from(paths.join())])));
}

it('replaces its own site, and keeps all other files', () => {
  writeInto(folder, { '.git/HEAD': 'main', CNAME: 'labs', 'README.md': 'ours' });
  publish(folder, 'index.html', 'labs/3.html');
  publish(folder, 'index.html', 'labs/4.html');
  expect(listFiles(folder)).toEqual([
    '.git/HEAD',
    '.nojekyll',
    '.written',
    'CNAME',
    'README.md',
    'index.html',
    'labs/4.html',
  ]);
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toBe('index.html,labs/4.html');
});

it.skipIf(process.platform === 'win32')(
  'writes through a link, and lets a web server read the folder',
  () => {
    publish(folder, 'old.html');
    symlinkSync(folder, `${folder}-link`);
    publish(`${folder}-link`, 'new.html');
    expect(lstatSync(`${folder}-link`).isSymbolicLink()).toBe(true);
    expect(listFiles(folder)).toContain('new.html');
    expect(statSync(folder).mode & 0o777).toBe(0o755 & ~process.umask());
  },
);

it.skipIf(process.platform === 'win32')(
  'keeps the folder and its mode, which alone decides who can read new pages',
  () => {
    mkdirSync(folder);
    chmodSync(folder, 0o750);
    const { ino } = statSync(folder);
    publish(folder, 'labs/3.html');
    expect(statSync(folder).ino).toBe(ino);
    const modeOf = (path: string) => statSync(join(folder, path)).mode & 0o755;
    expect(['.', 'labs', 'labs/3.html'].map(modeOf)).toEqual([0o750, 0o755, 0o644]);
  },
);

it('refuses a folder that contains the private folder', () => {
  writeInto(folder, { 'private/roster.csv': '' });
  expect(() => requireSiteFolder(folder, join(folder, 'private'))).toThrow('private folder');
});

it.each(['own.html', 'index.html'])('refuses a site in which someone wrote %s', (path) => {
  publish(folder, 'index.html');
  writeInto(folder, { [path]: 'mine' });
  expect(() => publish(folder, 'index.html', 'own.html', 'new.html')).toThrow(path);
  expect(readFileSync(join(folder, path), 'utf8')).toBe('mine');
  expect(listFiles(folder)).not.toContain('new.html');
});

it('refuses the folder of a report', () => {
  writeOutputFolder(folder, [['index.html', 'grades']], /^$/);
  expect(() => publish(folder, 'index.html')).toThrow(UsageError);
});

it.each([{ out: 'a' }, { update: 'a' }, { gradescope: true }])('refuses --site with %j', async (other) => {
  await expect(handoutCommand(root, { site: folder, ...other })).rejects.toThrow(
    `--site and --${Object.keys(other)} exclude each other`,
  );
});

it('refuses a folder inside the course', async () => {
  await expect(handoutCommand(root, { site: join(root, 'site'), labs: '3' })).rejects.toThrow('is inside');
});
