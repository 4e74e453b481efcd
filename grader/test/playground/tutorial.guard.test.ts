import { expect, it, onTestFinished } from 'vitest';
import { launch, open, poll, violationsOf } from '../feedback/viewer/chromium.ts';
import { serve, sharedSite } from './site.ts';

it('the tutorial leads from a drawn failure to a run that passes', async () => {
  const { urlOf, close } = await serve(await sharedSite());
  onTestFinished(close);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const { page, complaints } = await open(browser, urlOf('solve/tutorial.html'));
  const [handout, result] = [page.locator('#handout'), page.locator('#result')];
  expect(await handout.innerText()).not.toMatch(/npm |Save (this|it) as|real processes/);

  await page.locator('.cm-content').waitFor();
  await handout.getByRole('button', { name: 'Check' }).first().click();
  await result.locator('.fitted svg').first().waitFor();
  expect(await result.innerText()).toContain('node 2 has not reported 42 points');
  expect(await result.textContent()).not.toMatch(/\d of \d+ points|Points|npm /);
  expect(await violationsOf(page)).toEqual([]);

  const fix = await handout.locator('pre', { hasText: 'onStart' }).innerText();
  await page.locator('.cm-line', { hasText: 'private best = 0;' }).click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(`\n${fix}`);
  await page.keyboard.press('Control+Enter');
  await result.getByRole('button', { name: 'Watch your code run' }).click();
  await page.getByText('Your code passes this run.').waitFor();
  await page.keyboard.press('Escape');

  // The scenario is hers too, and the compiler knows the simulator.
  await page.getByRole('tab', { name: 'score.test.ts' }).click();
  await page.locator('.cm-line', { hasText: 'run.start();' }).click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(' run.strat();');
  await poll(() => page.locator('.cm-lintRange-error').allInnerTexts()).toEqual(['strat']);
  await page.keyboard.press('Control+Enter');
  await poll(() => result.innerText()).toContain('score.test.ts:8: TypeError: run.strat is not a function');
  expect(complaints).toEqual([]);
});
