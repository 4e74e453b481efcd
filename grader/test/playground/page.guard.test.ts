import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch, open, poll, violationsOf } from '../feedback/viewer/chromium.ts';
import { root } from '../handout/handout.ts';
import { type Served, serve, sharedSite } from './site.ts';

const SOLUTION = join(root, 'solutions-private/lab3-failure-detector/solution');
const DETECTOR = 'evt-failure-detector.ts';
const CLEAR = 'this.alive.clear();';

let browser: Browser;
let site: Served;
let page: Page;
let complaints: string[];

// The tests share one page, so the compilers start once. Each one opens its own code.
beforeAll(async () => {
  [browser, site] = await Promise.all([launch(), sharedSite().then(serve)]);
  ({ page, complaints } = await open(browser, site.urlOf('solve/lab3.html'), { width: 1366, height: 650 }));
});

afterAll(async () => {
  await browser?.close();
  site?.close();
});

const result = () => page.locator('#result').innerText();
const button = (name) => page.locator('#result').getByRole('button', { name });
const cursorLine = () => page.locator('.editor-revealed').innerText();

/** Opens the solution with `code` in place of the line that clears `alive`, and goes to stage 1. */
async function openWith(code) {
  const firstLine = `// ${expect.getState().currentTestName}`;
  const files = readdirSync(SOLUTION).map((name) => {
    const text = readFileSync(join(SOLUTION, name), 'utf8');
    return {
      name,
      mimeType: 'text/plain',
      buffer: Buffer.from(name === DETECTOR ? `${firstLine}\n${text.replace(CLEAR, code)}` : text),
    };
  });

  await page.locator('input[type=file]').setInputFiles(files);
  await poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain(firstLine);
  await page.getByRole('link', { name: /^1 Failure detector/ }).click();
}

async function check() {
  await page.keyboard.press('Control+Enter');
  await page.locator('#result .verdict').waitFor();
}

it('leads from the starter code to the function to write', async () => {
  await poll(() => page.getByRole('tab', { selected: true }).innerText()).toContain(DETECTOR);
  expect(await violationsOf(page)).toEqual([]);
  await check();
  expect(await result()).toContain('Stage 1 is not written yet');
  await button(`${DETECTOR}:`).first().click();
  expect(await cursorLine()).toContain("NotImplemented('EvtFailureDetector.constructor')");
});

it('draws a failure, and leads to its line, its requirement and its run', async () => {
  await openWith('');
  await check();
  expect(await page.locator('#result .sentence').count()).toBe(1);
  expect(await page.locator('#result .fitted .event.wrong').count()).toBeGreaterThan(0);
  expect(await result()).not.toMatch(/npm |--\w/);
  expect(await violationsOf(page)).toEqual([]);

  const place = page.locator('#result .ways .line-link');
  const [path, line] = (await place.innerText()).split(':');
  await page.getByRole('tab', { name: 'leader-node.ts' }).click();
  await place.click();
  expect(await page.getByRole('tab', { selected: true }).innerText()).toContain(path);
  expect(await page.locator('.cm-lineNumbers .cm-activeLineGutter').innerText()).toBe(line);

  await button('Requirement 3.3').click();
  expect(await page.locator('#handout .broken:focus').getAttribute('id')).toBe('3.3');

  const address = page.url();
  await button('Step through the run').click();
  await page.getByRole('dialog').locator('.event.wrong.selected').waitFor();
  await page.getByRole('button', { name: 'Whole run' }).click();
  expect(await page.getByRole('dialog').innerText()).not.toMatch(/npm |--\w/);
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await violationsOf(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await poll(() => page.url()).toBe(address);
  expect(await violationsOf(page)).toEqual([]);

  await page.getByText('4 of 10 checks passed').click();
  await page.locator('.all-checks li', { hasText: 'fd-suspects' }).getByRole('button').click();
  const title = await page.locator('.all-checks li', { hasText: 'fd-suspects' }).innerText();
  await poll(() => page.locator('#result .claim-head h3').innerText()).toBe(
    `Failed check: ${title.match(/(\w.*) fd-suspects/)[1]}`,
  );
  await button('Step through the run').click();
  await page.getByRole('button', { name: 'go to line' }).click();
  await page.locator('.cm-focused .editor-revealed').waitFor();

  await page.keyboard.press('Space');
  expect(await result()).toContain('Your code has changed');
});

it('explains an endless loop, and marks its line', async () => {
  await openWith(`while (this.delay > 0) ${CLEAR}`);
  await check();
  expect(await result()).toContain('The run was stopped at this line.');
  await page.locator('#result .ways .line-link').click();
  expect(await page.locator('.editor-failure').innerText()).toContain('while (this.delay > 0)');
});

it('stops a check, and can check again', async () => {
  await openWith(CLEAR);
  // The page itself presses Stop, so the check can't end first.
  await page.evaluate(() => {
    const observer = new MutationObserver(() => {
      if (!(document.querySelector('progress')?.value > 0)) return;
      observer.disconnect();
      document.querySelector('#bar .stop').click();
    });
    observer.observe(document.getElementById('result'), { subtree: true, attributes: true, childList: true });
  });
  await page.getByRole('button', { name: 'Check all' }).first().click();
  await poll(result).toContain('You stopped after');
  await check();
  expect(await result()).toContain('Stage 1 passes');
});

it('shows the prints of code that passes as text, and names the next stage', async () => {
  await openWith(`console.log('<b>delay</b>', this.delay); ${CLEAR}`);
  await check();
  await poll(result).toContain('<b>delay</b>');
  await button('Watch your code run').click();
  await page.getByRole('dialog').getByText('Your code passes this run.').waitFor();
  await page.goBack();
  await button('Go to stage 2').click();
  expect(page.url()).toBe(site.urlOf('solve/lab3.html?only=stage2'));
  expect(await page.getByRole('tab', { selected: true }).innerText()).toContain('mon-leader-detector.ts');
  expect(await page.locator('#bar').getByRole('img', { name: 'passed' }).count()).toBe(1);
  expect(complaints).toEqual([]);
});

it('opens at the top of the handout on a phone', async () => {
  const phone = await open(browser, site.urlOf('solve/lab3.html'), { width: 390, height: 844 });
  await phone.page.locator('.cm-line').first().waitFor();
  // CodeMirror scrolls in the frame after a change.
  await phone.page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  );
  expect(await phone.page.evaluate(() => scrollY)).toBe(0);
  await phone.page.close();
});
