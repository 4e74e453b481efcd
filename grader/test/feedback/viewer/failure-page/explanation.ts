import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { ExplanationView } from '../../../../src/feedback/viewer/explanation/explanation-view.tsx';
import type { PageData } from '../../../../src/feedback/viewer/failure-page/page-data.ts';
import { STYLE } from '../../../../src/feedback/viewer/page/style.ts';
import { poll, violationsOf } from '../chromium.ts';
import { PINGED } from '../runs.ts';
import { explanation, openPage, pictureOf, written } from './pages.ts';

describe('an explanation', () => {
  const stall: Partial<PageData> = {
    trace: PINGED,
    prints: ['<b>here'],
    explanation: { ...explanation, picture: pictureOf([3, 4, 10]), ending: 'At the end, node 0: leader.' },
  };

  it('selects the step of a row, and opens the whole run for a step that it leaves out', async () => {
    const url = written('rows', stall);
    const page = await openPage(url);
    const selected = () => page.locator('.event.selected').getAttribute('data-step');
    expect([await page.locator('.event').count(), await selected()]).toEqual([3, '3']);
    expect(await page.textContent('.notes')).toMatch(/node 0: leader.*<b>here/);
    await page
      .getByRole('button', { name: /heartbeat/ })
      .last()
      .press('Enter');
    expect(await selected()).toBe('10');
    await page.keyboard.press('c');
    expect([await page.locator('.event').count(), await selected()]).toEqual([12, '1']);
    await poll(() => page.url()).toBe(`${url}#whole-1`);
    await page.getByRole('button', { name: 'Key steps' }).click();
    expect([await page.locator('.event').count(), await selected()]).toEqual([3, '3']);
  });

  it('fits the screen of a phone', async () => {
    const page = await openPage(written('narrow', stall), { width: 390, height: 700 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await violationsOf(page)).toEqual([]);
  });

  it.each([PINGED, undefined])('has its marks, even without their files (%#)', async (trace) => {
    const mark = { path: 'a.ts', line: 2, fn: 'f', note: 'sets <b> to 1.5' };
    const marks = [mark, { ...mark, path: 'gone.ts' }];
    const files = { 'a.ts': 'one();\ntwo();\nthree();' };
    const page = await openPage(written('marks', { trace, files, explanation: { ...explanation, marks } }));
    expect(await page.locator('.explained .note').innerText()).toBe('sets <b> to 1.5');
    expect(await page.locator('.explained .line.wrong code').allInnerTexts()).toEqual(['two();']);
    expect(await page.locator('.explained').innerText()).toContain('gone.ts:2');
  });
});

it('keeps the symbols of a legend small in a report', async () => {
  const view = h(ExplanationView, { explanation: { ...explanation, picture: pictureOf([1, 2, 3]) } });
  const page = await openPage('about:blank');
  await page.setContent(`<style>${STYLE}</style>${renderToString(view)}`);
  const heights = await page.$$eval('.legend svg', (all) =>
    all.map((one) => one.getBoundingClientRect().height),
  );
  expect([...new Set(heights)]).toEqual([18]);
});
