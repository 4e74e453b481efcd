import { lstatSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { requireSiteFolder, writeSite } from '../../src/authoring/site/site-folder.ts';
import { handoutCommand } from '../../src/cli/staff/authoring/handout.ts';
import { listFiles } from '../../src/files/list.ts';
import { writeOutputFolder } from '../../src/files/outputs.ts';
import { UsageError } from '../../src/usage-error.ts';
import { writeInto } from '../gradebook/folders.ts';
import { root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

let folder = '';
beforeEach(() => {
  folder = join(scratchFolder(), 'site');
});

function publish(to: string, ...paths: string[]): void {
  requireSiteFolder(to);
  writeSite(to, new Map(paths.map((path) => [path, Buffer.from(paths.join())])));
}

it('replaces its own site, and keeps .git and CNAME', () => {
  writeInto(folder, { '.git/HEAD': 'main', CNAME: 'labs' });
  publish(folder, 'index.html', 'labs/3.html');
  publish(folder, 'index.html', 'labs/4.html');
  expect(listFiles(folder)).toEqual([
    '.git/HEAD',
    '.nojekyll',
    '.written',
    'CNAME',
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

it.each(['labs/notes.txt', 'index.html'])('refuses a site in which someone wrote %s', (path) => {
  publish(folder, 'index.html');
  writeInto(folder, { [path]: 'mine' });
  expect(() => publish(folder, 'index.html', 'new.html')).toThrow(path.split('/').at(-1));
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
