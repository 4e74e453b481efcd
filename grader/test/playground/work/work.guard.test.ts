/** A visitor's work in Chromium. All buttons are pressed with the keyboard. */
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { writeFile } from '../../../src/files/write.ts';
import { launch, poll, violationsOf } from '../../feedback/viewer/chromium.ts';
import { command, root } from '../../handout/handout.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { type Served, serve, sharedSite } from '../site.ts';
import {
  barOf,
  button,
  codeOf,
  download,
  newVisitor,
  openFiles,
  openTab,
  solutionOf,
  type,
} from './visitor.ts';

let browser: Browser;
let site: Served;
let url: string;
beforeAll(async () => {
  site = await serve(await sharedSite());
  url = site.urlOf('solve/lab3.html');
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  site?.close();
});

const textsIn = ({ buffer }) =>
  Object.values(unzipSync(buffer))
    .map((bytes) => strFromU8(bytes))
    .join();

/** The page's script has looked for a crash once the browser has answered a later question about locks. */
async function hasCrashNotice(page) {
  await page.evaluate(() => navigator.locks.query().then(() => new Promise(requestAnimationFrame)));
  return (await barOf(page)).includes('The last check crashed');
}

async function startCheck(page) {
  await page.keyboard.press('Control+Enter');
  await button(page, 'Stop').waitFor();
  await poll(() => page.evaluate(() => Object.keys(localStorage).join())).toContain('lab-check');
}

it('keeps the last keystroke, and tells a crash from a reload and from a check in another tab', async () => {
  const visitor = await newVisitor(browser);
  const page = await openTab(visitor, url);
  await type(page, '//one');
  await startCheck(page);
  const other = await openTab(visitor, url);
  expect(await hasCrashNotice(other)).toBe(false);
  await other.close();
  await page.reload();
  await poll(() => codeOf(page)).toContain('//one');
  expect(await hasCrashNotice(page)).toBe(false);

  await type(page, '//two');
  await startCheck(page);
  void (await visitor.newCDPSession(page)).send('Page.crash').catch(() => {});
  await page.waitForEvent('crash');
  const next = await openTab(visitor, url);
  await poll(() => hasCrashNotice(next)).toBe(true);
  expect(await codeOf(next)).toContain('//two//one');
  expect(await button(next, 'Stop').count()).toBe(0);
});

it('follows another tab, and restores what Start over replaced', async () => {
  const visitor = await newVisitor(browser);
  const [first, second] = [await openTab(visitor, url), await openTab(visitor, url)];
  await type(first, '//one');
  await poll(() => codeOf(second)).toContain('//one');
  await type(second, '//two');
  await poll(() => codeOf(first)).toContain('//two//one');
  await button(second, 'Start over').press('Enter');
  await poll(() => codeOf(first)).not.toContain('//one');

  await button(second, 'Earlier versions').press('Enter');
  const newest = second.getByRole('dialog').getByRole('listitem').first();
  expect(textsIn(await download(second, button(newest, 'Download')))).toContain('//two//one');
  expect(await violationsOf(second)).toEqual([]);
  await button(newest, 'Restore').press('Enter');
  await poll(() => codeOf(first)).toContain('//two//one');
  await poll(() => second.evaluate(() => document.activeElement.textContent)).toContain('Earlier versions');
});

it('says that storage is full, offers the code, and warns before leaving', async () => {
  const page = await openTab(await newVisitor(browser), url);
  await type(page, '//one');
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem(`other ${size}`, 'x'.repeat(size));
      } catch {}
    }
  });
  await type(page, '//two');
  const alert = page.locator('.work-bar').getByRole('alert');
  await poll(() => alert.innerText()).toContain('storage is full');
  expect(textsIn(await download(page, button(alert, 'Download')))).toContain('//two//one');
  expect(await violationsOf(page)).toEqual([]);

  const [warning] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
  expect(warning.type()).toBe('beforeunload');
  await warning.accept();
  const next = await openTab(page.context(), url);
  expect(await barOf(next)).toContain('storage is full');
  expect(await codeOf(next)).toContain('//one');
});

it('says at once that the browser denies storage', async () => {
  const visitor = await newVisitor(browser);
  await visitor.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('Access is denied', 'SecurityError');
      },
    }),
  );
  expect(await barOf(await openTab(visitor, url))).toContain("doesn't let the page save");
});

it('keeps her files through an update of the site, and apart from another course', async () => {
  const visitor = await newVisitor(browser);
  const page = await openTab(visitor, url);
  const republish = async (change) => {
    await visitor.route(url, async (route) => {
      const html = await (await route.fetch()).text();
      const body = html.replace(/(?<=id="exercise"[^>]*>).*?(?=<\/script>)/s, (json) =>
        JSON.stringify(change(JSON.parse(json))),
      );
      await route.fulfill({ body, contentType: 'text/html' });
    });
    return openTab(visitor, url);
  };
  await type(page, '//mine');

  const updated = await republish((exercise) => ({
    ...exercise,
    starter: exercise.starter.map(({ path }) => ({ path, text: '//new' })),
  }));
  await type(page, '//late');
  await poll(() => codeOf(updated)).toContain('//late//mine');
  const { buffer } = await download(updated, button(updated, /^Download$/));
  const texts = Object.values(unzipSync(buffer)).map((bytes) => strFromU8(bytes).slice(0, 6));
  expect(texts.sort()).toEqual(['//late', '//new', '//new']);
  await button(updated, 'Show it').press('Enter');
  expect(await updated.getByRole('dialog').getByRole('textbox').inputValue()).toBe('//new');
  expect(await violationsOf(updated)).toEqual([]);
  await updated.keyboard.press('Escape');
  await button(updated, 'Dismiss').press('Enter');
  await poll(() => barOf(updated)).not.toContain('starter code');
  expect(await codeOf(updated)).toContain('//late//mine');

  const otherCourse = await republish((exercise) => ({
    ...exercise,
    site: { ...exercise.site, id: 'other' },
  }));
  expect(await codeOf(otherCourse)).not.toContain('//mine');
});

it('opens files, and downloads them as a folder that passes --check', async () => {
  const page = await openTab(await newVisitor(browser), url);
  await openFiles(page, solutionOf('lab3-failure-detector'));
  const zip = await download(page, button(page, /^Download$/));
  const folder = scratchFolder();
  for (const [path, bytes] of Object.entries(unzipSync(zip.buffer)))
    writeFile(join(folder, path), strFromU8(bytes));
  const checked = await command(root, 'lab3', '--check', '--only', 'stage1', '--impl', folder);
  expect(checked.exitCode, checked.stdout + checked.stderr).toBe(0);

  await button(page, 'Start over').press('Enter');
  await openFiles(page, [zip]);
  expect(textsIn(await download(page, button(page, /^Download$/)))).toBe(textsIn(zip));
  await openFiles(page, [{ name: zip.name, buffer: zip.buffer.subarray(0, 500) }]);
  expect(await barOf(page)).toContain("Nothing was opened. lab3-failure-detector.zip can't be unpacked");
});
