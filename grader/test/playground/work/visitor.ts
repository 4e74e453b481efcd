/** A visitor's browser, for the tests of her work. Its workers never arrive, so a check runs until the test ends it, and costs nothing. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission } from 'harness/runtime';
import { onTestFinished } from 'vitest';
import { root } from '../../handout/handout.ts';

/** Only stops a test that hangs. */
const TIMEOUT_MS = 200_000;

export async function newVisitor(browser) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 860 } });
  context.setDefaultTimeout(TIMEOUT_MS);
  onTestFinished(() => context.close());
  await context.route(/Worker-\w+\.js/, () => {});
  return context;
}

export async function openTab(context, url) {
  const page = await context.newPage();
  await page.goto(url);
  await page.locator('.work-bar').waitFor();
  return page;
}

export const button = (scope, name) => scope.getByRole('button', { name }).last();
export const codeOf = (page) => page.locator('.cm-content').innerText();
export const barOf = (page) => page.locator('.work-bar').innerText();

/** Types at the top of the open file. */
export async function type(page, text) {
  await page.locator('.cm-content').press('Control+Home');
  await page.keyboard.type(text);
}

export async function download(page, from) {
  const [file] = await Promise.all([page.waitForEvent('download'), from.press('Enter')]);
  return { name: file.suggestedFilename(), buffer: readFileSync(await file.path()) };
}

/** Opens files, each with its `name` and `buffer`. */
export async function openFiles(page, files) {
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, 'Open files').press('Enter'),
  ]);
  await chooser.setFiles(files.map((file) => ({ mimeType: 'application/octet-stream', ...file })));
  await page.getByText(/^(Opened|Nothing was opened)/).waitFor();
}

export function solutionOf(folder) {
  const { files } = readSubmission(join(root, 'solutions-private', folder, 'solution'), ['**/*.ts']);
  return files.map(({ path, text }) => ({ name: path, buffer: Buffer.from(text) }));
}
