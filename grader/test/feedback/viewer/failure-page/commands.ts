import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { applyMutant, readMutants } from '../../../../src/authoring/lab/mutants.ts';
import { readLab } from '../../../../src/course/catalogue.ts';
import { serveLocally } from '../../../../src/feedback/viewer/page/local-server.ts';
import { runCommand } from '../../../run-command.ts';
import { poll, violationsOf } from '../chromium.ts';
import { home, openPage, partsOutOfView } from './pages.ts';

/** For a short run: the viewer, the student's code, the trace and the recording. */
const MAX_PAGE_BYTES = 300_000;

describe('the picture of a failed check', () => {
  const lab = readLab(4);
  let sheet = '';
  let file = '';
  beforeAll(async () => {
    const mutant = readMutants(lab).find(({ name }) => name === 'ignores-reported-values');
    applyMutant(lab, mutant!, join(home, 'impl'));
    const args = ['lab4', '--check', '--impl', 'impl', '--only', 'pn-agreement'];
    sheet = (await runCommand(home, ...args)).stdout;
    file = join(home, '.lab', 'lab4-pn-agreement.html');
  });

  const spaced = (text: string | null) => (text ?? '').replace(/\s+/g, ' ').trim();

  it('opens at the explanation of the terminal, with its row, state and code on a small screen', async () => {
    expect(sheet).toContain('--open');
    const page = await openPage(pathToFileURL(file).href, { width: 1366, height: 768 });
    expect(statSync(file).size).toBeLessThan(MAX_PAGE_BYTES);
    expect(spaced(sheet)).toContain(await page.getByRole('heading', { level: 1 }).textContent());
    const rows = await page.locator('.event .what').allTextContents();
    expect(rows.length).toBeGreaterThan(1);
    for (const row of rows) expect(spaced(sheet)).toContain(spaced(row));
    expect(await page.locator('.event.selected').textContent()).toContain('wrong step');
    expect(await page.locator('.what', { hasText: /^promise\(round \d+, "/ }).count()).toBeGreaterThan(0);
    expect(await partsOutOfView(page)).toEqual([]);
    expect(await violationsOf(page)).toEqual([]);
  });

  it('shows the code, the effects and the changes of a step that is clicked', async () => {
    const page = await openPage(pathToFileURL(file).href);
    await page.keyboard.press('Home');
    await page.getByRole('button', { name: /wrong step/ }).click();
    const side = page.getByRole('complementary', { name: 'Selected step' });
    expect(await side.locator('.listed.ran').count()).toBeGreaterThan(1);
    expect(await side.locator('.effects li').allTextContents()).toContainEqual(
      expect.stringMatching(/^sends accept\(round \d+, "[a-z]+[\d.]*"\) to nodes? \d/),
    );
    const changed = page.locator('.states tr:has(.changed) th');
    expect(await changed.allTextContents()).toContain('proposer.promises');
    expect(await page.textContent('.states')).not.toMatch(/election|timeout/);
  });

  it('frames only the selected row, wherever the pointer and the focus are', async () => {
    const page = await openPage(pathToFileURL(file).href);
    await page.locator('.event[role=button]').first().click();
    await page.keyboard.press('End');
    const marked = await page.locator('.event').evaluateAll((rows) =>
      rows
        .filter((row) => {
          const { stroke, fill } = getComputedStyle(row.querySelector('rect'));
          const isFilled = fill !== 'rgba(0, 0, 0, 0)' && !row.matches('.wrong');
          return stroke !== 'none' || isFilled || getComputedStyle(row).outlineStyle !== 'none';
        })
        .map((row) => row.matches('.selected')),
    );
    expect(marked).toEqual([true]);
  });

  it('follows a field of a message to the line of its sender, and returns', async () => {
    const page = await openPage(pathToFileURL(file).href);
    const title = () => page.locator('.step-title').textContent();
    const line = page.locator('.listed[aria-current]');
    await page.locator('.chain li', { hasText: 'proposer.ts' }).getByRole('button').first().click();
    await page
      .getByRole('navigation')
      .getByRole('button', { name: /handlePromise/ })
      .click();
    const first = await title();
    expect(await page.getByRole('navigation').textContent()).toMatch(/› Proposer\.handlePromise$/);
    await page
      .getByRole('button', { name: /^promise\.rnd \d/ })
      .first()
      .press('Enter');
    expect(await title()).toMatch(/gets prepare/);
    expect(await line.getAttribute('data-at')).toMatch(/ acceptor\.ts$/);
    await page.getByRole('button', { name: '← back' }).click();
    await poll(title).toBe(first);
  });

  it('has the whole run at the same step, also after a replay', async () => {
    rmSync(file);
    await runCommand(home, 'lab4', '--replay', 'pn-agreement', '--impl', 'impl');
    const page = await openPage(pathToFileURL(file).href);
    const selected = () => page.locator('.event.selected.wrong').getAttribute('data-step');
    const step = await selected();
    const button = page.getByRole('button', { name: /^Whole run/ });
    await button.click();
    expect(await selected()).toBe(step);
    const count = /\d+/.exec((await button.textContent()) ?? '')?.[0];
    expect(await page.locator('.timeline strong').textContent()).toBe(`${step} of ${count}`);
  });
});

it('has all examples of a lab in the page of one', async () => {
  const { stdout } = await runCommand(home, 'lab4', '--example', '4.20');
  expect(stdout).toContain('decides after one vote');
  const page = await openPage(pathToFileURL(join(home, '.lab/lab4-example-4.20.html')).href);
  expect(await page.textContent('h1')).toMatch(/^Without 4.8, 4.20/);
  await page.keyboard.press('Home');
  expect(await page.textContent('.effects')).toMatch(/^saves to disk: .*sends prepare/);
  await page.click('.examples summary');
  expect(await violationsOf(page)).toEqual([]);
  await page.getByRole('link', { name: '4.14' }).click();
  await page.waitForURL(/example=4.14/);
  expect(await page.textContent('.lesson')).toContain('which no client proposed');

  const body = readFileSync(join(home, '.lab/lab4-example-4.20.html'));
  const server = await serveLocally({ answer: async () => ({ type: 'text/html', body }) });
  const served = await openPage(server.address).finally(server.close);
  await served.click('.examples summary');
  await served.getByRole('link', { name: '4.14' }).click();
  expect(await served.textContent('.lesson')).toContain('which no client proposed');
  await served.goBack();
  await poll(() => served.textContent('h1')).toMatch(/^Without 4.8, 4.20/);
});
