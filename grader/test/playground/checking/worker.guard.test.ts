/** What only a browser shows of the checking worker: its downloads, and its compiler. */
import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch, open, poll } from '../../feedback/viewer/chromium.ts';
import { root } from '../../handout/handout.ts';
import { copyOfSite, type Served, serve } from '../site.ts';
import { openFiles } from '../work/visitor.ts';

const LEADER = 'mon-leader-detector.ts';
const solution = readFileSync(join(root, 'solutions-private/lab3-failure-detector/solution', LEADER), 'utf8');

let browser: Browser;
let folder: string;
let site: Served;

beforeAll(async () => {
  [browser, folder] = await Promise.all([launch(), copyOfSite()]);
  site = await serve(folder);
});

afterAll(async () => {
  await browser?.close();
  site?.close();
});

it('says what to do if a download fails, and then checks with type warnings and hints', async () => {
  const assets = join(folder, 'solve', 'assets');
  const bundler = join(
    assets,
    readdirSync(assets).find((name) => name.endsWith('.wasm')),
  );
  renameSync(bundler, `${bundler}.away`);
  const { page } = await open(browser, site.urlOf('solve/lab3.html?only=stage2'));
  const result = () => page.locator('#result').innerText();
  await page.locator('#bar .check').click();
  await poll(result).toContain('reload the page: the site may have been updated');

  renameSync(`${bundler}.away`, bundler);
  const text = solution
    .replace('!this.suspected.has(id)', '!(id in this.suspected)')
    .replace('= -1;', "= -1;\nconst _name: number = 'x';");
  await openFiles(page, [{ name: LEADER, buffer: Buffer.from(text) }]);
  await page.locator('#bar .check').click();
  await poll(result).toContain('this.suspected.has(id)');
  expect(await result()).toContain("This needs a number, but 'x' is a string.");
});
