import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Runs in the page. Whether an element is whole within the window and all its panes, and below the names of the nodes. */
function isInView(element: Element): boolean {
  const box = element.getBoundingClientRect();
  const frames = [new DOMRect(0, 0, innerWidth, innerHeight)];
  for (let pane = element.parentElement; pane; pane = pane.parentElement) {
    const { overflowY, display } = getComputedStyle(pane);
    if (overflowY !== 'visible' && display !== 'contents') frames.push(pane.getBoundingClientRect());
  }
  const names = element.closest('.scroller')?.querySelector('.names').getBoundingClientRect();
  return (
    box.top >= (names?.bottom ?? 0) - 2 &&
    frames.every(
      ({ left, right, top, bottom }) =>
        box.left >= left - 2 && box.right <= right + 2 && box.top >= top - 2 && box.bottom <= bottom + 2,
    )
  );
}

/** Gives the scripts that run in a page the function `isInView`. */
export async function addIsInView(page: Page): Promise<void> {
  await page.evaluate(`void (globalThis.isInView = ${isInView})`);
}

/** The texts of the elements that the reader would have to scroll to. */
export async function textsOutOfView(page: Page, selector: string): Promise<string[]> {
  expect(await page.locator(selector).count(), selector).toBeGreaterThan(0);
  await addIsInView(page);
  return page.$$eval(selector, (all) =>
    all.filter((one) => !globalThis.isInView(one)).map((one) => one.textContent),
  );
}
