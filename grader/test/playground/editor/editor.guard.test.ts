import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch, open, poll, violationsOf } from '../../feedback/viewer/chromium.ts';
import { type Served, serve, sharedSite } from '../site.ts';

let browser: Browser;
let site: Served;

beforeAll(async () => {
  [browser, site] = await Promise.all([launch(), sharedSite().then(serve)]);
});

afterAll(async () => {
  site?.close();
  await browser?.close();
});

const codeOf = async (page) => (await page.locator('.cm-line').allTextContents()).join('\n');
const button = (page, name) => page.locator('.editor').getByRole('button', { name, exact: true });
const tab = (page, name) => page.getByRole('tab', { name });
/** Waits two frames: CodeMirror scrolls in the first, and gets the scroll event in the second. */
const drawn = (page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

it('completes, describes and finds errors in a new file, with the keyboard alone', async () => {
  const { page, complaints } = await open(browser, site.urlOf('solve/lab4.html'));
  const { keyboard } = page;
  await button(page, 'New file').press('Enter');
  await keyboard.type('Messages.ts\n');
  await page.getByText('Messages.ts clashes with messages.ts').waitFor();
  await keyboard.press('ControlOrMeta+a');
  await keyboard.type('roles/a.ts\n');
  await keyboard.insertText(
    "import type { Env } from 'harness/student';\ndeclare const env: Env;\nnew TextEncoder();\n",
  );
  const underlined = () => page.locator('.cm-lintRange-error').allTextContents();
  await poll(underlined).toEqual(['TextEncoder']);

  await keyboard.type('env.broad');
  await page.locator('.cm-completionInfo').getByText('to every node').waitFor();
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await violationsOf(page)).toEqual([]);
  await keyboard.press('Tab');
  await keyboard.press('ControlOrMeta+i');
  await page.locator('.cm-tooltip-hover').getByText('Env.broadcast(message: Message): void').waitFor();
  await keyboard.press('Tab');
  expect(await codeOf(page)).toMatch(/\n {2}env\.broadcast$/);
  await poll(underlined).toEqual(['TextEncoder']);
  await keyboard.press('F8');
  await page.locator('.cm-diagnostic').getByText("TextEncoder isn't available here").waitFor();

  // F8 has selected the name, and Escape also ends that selection.
  await keyboard.press('Escape');
  await keyboard.press('Tab');
  expect(await page.locator('.editor :focus').count()).toBe(0);
  expect(complaints).toEqual([]);
  await page.close();
});

it("keeps each file's history and position, and works on if the compiler can't be loaded", async () => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 500 } });
  page.setDefaultTimeout(200_000);
  const { keyboard } = page;
  await page.route('**/*Worker*', (route) => route.abort());
  await page.goto(site.urlOf('solve/lab4.html'));
  await page.getByText('Completion and type errors are off').waitFor();
  const content = page.locator('.cm-content');
  const scrolled = () => page.locator('.cm-scroller').evaluate(({ scrollTop }) => Math.round(scrollTop));

  await tab(page, 'paxos-node.ts').click();
  await content.press('ControlOrMeta+End');
  await keyboard.type('mine');
  await drawn(page);
  const position = await scrolled();
  expect(position).toBeGreaterThan(100);
  await tab(page, 'paxos-node.ts').press('ArrowLeft');
  await page.getByText('This file is given').waitFor();
  await drawn(page);
  await content.focus();
  await drawn(page);
  expect(await scrolled()).toBe(0);
  await keyboard.type('mine');
  await drawn(page);
  expect(await codeOf(page)).not.toContain('mine');
  expect(await scrolled()).toBeLessThan(20);
  await tab(page, 'paxos-node.ts').click();
  await drawn(page);

  // A file that is opened for the first time gets the focus before the next frame.
  await tab(page, 'proposer.ts').evaluate((button) => {
    button.click();
    document.querySelector('.cm-content').focus();
  });
  await drawn(page);
  expect(await scrolled()).toBe(0);

  await tab(page, 'paxos-node.ts').click();
  await drawn(page);
  await content.focus();
  await drawn(page);
  expect(await scrolled()).toBe(position);
  expect(await page.evaluate(() => getSelection().focusNode.textContent)).toBe('mine');

  await page.getByRole('button', { name: 'Start over' }).click();
  await poll(() => codeOf(page)).not.toContain('mine');
  await content.press('ControlOrMeta+z');
  expect(await codeOf(page)).toContain('mine');
  await content.press('ControlOrMeta+z');
  expect(await codeOf(page)).not.toContain('mine');

  await button(page, 'New file').click();
  await keyboard.type('a.ts\nmissing');
  await button(page, 'Rename').click();
  await keyboard.type('b\n');
  await tab(page, 'b.ts').waitFor();
  await page.unrouteAll();
  await button(page, 'Try again').click();
  await poll(() => tab(page, 'b.ts').getAttribute('title')).toBe('1 error');
  await button(page, 'Delete').click();
  await page.getByText('Delete b.ts and its code?').waitFor();
  await button(page, 'Delete').click();
  await poll(() => page.locator('.editor').getByRole('tab').count()).toBe(5);
  await page.close();
});
