import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { PageData } from '../../../../src/feedback/viewer/failure-page/page-data.ts';
import { poll, violationsOf } from '../chromium.ts';
import { CHAIN, FILES, RECORDING } from '../recording.ts';
import { type Draft, PINGED, run } from '../runs.ts';
import { explanation, home, openPage, pictureOf, written } from './pages.ts';

describe('the debugger', () => {
  const recorded: Partial<PageData> = {
    trace: PINGED,
    explanation: { ...explanation, chain: CHAIN, picture: pictureOf([11]) },
    recording: RECORDING,
    files: FILES,
  };
  const focused = (page: Page) => page.evaluate(() => document.activeElement?.getAttribute('data-at'));
  const place = async (page: Page) => [
    await page.locator('.event.selected').getAttribute('data-step'),
    await page.locator('.listed[aria-current]').getAttribute('data-at'),
  ];

  it('opens on the first line of the chain, and folds what did not run', async () => {
    const page = await openPage(written('opens', recorded));
    expect(await place(page)).toEqual(['11', '68 node.ts']);
    expect(await page.locator('.code').count()).toBe(1);
    expect(await page.getByRole('navigation').textContent()).toBe('Node.onMessage › onPong');
    expect(await page.locator('.listed:not(.ran) i').allTextContents()).toEqual(['69', '70']);
    expect(await violationsOf(page)).toEqual([]);
    await page.getByRole('button', { name: 'Node.onMessage' }).click();
    expect(await page.locator('.listed i').allTextContents()).toEqual([
      '2',
      '3',
      '4',
      '63',
      '64',
      '65',
      '66',
    ]);
    await page.getByRole('button', { name: '58 lines did not run' }).click();
    expect(await page.locator('.listed').count()).toBe(65);
    await page.getByRole('button', { name: '› onPong' }).click();
    expect(await focused(page)).toBe('68 node.ts');
  });

  it('follows a value to another node with the keyboard, and returns with either Back', async () => {
    const page = await openPage(written('follows', recorded));
    const back = page.getByRole('button', { name: '← back' });
    expect(await back.isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'pong.sum 3' }).press('Enter');
    expect([await place(page), await focused(page)]).toEqual([['3', '76 node.ts'], '76 node.ts']);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await focused(page)).toBe('74 node.ts');
    await page.reload();
    expect(await place(page)).toEqual(['3', '74 node.ts']);
    await back.click();
    await poll(() => focused(page)).toBe('76 node.ts');
    await page.goBack();
    await poll(() => focused(page)).toBe('68 node.ts');
    expect([await place(page), await back.isDisabled()]).toEqual([['11', '68 node.ts'], true]);
    expect(await page.getByRole('button', { name: 'Key steps' }).getAttribute('aria-pressed')).toBe('true');
  });

  it('opens a line of the chain, and shows one pass of a loop at a time', async () => {
    const page = await openPage(written('passes', recorded), { width: 390, height: 700 });
    await page.getByRole('button', { name: /^(node.ts:)?74/ }).click();
    const values = () => page.locator('.listed .value').allTextContents();
    expect(await values()).toEqual(['n 2', 'sum 1', 'sum 3']);
    await page.locator('.listed[aria-current]').getByRole('button', { name: 'Next pass' }).click();
    expect(await values()).toEqual(['n 1', 'sum 0', 'sum 3']);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await violationsOf(page)).toEqual([]);
  });

  it('says that a step is not recorded', async () => {
    const page = await openPage(`${written('unrecorded', recorded)}#whole-4`);
    expect(await page.getByRole('complementary').textContent()).toContain('were not recorded');
    expect(await page.locator('.debugger').count()).toBe(0);
  });

  it('works for the calls of a check without a run', async () => {
    const page = await openPage(
      written('direct', { ...recorded, trace: undefined, explanation: { ...explanation, chain: CHAIN } }),
    );
    const title = () => page.getByRole('heading', { level: 2 }).textContent();
    await page.getByRole('button', { name: 'pong.sum 3' }).click();
    expect([await title(), await focused(page)]).toEqual([
      expect.stringMatching(/^An earlier call .*1 of 2/),
      '76 node.ts',
    ]);
    await page.keyboard.press('ArrowRight');
    expect(await title()).toMatch(/^The last call /);
    expect(await violationsOf(page)).toEqual([]);
  });

  it('escapes names, values and code', async () => {
    const text = '</script><img src=x onerror=alert(1)>\u202e';
    const json = JSON.stringify(recorded).replace(/onPong|sum|node\.ts/g, text);
    const page = await openPage(written('hostile-values', JSON.parse(json)));
    expect(await page.locator('button.value').first().textContent()).toContain('alert(1)>\\u{202e}');
    expect(await page.locator('#root').innerHTML()).not.toContain('\u202e');
    expect(await page.locator('img').count()).toBe(0);
  });

  it('fits in 3 MB with a long run', async () => {
    const event = { type: 'timer', name: '<é'.repeat(2000) } as const;
    const trace = run(Array.from({ length: 300 }, (): Draft => ({ node: 0, event })));
    const page = await openPage(written('large', { ...recorded, trace }));
    expect(statSync(join(home, 'large.html')).size).toBeLessThanOrEqual(3_000_000);
    await page.getByRole('button', { name: 'pong.sum 3' }).click();
    expect(await focused(page)).toBe('76 node.ts');
  });
});
