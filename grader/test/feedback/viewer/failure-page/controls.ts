import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { poll, violationsOf } from '../chromium.ts';
import { CHAIN, FILES, RECORDING } from '../recording.ts';
import { PINGED } from '../runs.ts';
import { SCREENS, unreachableControls } from '../step-controls.ts';
import { explanation, openPage, pictureOf, written } from './pages.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const selected = async (page: Page) => Number(/\d+/.exec(await page.getByRole('status').textContent()));
async function stepsAfter(page: Page, ...keys: string[]) {
  const steps = [];
  for (const key of keys) {
    await page.keyboard.press(key);
    steps.push(await selected(page));
  }
  return steps;
}

describe('the controls', () => {
  const picture = pictureOf(PINGED.steps.map(({ step }) => step));
  const run = { trace: PINGED, explanation: { ...explanation, picture } };
  const code = { recording: RECORDING, files: FILES, explanation: { ...run.explanation, chain: CHAIN } };

  it.each([
    ['example', run],
    ['lecture', { ...run, site: { handoutUrl: 'handout.html' } }],
    ['failure', { ...run, ...code }],
    ['calls', { ...code, explanation: { ...explanation, chain: CHAIN } }],
  ])('are in view and fit a finger: %s', async (name, data) => {
    const page = await openPage(written(`controls-${name}`, data));
    for (const view of 'trace' in data ? ['Key steps', 'Whole run'] : [undefined]) {
      if (view) await button(page, view).click();
      for (const screen of SCREENS) expect(await unreachableControls(page, screen), view).toEqual([]);
    }
  });

  it('step through the key steps, play them from the start, and pause at a key', async () => {
    const few = { ...run, explanation: { ...explanation, picture: pictureOf([11, 10, 9]) } };
    const page = await openPage(written('controls-play', few));
    const [first, second, last] = await stepsAfter(page, 'Home', 'PageDown', 'End');
    expect(await button(page, 'Next step').isDisabled()).toBe(true);
    expect(await violationsOf(page)).toEqual([]);
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 3_600_000);
    await button(page, 'Play').click();
    expect(await selected(page)).toBe(first);
    await poll(() => page.clock.runFor(300).then(() => selected(page))).toBe(second);
    expect(await stepsAfter(page, 'End')).toEqual([last]);
    expect(await button(page, 'Play').count()).toBe(1);
  });

  it('keep playing until the reader selects a step', async () => {
    const page = await openPage(written('controls-pause', { trace: PINGED }));
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 3_600_000);
    await button(page, 'Play').click();
    await poll(() => page.clock.runFor(300).then(() => selected(page))).toBe(3);
    await page.locator('.event[data-step="6"]').dispatchEvent('click');
    await page.clock.runFor(3000);
    expect([await selected(page), await button(page, 'Play').count()]).toEqual([6, 1]);
  });

  it('step with Space while a row has the focus, and select the row with Enter', async () => {
    const page = await openPage(written('controls-row', { trace: PINGED }));
    await page.locator('.event[data-step="2"]').focus();
    const keys = ['Tab', 'End', 'PageUp', 'Space', 'Enter', 'Space'];
    expect(await stepsAfter(page, ...keys)).toEqual([1, 11, 10, 11, 3, 4]);
  });

  it('say that a search has no match, and replace its text at the next one', async () => {
    const page = await openPage(written('controls-unfound', { trace: PINGED }));
    await stepsAfter(page, '/', 'q', 'Enter');
    expect(await page.getByRole('alert').textContent()).toBe('No match');
    await stepsAfter(page, '/', ...'crash', 'Enter');
    expect([await selected(page), await page.getByRole('alert').count()]).toEqual([6, 0]);
  });

  it('follow a remote after any click, and leave the clicked control alone', async () => {
    const page = await openPage(written('controls-clicks', { trace: PINGED }));
    const filter = page.getByLabel('heartbeat');
    await filter.click();
    for (const control of [
      filter,
      button(page, 'Previous step'),
      page.getByRole('slider'),
      page.locator('.event[data-step="3"]'),
    ]) {
      await page.keyboard.press('End');
      await control.click();
      const keys = ['Home', 'Space', 'PageDown', 'ArrowRight', 'PageUp', 'ArrowLeft'];
      expect(await stepsAfter(page, ...keys)).toEqual([1, 2, 3, 4, 3, 2]);
      expect(await filter.isChecked()).toBe(true);
    }
  });

  it('go to the neighbors of a step that a filter hides', async () => {
    const page = await openPage(written('controls-hidden', { trace: PINGED }));
    await page.locator('.event[data-step="3"]').click();
    await page.getByLabel('ping', { exact: true }).uncheck();
    expect(await stepsAfter(page, 'ArrowRight', 'ArrowLeft')).toEqual([4, 2]);
  });

  it('leave Space to a filter or button that was reached with Tab', async () => {
    const page = await openPage(written('controls-tab', { trace: PINGED }));
    expect(await stepsAfter(page, 'Tab', 'Space')).toEqual([1, 1]);
    expect(await page.locator('.types input:focus').isChecked()).toBe(false);
    expect(await stepsAfter(page, 'Space', 'PageDown')).toEqual([1, 2]);
    await button(page, 'Play').focus();
    expect(await stepsAfter(page, 'Shift+Tab', 'Space')).toEqual([2, 1]);
  });

  it('type in the search field until Enter or Escape', async () => {
    const page = await openPage(written('controls-find', { trace: PINGED }));
    expect(await stepsAfter(page, '/', 'c', 'Space', 'ArrowLeft', 'w')).toEqual([1, 1, 1, 1, 1]);
    expect(await page.getByRole('searchbox').inputValue()).toBe('cw ');
    expect(await stepsAfter(page, 'Escape', 'Space')).toEqual([1, 2]);
    await page.getByRole('searchbox').fill('crashes');
    expect(await stepsAfter(page, 'Enter', 'Space')).toEqual([6, 7]);
  });
});
