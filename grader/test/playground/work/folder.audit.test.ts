/** A visitor goes on in a terminal. npm fetches its packages from the registry, unless they are in its cache. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { launch } from '../../feedback/viewer/chromium.ts';
import { command } from '../../handout/handout.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { serve, sharedSite } from '../site.ts';
import { button, download, newVisitor, openFiles, openTab, solutionOf, type } from './visitor.ts';

it('downloads a folder with her code of all labs, which passes --check after npm ci', async () => {
  const site = await serve(await sharedSite());
  onTestFinished(site.close);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const visitor = await newVisitor(browser);
  await openFiles(await openTab(visitor, site.urlOf('solve/lab3.html')), solutionOf('lab3-failure-detector'));
  const page = await openTab(visitor, site.urlOf('solve/lab4.html'));
  await type(page, '//mine');
  const { name, buffer } = await download(page, button(page, 'Download all labs'));

  const home = scratchFolder();
  for (const [path, bytes] of Object.entries(unzipSync(buffer))) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), bytes);
  }
  const folder = join(home, name.replace('.zip', ''));
  expect(readFileSync(join(folder, 'skeletons/lab4-paxos/acceptor.ts'), 'utf8')).toMatch(/^\/\/mine/);
  await execa('npm', ['ci', '--no-audit'], { cwd: folder });
  const checked = await command(folder, 'lab3', '--check');
  expect(checked.exitCode, checked.stdout + checked.stderr).toBe(0);
});
